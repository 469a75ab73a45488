/** Lost update, in its three outcomes: silent, noticed, refused. */
import {
  ATTEMPTS,
  CAS_LOOP_ENDS,
  CONFLICT_REFUSED,
  EVERYBODY_COUNTS,
  EVERY_LOSS_IS_NOTICED,
  LOST_SILENTLY,
  STORE_IS_LINEARIZABLE,
  SESSIONS_ARE_KEPT,
  EXACTLY_ONCE,
  UPDATE_LOST,
} from '../../../sim-core/protocols/store/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';
import { ofEach } from '../two-clients.ts';

const bothRead = ofEach((client) => ({
  when: { kind: 'end', node: client, type: 'get', data: { value: '10' } },
  text: `${client} reads 10, and works out 11.`,
}));

/** The swap that gets in after one of the same client was refused. */
function triesAgain(node: string): Beat {
  const swap = { kind: 'end', node, type: 'compare_and_swap' } as const;
  return {
    when: { ...swap, why: 'ok', after: { ...swap, why: 'fail' } },
    text: `${node} tries again with what came back, and gets in. Nothing is lost.`,
  };
}

export const lesson: Lesson = {
  id: 'store/counter',
  title: 'A counter',
  alsoCalled: ['lost update', 'read-modify-write', 'race condition'],
  theme: 'conflicts',
  question: 'Two clients add one each, with atomic calls. Is the sum right?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution, L88' },
  text: [
    prose`The entry holds 10. A and B each read it, add one, and write it back. Every call is
      atomic, and still the counter can end at 11, because the *two calls together* are not
      atomic.`,
    prose`The three ways to write differ in what a client can know. With \`update\` the loss is
      *silent*. With \`get_update\` as much is lost, but a client that overwrote a value is told
      what it was, and so it can *notice*. \`compare_and_swap\` is *refused* if it comes too late,
      and the client tries again with the new value: nothing is lost.`,
  ],
  footnote: UNMATCHED_CONTENT,
  advice: prose`It is possible to create more complex scenarii thanks to the get_update and
    compare_and_swap commands.`,
  challenge: prose`Let the clients start within a whole second. How rare does the loss become, and
    would your tests find it?`,
  goal: {
    variant: 'get-and-update',
    by: { think: [1000, 1000] },
    shows: [{ violated: 'update-lost' }],
    why: prose`An increment can still be lost, only far more rarely. A test would need luck to
      find it.`,
  },
  seed: 7,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 1000, usual: 60 },
  ],
  picture: {
    holds: [
      { name: 'counter', part: 'store', path: ['entries', 'counter', 'content'] },
      { name: 'has read', part: 'program', path: ['seen'] },
    ],
  },
  claims: [
    UPDATE_LOST,
    LOST_SILENTLY,
    EVERY_LOSS_IS_NOTICED,
    CONFLICT_REFUSED,
    CAS_LOOP_ENDS,
    EVERYBODY_COUNTS,
    STORE_IS_LINEARIZABLE,
    SESSIONS_ARE_KEPT,
    EXACTLY_ONCE,
  ],
  measures: [ATTEMPTS],
  variants: [
    {
      id: 'get-and-update',
      title: 'get + update',
      ends: 'silent',
      expect: {
        'update-lost': sometimes(32),
        'lost-silently': sometimes(32),
        'everybody-counts': holds,
        'store-is-linearizable': holds,
        'sessions-are-kept': holds,
        'exactly-once': holds,
      },
      story: [
        ...bothRead,
        {
          when: { kind: 'fact', type: 'committed', data: { value: '11' }, nth: 2 },
          text: 'Another 11 replaces the first, and the store says ok. One increment is lost.',
        },
      ],
      otherwise: 'No update was lost this time: each client had read the value that it replaced.',
    },
    {
      id: 'get-update',
      title: 'get_update',
      ends: 'noticed',
      expect: {
        'update-lost': sometimes(32),
        'every-loss-is-noticed': holds,
        'everybody-counts': holds,
        'store-is-linearizable': holds,
        'sessions-are-kept': holds,
        'exactly-once': holds,
      },
      story: [
        ...bothRead,
        {
          when: { kind: 'fact', type: 'noticed' },
          text: prose`\`get_update\` brings back what it replaced: 11, where this client had read
            10. The other’s increment is lost, and this client can know it.`,
        },
      ],
      otherwise: 'No update was lost this time: each client had read the value that it replaced.',
    },
    {
      id: 'compare-and-swap',
      title: 'compare_and_swap loop',
      ends: 'refused, then right',
      expect: {
        'update-lost': holds,
        'conflict-refused': sometimes(68),
        'cas-loop-ends': holds,
        'store-is-linearizable': holds,
        'sessions-are-kept': holds,
        'exactly-once': holds,
      },
      story: [
        ...bothRead,
        {
          when: { kind: 'end', type: 'compare_and_swap', why: 'fail' },
          text: 'Refused: `unmatched_content`. The answer brings the 11 that is there.',
        },
        ...['A', 'B'].map(triesAgain),
      ],
      otherwise: 'No swap was refused this time.',
    },
  ],
};
