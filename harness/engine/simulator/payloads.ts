// Explains a run that fills the memory. A trace keeps every message, disk write and note, so runaway.ts asks here
// whether those are to blame, and which kind of them takes most.
import { count } from './show.ts';
import { CODES, type Trace } from './trace.ts';

/** Returns a sentence about the largest kind of payload, if a trace's payloads take more than `maxBytes` together. */
export function excessIn(trace: Trace, maxBytes: number): string | undefined {
  const totals = KINDS.map((kind) => {
    let times = 0;
    let bytes = 0;
    for (let index = 0; index < trace.length; index++) {
      if (!kind.codes.includes(trace.codeAt(index))) continue;
      times++;
      bytes += ENTRY_BYTES + memoryOf(trace.dataAt(index));
    }
    return { ...kind, times, bytes };
  });
  if (totals.reduce((sum, { bytes }) => sum + bytes, 0) <= maxBytes) return undefined;
  const { does, things, times, advice } = totals.reduce((a, b) => (b.bytes > a.bytes ? b : a));
  return `Your code ${does} too much: the record of this run is full after ${count(times)} ${things}. ${advice}`;
}

const KINDS = [
  {
    codes: [CODES.send],
    does: 'sends',
    things: 'messages',
    advice: "Send less often, or only what's new.",
  },
  {
    codes: [CODES.write, CODES.append],
    does: 'writes',
    things: 'writes to disks',
    advice: "Write less often, or only what's new.",
  },
  {
    codes: [CODES.log, CODES.note],
    does: 'prints',
    things: 'lines and notes',
    advice: 'Print less.',
  },
];

/** Estimates the bytes that plain data takes. */
function memoryOf(value: unknown): number {
  if (typeof value === 'string') return SLOT_BYTES + value.length;
  if (typeof value !== 'object' || value === null) return SLOT_BYTES;
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
  return parts.reduce<number>((sum, part) => sum + memoryOf(part), OBJECT_BYTES);
}

const SLOT_BYTES = 8;
const OBJECT_BYTES = 40;
const ENTRY_BYTES = 40;
