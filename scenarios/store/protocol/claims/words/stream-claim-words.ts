/** Descriptions of the claims about streams, which are non-atomic reads. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const MANUAL = 'wrpme manual, Streaming, Conflicts';

export const MIXED_CONTENT_ACCEPTED: ClaimInfo = {
  name: 'mixed-content-accepted',
  kind: 'never',
  sentence: 'A client believes that an entry held a value that it never held.',
  source: `${MANUAL}: streaming is one of the rare operations that is not ACID`,
  conflict: { is: 'silent', when: 'violated' },
};

export const MIXED_CONTENT_WOULD_BE_SEEN: ClaimInfo = {
  name: 'mixed-content-would-be-seen',
  kind: 'never',
  sentence: 'An entry changes between two chunks of a stream, so they would not match.',
  source: `${MANUAL}: by design, streaming an entry does not lock access to it`,
  conflict: { is: 'refused', when: 'violated' },
};

export const CONFLICT_IS_REPORTED: ClaimInfo = {
  name: 'conflict-is-reported',
  kind: 'always',
  sentence: 'All chunks of a stream come from one version, and the next call after a change fails.',
  source: `${MANUAL}: the next call will result in a “conflicting operation” error`,
};

export const REOPEN_COMPLETES: ClaimInfo = {
  name: 'reopen-completes',
  kind: 'eventually',
  sentence: 'A client that opens a new stream after a conflict reads it to the end.',
  source: `${MANUAL}: close the streaming handle and reopen a new one to resume streaming`,
};

export const STREAM_ENDS: ClaimInfo = {
  name: 'stream-ends',
  kind: 'eventually',
  sentence: 'Every stream reaches its end, or its client gets an error.',
  source: 'guards against the other claims holding vacuously',
};
