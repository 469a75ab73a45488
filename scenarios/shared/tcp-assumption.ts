/** What a protocol without retries expects of TCP. */
import { findEvent } from '../../sim-core/lesson/evidence/events.ts';
import type { Assumption } from '../../sim-core/lesson/fault-model.ts';

export const TCP_DISCARDS_NOTHING: Assumption = {
  sentence: 'The protocol runs over TCP, which loses no message while the connection stays up.',
  source: 'RFC 9293, section 2.2',
  neededFor: 'progress',
  faults: ['loss'],
  isSilent: true,
  findEvidence: findEvent(
    { kind: 'lose', why: 'full' },
    ({ node }) => `a message to ${node} was discarded`,
  ),
  lesson: 'rpc/blocked-forever',
};

export const TCP_NEVER_DUPLICATES: Assumption = {
  sentence: 'The protocol runs over TCP, which never delivers a message twice.',
  source: 'RFC 9293, section 3.4',
  neededFor: 'safety',
  faults: ['duplication'],
  lesson: 'rpc/executed-twice',
};
