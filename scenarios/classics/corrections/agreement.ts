/** Corrections to the classics about agreement after release 0.2.0. */
import type { Correction } from '../../../sim-core/lesson/correction.ts';

export const AGREEMENT_CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['classics/paxos'],
    sentence:
      'Acceptors and proposers now keep their state on disk, the learner counts each acceptor ' +
      'once, and a proposer retries after a timeout. Agreement now covers every past acceptance, ' +
      'and only a majority has to promise.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/two-phase-commit'],
    sentence:
      'Participants now log their votes and outcomes, and the coordinator resends its decision ' +
      'until each of them acknowledges it. An abort no longer needs a vote.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/byzantine-generals'],
    sentence:
      'A message that is missing at the end of its round now counts as retreat. A general now ' +
      'ignores repeated messages, and keeps his orders when he restarts.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/two-generals'],
    events: [{ kind: 'crash' }],
    claims: ['both-attack-or-neither', 'both-decide'],
    sentence:
      'A crash no longer erases a decision or moves the dawn, and a general who is down at dawn ' +
      'now counts as not attacking.',
  },
  {
    after: '0.2.0',
    lessons: ['classics/quorums'],
    events: [
      { kind: 'crash', node: 'writer' },
      { kind: 'crash', node: 'reader' },
    ],
    claims: ['all-operations-return'],
    sentence: 'The operations of a crashed client no longer count as operations that never return.',
  },
];
