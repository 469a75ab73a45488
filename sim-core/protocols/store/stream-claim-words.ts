/** The words of the claims about streams: reads that are not atomic. */
import type { ClaimWords } from '../../checkers/claim.ts';

const MANUAL = 'wrpme manual, Streaming, Conflicts';

export const MIXED_CONTENT_ACCEPTED: ClaimWords = {
  name: 'mixed-content-accepted',
  kind: 'never',
  sentence: 'A client believes that an entry held something that it never held.',
  source: `${MANUAL}: streaming is one of the rare operations that is not ACID`,
  conflict: { is: 'silent', when: 'violated' },
};

export const MIXED_CONTENT_WOULD_BE_SEEN: ClaimWords = {
  name: 'mixed-content-would-be-seen',
  kind: 'never',
  sentence: 'An entry changes between two pieces of a stream, which would not fit together.',
  source: `${MANUAL}: by design, streaming an entry does not lock access to it`,
  conflict: { is: 'refused', when: 'violated' },
};

export const CONFLICT_IS_REPORTED: ClaimWords = {
  name: 'conflict-is-reported',
  kind: 'always',
  sentence:
    'All pieces of a stream are of the same content, and the next call after a change fails.',
  source: `${MANUAL}: the next call will result in a “conflicting operation” error`,
};

export const REOPEN_COMPLETES: ClaimWords = {
  name: 'reopen-completes',
  kind: 'eventually',
  sentence: 'A client that opens another stream after a conflict reads it to the end.',
  source: `${MANUAL}: close the streaming handle and reopen a new one to resume streaming`,
};

export const STREAM_ENDS: ClaimWords = {
  name: 'stream-ends',
  kind: 'eventually',
  sentence: 'Every stream comes to its end, or its client is told why it does not.',
  source: 'ensures that the other claims do not hold vacuously',
};
