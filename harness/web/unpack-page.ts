// The first script of a page that page-file.ts writes. It unzips the data, the worker and the page's own script into
// `<script>` elements.
import { element } from './dom.ts';
import { unzipped } from './unzip.ts';

/** The page's content security policy only runs a script that has the nonce. */
async function unpack(nonce: string): Promise<void> {
  const parts: Record<string, string> = await unzipped(element('packed').textContent).json();
  for (const [id, text] of Object.entries(parts)) {
    const part = Object.assign(document.createElement('script'), { id, nonce, textContent: text });
    if (id !== 'page') part.type = 'text/plain';
    document.body.append(part);
  }
}

void unpack(document.currentScript?.nonce ?? '');
