/**
 * Authentication with keys (CURVE, RFC 26) and an allow list (ZAP, RFC 27). CURVE authenticates the
 * server to its clients, but not the clients to the server. That is the job of the allow list.
 */

export type Keys = {
  /** The socket's own key, or '' for an unencrypted socket. */
  readonly own: string;
  /** For a connecting socket: the key that it expects the server to have. */
  readonly server: string;
  /**
   * For a binding socket: the client keys that its ZAP handler accepts, or null if it has no
   * handler.
   */
  readonly allowed: readonly string[] | null;
};

export const NO_KEYS: Keys = { own: '', server: '', allowed: null };

/** The socket monitor event for a rejected greeting, and whether the client keeps retrying. */
export type Rejection = { readonly event: string; readonly again: boolean };

/** @returns null if the greeting is accepted */
export function checkKeys(local: Keys, remote: Keys): Rejection | null {
  if ((local.own === '') !== (remote.own === '')) {
    return { event: 'HANDSHAKE_FAILED_PROTOCOL', again: false };
  }
  if (local.own !== '' && remote.server !== local.own) {
    return { event: 'HANDSHAKE_FAILED_NO_DETAIL', again: true };
  }
  if (local.allowed !== null && !local.allowed.includes(remote.own)) {
    return { event: 'HANDSHAKE_FAILED_AUTH 400', again: false };
  }
  return null;
}
