// Describes a replica of a register for a formatter: its values, and their versions.
import { show } from '#harness';
import { isOnDisk, type ProcessView, type Seen } from './process-views.ts';
import { nameOf, type Version } from './versions.ts';

interface Stored {
  readonly type: string;
  readonly key?: string;
  readonly value?: unknown;
  readonly version?: Version;
}

/** A replica's values. Its disk decides where it has a value under its key, and otherwise its messages do. */
export function replicaOf(seen: Seen<Stored>): ProcessView | undefined {
  const told = replicaInMessages(seen);
  if (told === undefined && !seen.before.has?.length) return undefined;
  const has = ((told ?? seen.before).has ?? []).flatMap((token) => {
    const saved: Partial<Stored> = Object(seen.disk?.get(String(token.place)));
    // When a `store` arrives, the handler has yet to write it.
    if (saved.version?.counter && 'value' in saved && seen.got?.type !== 'store')
      return { ...token, value: show(saved.value), small: nameOf(saved.version) };
    return seen.isDown && !isOnDisk(seen, token.value) ? [] : token;
  });
  return { is: has.length === 0 ? NO_VALUE : '', has };
}

export const NO_VALUE = 'has no value';

/** A replica, by the newest value of each key that it has got, or else by what it says it has. */
function replicaInMessages({ got, sent, before }: Seen<Stored>): ProcessView | undefined {
  const {
    key: place,
    value,
    version,
  } = (got?.type === 'store' ? got : sent?.type === 'fetched' ? sent : undefined) ?? {};
  if (version === undefined) return undefined;
  const old = before.has?.find((each) => each.place === place);
  const small = nameOf(version);
  const isOlder = String(old?.small ?? '').localeCompare(small, 'en', { numeric: true }) > 0;
  if (got !== undefined && isOlder) return undefined;
  const others = before.has?.filter((each) => each !== old) ?? [];
  const token = { ...(place !== undefined && { place }), value: show(value), small };
  return { is: '', has: version.counter === 0 ? others : [...others, token] };
}

export const REPLICA_LEGEND: string = "Each replica shows its value and that value's version.";
