/** The state of a user's protocol. Everything else in this folder is loaded on demand. */
import { createStore } from 'zustand/vanilla';

export interface ProtocolState {
  /** The source in the link that was followed, or the one last given to `runSource`. */
  readonly source: string | null;
  /**
   * `unconfirmed` code came from a link and waits for a click. While the status is `loading` or
   * `failed`, the lab keeps the last run. If there is none, the session's place is `playground`.
   */
  readonly status: 'none' | 'unconfirmed' | 'loading' | 'running' | 'failed';
  readonly error: string | null;
}

export const NO_PROTOCOL: ProtocolState = { source: null, status: 'none', error: null };

export const protocolStore = createStore<ProtocolState>(() => NO_PROTOCOL);

let visit = new AbortController();

/** Abandons a protocol that is still loading. The signal aborts when the next visit starts. */
export function startVisit(): AbortSignal {
  visit.abort();
  visit = new AbortController();
  return visit.signal;
}
