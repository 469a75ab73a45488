/** The state of a user's protocol. The modules in `protocol/` are loaded on demand. */
import type { Problem } from '../../sim-core/base/result.ts';
import type { LessonCard } from '../../sim-core/lesson/lesson.ts';
import type { PartialSpec } from '../../sim-core/spec/schema.ts';
import { createStore } from '../ui/page/state.ts';

export interface ProtocolState {
  /** The source in the link that was followed, or the one last given to `runSource`. */
  readonly source: string | null;
  /**
   * `unconfirmed` code came from a link and waits for a click. While the status is `loading` or
   * `failed`, the lab keeps the last run. If there is none, the session's place is `playground`.
   */
  readonly status: 'none' | 'unconfirmed' | 'loading' | 'running' | 'failed';
  readonly error: Problem | null;
}

export const NO_PROTOCOL: ProtocolState = { source: null, status: 'none', error: null };

export const protocolStore = createStore<ProtocolState>(() => NO_PROTOCOL);

export interface ProtocolLink {
  readonly spec: PartialSpec;
  readonly isEmbed: boolean;
  /** True if the link opens the student's view. */
  readonly isLesson: boolean;
  /** Opens the link as it would open that of a lesson. The user's consent starts a new visit. */
  open(lessons: readonly LessonCard[], visit: AbortSignal): Promise<void>;
}

let visit = new AbortController();

/** Abandons a protocol that is still loading. The signal aborts when the next visit starts. */
export function startVisit(): AbortSignal {
  visit.abort();
  visit = new AbortController();
  return visit.signal;
}
