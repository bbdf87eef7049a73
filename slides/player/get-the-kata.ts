/// <reference types="vite/types/importMeta.d.ts" />
import { encode } from 'uqr';
import { escape } from '../../harness/engine/text/escape.ts';

/**
 * `<get-the-kata>`: shows the repository's address on a slide, as a QR code and as a link. If the checkout has no git
 * remote, there's no address, and the text that the slide has put inside the element stays.
 */
class GetTheKata extends HTMLElement {
  connectedCallback(): void {
    const address = String(import.meta.env['REPOSITORY'] ?? '');
    if (address === '') return;
    const [link, words] = [escape(address), escape(address.replace('https://', ''))];
    this.innerHTML = `${qrCodeSvg(address)}<a href="${link}">${words}</a>`;
  }
}

function qrCodeSvg(address: string): string {
  const { size, data } = encode(address, { ecc: 'M', border: 3 });
  const dots = data.flatMap((row, y) => row.map((on, x) => (on ? `M${x} ${y}h1v1h-1z` : '')));
  return `<svg viewBox="0 0 ${size} ${size}" role="img" aria-label="QR code" shape-rendering="crispEdges"><path fill="#fff" d="M0 0h${size}v${size}H0z"/><path d="${dots.join('')}"/></svg>`;
}

customElements.define('get-the-kata', GetTheKata);
