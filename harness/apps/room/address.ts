// Reads a room's address, such as `192.168.1.7:38255/k5m2xp`. People copy it from the projector, so capitals and stray
// punctuation are forgiven. Its last part is the secret word, which keeps out those who can't see the projector.

/**
 * Normalizes what somebody has typed or pasted to `http://host:port/word`. The text may be in capitals, lack the
 * scheme, or be the address of the projector's page. Returns undefined if it isn't the address of a room.
 */
export function roomAddress(typed: string): string | undefined {
  const [, host, port = '80', word] =
    TYPED.exec(
      typed
        .toLowerCase()
        .replaceAll('\\', '/')
        .replaceAll(/[\s'"<>]/g, ''),
    ) ?? [];
  const address = `http://${host}:${port}/${word}`;
  return word !== undefined && URL.canParse(address) ? address : undefined;
}

/**
 * Normalizes a request such as `GET /K5M2XP/.` to the spelling of the routes, `GET /k5m2xp`. A request whose path
 * doesn't begin with the secret word stays as it is.
 */
export function asRouted(asked: string, word: string): string {
  const [method, path = ''] = asked.split(' ');
  const parts = path
    .toLowerCase()
    .replace(/(?:%20|[/.,])+$/, '')
    .split('/')
    .filter(Boolean);
  return parts[0] === word ? `${method} /${parts.join('/')}` : asked;
}

/** Whether browsers and Node's `fetch` refuse to connect to this port. */
export function isBlocked(port: number): boolean {
  return BAD_PORTS.has(port);
}

/** Its groups are the host, the port and the secret word. */
const TYPED = /^(?:https?:?\/+|\/\/)?([\w.-]+)(?::(\d+))?\/+(\w+)(?:\/+screen)?[/.,]*(?:[?#].*)?$/;
/** The list at https://fetch.spec.whatwg.org/#port-blocking, without 0, which means "any free port" here. */
const BAD_PORTS = new Set([
  1, 7, 9, 11, 13, 15, 17, 19, 20, 21, 22, 23, 25, 37, 42, 43, 53, 69, 77, 79, 87, 95, 101, 102,
  103, 104, 109, 110, 111, 113, 115, 117, 119, 123, 135, 137, 139, 143, 161, 179, 389, 427, 465,
  512, 513, 514, 515, 526, 530, 531, 532, 540, 548, 554, 556, 563, 587, 601, 636, 989, 990, 993,
  995, 1719, 1720, 1723, 2049, 3659, 4045, 4190, 5060, 5061, 6000, 6566, 6665, 6666, 6667, 6668,
  6669, 6679, 6697, 10080,
]);
