/** Lost update, with three outcomes: silent, detected and rejected. */
import {
  ATTEMPTS,
  CAS_LOOP_ENDS,
  CONFLICT_REFUSED,
  EVERYBODY_COUNTS,
  EVERY_LOSS_IS_NOTICED,
  LOST_SILENTLY,
  STORE_IS_LINEARIZABLE,
  SESSION_GUARANTEES_HOLD,
  EXACTLY_ONCE,
  UPDATE_LOST,
} from '../../protocol/claims/words/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { UNMATCHED_CONTENT } from '../later-manuals.ts';
import { forEachClient } from '../two-clients.ts';

const bothRead = forEachClient((client) => ({
  when: { kind: 'end', node: client, type: 'get', data: { value: '10' } },
  text: `${client} reads 10 and computes 11.`,
  label: `${client} reads 10 and adds 1`,
}));

/** Story step for a swap that succeeds after the same client's earlier swap was rejected. */
function retryBeat(node: string): Beat {
  const swap = { kind: 'end', node, type: 'compare_and_swap' } as const;
  return {
    when: { ...swap, why: 'ok', after: { ...swap, why: 'fail' } },
    text: `${node} retries with the returned value and succeeds, so its increment is not lost.`,
    label: `${node} retries and succeeds`,
  };
}

export const lesson: Lesson = {
  id: 'store/counter',
  title: 'A counter',
  concept: 'Lost update',
  alsoCalled: ['read-modify-write', 'race condition'],
  theme: 'conflicts',
  level: 'beginner',
  setting: prose`The server is a key-value store that executes one request at a time and never
    fails. A and B are its clients, and each starts at a random time.`,
  explanation: prose`Each request is atomic, but a read followed by a write is not. If both clients
    read before either writes, the second write overwrites the first, and no one gets an error.`,
  reading: {
    title: 'Jepsen, Cursor Stability',
    url: 'https://jepsen.io/consistency/models/cursor-stability',
  },
  fix: {
    variant: 'compare-and-swap',
    text: prose`Each client now writes with compare-and-swap, which succeeds only if the counter
      still holds the value that the client read. A late write is rejected, and the client
      retries.`,
  },
  question: 'Two clients each add one to a counter, using atomic calls. Is the sum right?',
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution, L88' },
  text: [
    prose`The entry holds 10. Clients A and B each read the value, add one and write the result
      back. Every call is atomic, but the counter can still end at 11, because the *read and the
      write together* are not atomic.`,
    prose`The three ways to write differ in what the client learns. With \`update\` the loss is
      *silent*. With \`get_update\` just as many updates are lost, but the call returns the
      overwritten value, so the client can *notice*. A \`compare_and_swap\` that comes too late is
      *rejected*, and the client retries with the new value, so nothing is lost.`,
  ],
  footnote: UNMATCHED_CONTENT,
  advice: prose`It is possible to create more complex scenarii thanks to the get_update and
    compare_and_swap commands.`,
  challenge: prose`In the variant *read, then write*, spread the clients’ start times over a whole
    second. How rare does the lost update become, and would your tests find it?`,
  goal: {
    variant: 'get-and-update',
    by: { think: [1000, 1000] },
    shows: [{ violated: 'update-lost' }],
    why: prose`An increment can still be lost, but far more rarely. A test is unlikely to find it.`,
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
    SESSION_GUARANTEES_HOLD,
    EXACTLY_ONCE,
  ],
  measures: [ATTEMPTS],
  variants: [
    {
      id: 'get-and-update',
      title: 'read, then write',
      kind: 'buggy',
      rule: 'To add one, a client reads the counter and then writes the new value.',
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
        ...forEachClient((client, other) => ({
          when: { kind: 'deliver', peer: client, type: 'update' },
          unless: { kind: 'deliver', peer: other, type: 'update' },
          text: `${client}’s write arrives first, and the counter becomes 11.`,
          label: `${client} writes 11`,
        })),
        {
          when: { kind: 'fact', type: 'committed', data: { value: '11' }, nth: 2 },
          text: prose`{call.peer}’s write of 11 overwrites the first 11 and succeeds, so one
            increment is lost.`,
          earlier: { call: { kind: 'deliver', node: 'server' } },
          label: '11 again, instead of 12',
        },
      ],
      otherwise: 'No update was lost in this run. Each client had read the value that it replaced.',
    },
    {
      id: 'get-update',
      title: 'atomic swap (get_update)',
      kind: 'tempting',
      rule: prose`To add one, a client reads the counter and then writes the new value with
        \`get_update\`, which always writes and returns the value that it replaced.`,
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
          text: prose`{node} had read 10, but \`get_update\` says that it replaced {value}, so
            {node} can detect that it has overwritten an increment.`,
          label: 'Replaced 11, but had read 10',
        },
      ],
      otherwise: 'No update was lost in this run. Each client had read the value that it replaced.',
    },
    {
      id: 'compare-and-swap',
      title: 'compare-and-swap loop',
      kind: 'fixed',
      rule: prose`To add one, a client reads the counter and then writes the new value only if the
        counter is unchanged, retrying if it is not.`,
      ends: 'rejected, then correct',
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
          text: prose`{node}’s swap is rejected, and the reply says that the counter has changed to
            {value}.`,
          label: 'The late CAS is rejected',
        },
        ...['A', 'B'].map(retryBeat),
      ],
      otherwise: 'No swap was rejected in this run.',
    },
  ],
};
