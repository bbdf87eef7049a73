/**
 * etcd's errors by our short names, each with its gRPC status code and its message. Clients recognize an error by both,
 * so both are part of the protocol.
 */
const REASONS = {
  'no key': [3, 'key is not provided'],
  'unknown key': [3, 'key not found'],
  'value and no value': [3, 'value is provided'],
  'lease and no lease': [3, 'lease is provided'],
  'same key twice': [3, 'duplicate key given in txn request'],
  'too many operations': [3, 'too many operations in txn request'],
  'unknown order': [3, 'invalid sort option'],
  'too long a lease': [11, 'too large lease TTL'],
  'unknown lease': [5, 'requested lease not found'],
  'lease exists': [9, 'lease already exists'],
  compacted: [11, 'mvcc: required revision has been compacted'],
  'in the future': [11, 'mvcc: required revision is a future revision'],
  'too large': [3, 'request is too large'],
  'no space': [8, 'mvcc: database space exceeded'],
  'no leader': [14, 'no leader'],
  'timed out': [14, 'request timed out'],
  malformed: [13, 'malformed message'],
  'not supported': [12, 'not supported here'],
} as const;

/** An error of etcd, with its gRPC status. All servers agree on it, because they apply the same log. */
export class GrpcError extends Error {
  override readonly name = 'GrpcError';
  readonly code: number;

  /**
   * Takes the name of one of etcd's errors, or a code and a message, as for calls that gRPC refuses before etcd sees
   * them.
   */
  constructor(reason: keyof typeof REASONS | { readonly code: number; readonly words: string }) {
    super(typeof reason === 'string' ? `etcdserver: ${REASONS[reason][1]}` : reason.words);
    this.code = typeof reason === 'string' ? REASONS[reason][0] : reason.code;
  }
}
