// Encodes and decodes links that carry somebody's code and a run of it, such as `#chatgpt=2.…`. After the format's
// number comes the `Link` as JSON, deflated and in base64url. No server gets to see that part of an address.
import * as v from 'valibot';
import { StoredFailing, StoredRoute } from '../../teaching/attempt/failing-schema.ts';
import { LIMITS } from '../../teaching/attempt/limits.ts';
import { parseJson } from '../../teaching/attempt/parse-json.ts';

export type Link = v.InferOutput<typeof Link>;
const Link = v.object({
  /** The attempt's code. Without it, the link means the stub. */
  code: v.optional(v.string()),
  /** The version of the tests. Links of format 1 are only code, and have none. */
  tests: v.optional(v.string()),
  /** The guarantee whose run is shown. */
  guarantee: v.optional(v.string()),
  /** The run, if somebody chose its steps. */
  route: v.optional(StoredRoute),
  /** The run, if it was generated. */
  replay: v.optional(
    v.object({
      seed: v.number(),
      runs: v.optional(v.number()),
      failing: v.optional(StoredFailing),
      /** Set by the page that opens the link, if its tests have another version. */
      isOfOtherTests: v.optional(v.boolean()),
    }),
  ),
});

/** The part of a link after `=`. */
export async function encodeLink(link: Link): Promise<string> {
  const text = new Blob([JSON.stringify(link)]).stream();
  const bytes = await new Response(
    text.pipeThrough(new CompressionStream('deflate-raw') as never) as never,
  ).arrayBuffer();
  return `${FORMAT}.${new Uint8Array(bytes).toBase64({ alphabet: 'base64url', omitPadding: true })}`;
}

/** What's in a link, or what's wrong with it. */
export async function decodeLink(
  part: string,
): Promise<Link | 'cut off' | 'too large' | 'other version'> {
  // A mail program may take the end of the sentence for a part of the link.
  const [, format, body = ''] = /^(?:(\d+)\.)?([\w-]*)/.exec(part) ?? [];
  if (format !== undefined && format !== FORMAT) return 'other version';
  try {
    const text = await inflated(Uint8Array.fromBase64(body, { alphabet: 'base64url' }));
    if (text === '') return 'cut off';
    if (format === undefined) return { code: text };
    const { value: link } = parseJson(text, Link);
    return link?.tests === undefined ? 'other version' : link;
  } catch (error) {
    return error instanceof RangeError ? 'too large' : 'cut off';
  }
}

/** Decompresses a link's text. @throws TypeError if it's cut off, and RangeError if it's far longer than anybody writes */
async function inflated(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const stream = new Blob([bytes])
    .stream()
    .pipeThrough(new DecompressionStream('deflate-raw') as never);
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let length = 0;
  const write = (chunk: Uint8Array<ArrayBuffer>) => {
    if ((length += chunk.length) > LIMITS.linkBytes) throw new RangeError('The link is too large.');
    chunks.push(chunk);
  };
  await stream.pipeTo(new WritableStream({ write }));
  return new Blob(chunks).text();
}

const FORMAT = '2';
