/** Corrections to MARO's proxy, which changed released runs or their verdicts. */
import type { Correction } from '../../sim-core/lesson/correction.ts';
import type { Pattern } from '../../sim-core/kernel/events/pattern.ts';

const CRASH: Pattern = { kind: 'crash' };

const STALLS: readonly Pattern[] = [{ kind: 'delay' }, { kind: 'pause' }, { kind: 'clock' }];

export const CORRECTIONS: readonly Correction[] = [
  {
    after: '0.2.0',
    lessons: ['proxy/master-worker', 'proxy/dead-peer'],
    events: [{ kind: 'restart' }],
    claims: ['waits-for-the-dead', 'lists-the-dead', 'waits-for-its-turn'],
    sentence: 'A restarted process no longer counts as the process that crashed.',
  },
  {
    after: '0.2.0',
    lessons: ['proxy/ack-for-result', 'proxy/driver'],
    isEdited: true,
    events: [CRASH],
    claims: ['acknowledgement-taken-for-the-result', 'worker-is-online', 'out-of-order'],
    sentence: 'Work that a crash ends no longer counts as done, nor a resent task as overtaken.',
  },
  {
    after: '0.2.0',
    lessons: ['proxy/notification', 'proxy/slow-joiner'],
    events: [CRASH, { kind: 'pause', node: 'master' }],
    claims: ['goes-on-at-once', 'broadcast-is-missed'],
    sentence:
      'A later crash or pause no longer decides whether a call blocked or reached a worker.',
  },
  {
    after: '0.2.0',
    lessons: ['proxy/sixty-percent'],
    events: [...STALLS, CRASH, { kind: 'linkDown' }],
    claims: ['never-fires', 'hides-what-stands-after-it'],
    sentence: 'A worker now counts as having replied once the table has its reply.',
  },
  {
    after: '0.2.0',
    lessons: ['proxy/discovery', 'proxy/slow-joiner', 'proxy/rejoin', 'proxy/dead-peer'],
    events: [{ kind: 'lose', node: 'redis', after: { kind: 'restart' } }],
    sentence: 'A restarted process now sends its first Redis command once it is connected.',
  },
  {
    after: '0.3.0',
    lessons: ['proxy/sixty-percent'],
    edit: 'crashAfter',
    claims: ['never-fires', 'hides-what-stands-after-it'],
    isUnexercised: true,
    sentence: 'No handler is now expected of a master that crashes as it takes the last reply.',
  },
];
