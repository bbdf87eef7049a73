// The `<script>` elements of a self-contained page. Their content is escaped, so that it can't end the element early.

export function dataScript(id: string, data: unknown): string {
  const json = JSON.stringify(data).replaceAll('<', '\\u003c');
  return `<script id="${id}" type="application/json">${json}</script>\n`;
}

/** `nonce` is for a page whose content security policy asks for one. */
export function codeScript(code: string, nonce?: string): string {
  const attribute = nonce === undefined ? '' : ` nonce="${nonce}"`;
  return `<script${attribute}>${code.replaceAll('</script', '<\\/script')}</script>`;
}
