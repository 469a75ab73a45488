/** Corrections after release 0.3.0, to claims that misjudged an edited run. */
import type { Correction } from './correction.ts';

export const PREMISE_CORRECTIONS: readonly Correction[] = [
  {
    after: '0.3.0',
    lessons: ['raft/leader-in-the-minority'],
    claims: ['it-is-forgotten', 'its-client-is-told-nothing'],
    isUnexercised: true,
    sentence:
      'S1 must delete its entry only if another leader commits first, and A can expect a reply ' +
      'only if it runs, asks its own side and the partition lasts. Otherwise these claims are ' +
      'now not exercised.',
  },
  {
    after: '0.3.0',
    lessons: ['live/ring'],
    isEdited: true,
    events: [{ kind: 'pause' }, { kind: 'partition' }, { kind: 'clog' }],
    claims: ['every-resize-finishes'],
    sentence: 'The ring may now leave out a member that is paused or cut off from the Master.',
  },
  {
    after: '0.3.0',
    lessons: [
      'live/ring',
      'ring/false-suspicion',
      'ring/master-dies',
      'ring/member-dies',
      'ring/resize',
      'ring/stale-ack',
    ],
    isEdited: true,
    events: [{ kind: 'pause' }],
    claims: ['stopped-before-phase-2', 'two-member-lists-at-work'],
    sentence: 'A paused member now counts as working only once it starts or continues a job.',
  },
  {
    after: '0.3.0',
    lessons: [
      'store/put-versus-update',
      'store/shared-value',
      'store/client-order',
      'store/counter',
      'store/thread-safe',
    ],
    isEdited: true,
    claims: [
      'both-clients-read-back',
      'conflict-refused',
      'everybody-looks',
      'everybody-counts',
      'cas-loop-ends',
      'every-thread-adds-one',
    ],
    isUnexercised: true,
    sentence:
      'A claim that needs the clients to finish is now not exercised if a lost message, a broken ' +
      'connection or a crash interrupted their calls.',
  },
  {
    after: '0.3.0',
    lessons: ['rpc/one-at-a-time'],
    isEdited: true,
    events: [{ kind: 'lose' }, { kind: 'fact', type: 'dropped' }],
    claims: ['short-requests-wait'],
    sentence: 'A request that was lost no longer counts as waiting behind another request.',
  },
  {
    after: '0.3.0',
    lessons: [
      'live/ring',
      'live/rpc',
      'ring/false-suspicion',
      'rpc/executed-twice',
      'rpc/retry-storm',
      'rpc/should-you-use-this',
    ],
    edit: 'crashAfter',
    claims: [
      'done-too-late',
      'every-job-gets-a-result',
      'every-resize-finishes',
      'executed-twice',
      'never-executed',
      'result-recorded-twice',
    ],
    sentence: 'Work that a server has written to disk now counts, even if it crashes just after.',
  },
  {
    after: '0.3.0',
    lessons: ['proxy/sixty-percent'],
    edit: 'crashAfter',
    claims: ['never-fires', 'hides-what-stands-after-it'],
    isUnexercised: true,
    sentence: 'No handler is now expected of a master that crashes as it takes the last reply.',
  },
  {
    after: '0.3.0',
    lessons: ['raft/partial-partition'],
    events: [{ kind: 'partition' }],
    claims: ['no-leader-lasts'],
    isUnexercised: true,
    sentence: 'A leader that still leads when the run ends just after a partition has not failed.',
  },
];
