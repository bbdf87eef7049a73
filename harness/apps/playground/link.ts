// Encodes and decodes links that carry somebody's code and a run of it, such as `#chatgpt=2.…`. After the format's
// number comes the `Link` as JSON, deflated and in base64url. No server gets to see that part of an address.
import type { Failing } from '../../engine/search/search-result.ts';
import type { Route } from '../../engine/search/route.ts';

export interface Link {
  /** The attempt's code. Without it, the link means the stub. */
  readonly code?: string | undefined;
  /** The version of the tests. Links of format 1 are only code, and have none. */
  readonly tests?: string;
  /** The guarantee whose run is shown. */
  readonly guarantee?: string | undefined;
  /** The run, if somebody chose its steps. */
  readonly route?: Route | undefined;
  /** The run, if it was generated. */
  readonly replay?:
    | {
        readonly seed: number;
        readonly runs?: number | undefined;
        readonly failing?: Failing | undefined;
        /** Set by the page that opens the link, if its tests have another version. */
        readonly isOfOtherTests?: boolean;
      }
    | undefined;
}

/** The part of a link after `=`. */
export async function encodeLink(link: Link): Promise<string> {
  const text = new Blob([JSON.stringify(link)]).stream();
  const bytes = await new Response(
    text.pipeThrough(new CompressionStream('deflate-raw') as never) as never,
  ).arrayBuffer();
  const base64 = btoa(
    Array.from(new Uint8Array(bytes), (byte) => String.fromCodePoint(byte)).join(''),
  );
  return `${FORMAT}.${base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
}

/** What's in a link, or what's wrong with it. */
export async function decodeLink(part: string): Promise<Link | 'cut off' | 'other version'> {
  // A mail program may take the end of the sentence for a part of the link.
  const [, format, body = ''] = /^(?:(\d+)\.)?([\w-]*)/.exec(part) ?? [];
  if (format !== undefined && format !== FORMAT) return 'other version';
  try {
    const base64 = atob(body.replaceAll('-', '+').replaceAll('_', '/'));
    const text = await inflated(Uint8Array.from(base64, (each) => each.codePointAt(0) as number));
    if (text === '') return 'cut off';
    if (format === undefined) return { code: text };
    const link = JSON.parse(text) as Link;
    return isLink(link) ? link : 'other version';
  } catch {
    return 'cut off';
  }
}

/** Decompresses a link's text. @throws Error if it's cut off, or if it's far longer than anybody writes */
async function inflated(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  let length = 0;
  const limit = new TransformStream<Uint8Array>({
    transform(chunk, out) {
      if ((length += chunk.length) > MAX_BYTES) throw new Error('too long');
      out.enqueue(chunk);
    },
  });
  const stream = new Blob([bytes])
    .stream()
    .pipeThrough(new DecompressionStream('deflate-raw') as never);
  return new Response(stream.pipeThrough(limit as never) as never).text();
}

function isLink({
  code = '',
  tests,
  guarantee = '',
  route = { system: 0, path: [] },
}: Link): boolean {
  return (
    Number.isInteger(route.system) &&
    [code, tests, guarantee, ...route.path].every((text) => typeof text === 'string')
  );
}

const FORMAT = '2';
const MAX_BYTES = 1_000_000;
