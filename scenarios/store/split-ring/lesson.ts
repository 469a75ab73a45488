/** One ring becomes two, and both give away one lock. */
import {
  CONFLICT_REFUSED,
  ONE_SUCCESSFUL_PUT,
  WAIT_FOR_PUT,
} from '../../../sim-core/protocols/store/claim-words.ts';
import {
  A_PUT_SUCCEEDS,
  ACKNOWLEDGED_PUT_OVERWRITTEN,
} from '../../../sim-core/protocols/store/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const walled = { kind: 'partition' } as const;
const fallen = { kind: 'heal' } as const;

const wall: Beat = {
  when: walled,
  text: prose`A wall cuts the network in two. On one side are N1, N2 and client A, on the other N3
    and client B. \`lock\` belongs to N3.`,
};

const falls: Beat = { when: fallen, text: 'The wall falls.' };

export const lesson: Lesson = {
  id: 'store/split-ring',
  title: 'A wall through the ring',
  alsoCalled: ['Two rings, one lock', 'split brain', 'network partition', 'quorum'],
  theme: 'membership',
  question: 'The network is cut in two, and both parts go on working. Who has the lock?',
  source: { document: 'wrpme manual, “Distribution” (2012)', where: 'Fault tolerance' },
  text: [
    prose`A ring repairs itself: a node that does not answer is left out, and its neighbour takes
      over its part of the circle. That is right if the node has *died*. But a node behind a wall
      does not answer either, and to that node the others seem dead. So there are two rings, and
      both answer.`,
    prose`Both clients put \`lock\`, and both are told ok, because neither ring had such an entry.
      When the wall falls, the two rings become one again, because each node remembers the nodes
      that it has lost. Then there is only one \`lock\`, and the client whose entry was
      overwritten still thinks it holds the lock.`,
    prose`The cure is to carry out a write only if *more than half* of all nodes agree, counting
      the missing ones. Then at most one part of the ring can go on. The other has to refuse, and
      that cannot be avoided.`,
  ],
  footnote: prose`The manual says that the hive may “sacrifice availability for consistency”, but
    only while data is moved. It does not say what becomes of two originals of one entry: here the
    one that is moved takes the place of the other. “More than half” is ours: the product had
    nothing of the kind. Only writes ask for a majority here: until a node notices that it is cut
    off, it answers a \`get\` by itself.`,
  advice: prose`It is paramount to make sure that rings are not disjoint, that is, that all nodes will
    eventually join the same large ring.`,
  challenge: prose`In “more than half”, let a wall stand between all three nodes. Who can still put the
    lock, and what are the clients told?`,
  goal: {
    variant: 'quorum',
    by: 'hand',
    shows: [
      { kind: 'partition', nth: 2 },
      { kind: 'end', type: 'put', why: 'ok', after: { kind: 'heal' } },
    ],
    why: prose`While the walls stood, no client could put the lock: no node reached more than half
      of the ring. The first put succeeded after they had fallen.`,
  },
  seed: 2,
  parameters: [
    { name: 'wall', title: 'The wall stands', unit: 'ms', least: 50, most: 1000, usual: 400 },
  ],
  picture: {
    messages: ['put', 'get', 'reply', 'migrant'],
    holds: [{ name: 'lock', part: 'store', path: ['entries', 'lock', 'content'] }],
  },
  claims: [ONE_SUCCESSFUL_PUT, ACKNOWLEDGED_PUT_OVERWRITTEN, CONFLICT_REFUSED, A_PUT_SUCCEEDS],
  measures: [WAIT_FOR_PUT],
  pairs: [
    {
      name: 'sooner-without-a-majority',
      sentence: 'Where each part goes on, a put is answered sooner.',
      measure: 'wait-for-put',
      less: 'rejoin',
      than: 'quorum',
      expect: sometimes(5),
    },
  ],
  variants: [
    {
      id: 'rejoin',
      title: 'each part goes on',
      ends: 'two owners',
      expect: {
        'one-successful-put-per-alias': sometimes(55),
        'acknowledged-put-overwritten': sometimes(55),
        'conflict-refused': sometimes(55),
        'a-put-succeeds': holds,
      },
      story: [
        wall,
        {
          when: { kind: 'end', node: 'B', type: 'put', why: 'ok', after: walled },
          text: 'B puts `lock`, and is told ok: the entry belongs to N3.',
        },
        {
          when: { kind: 'end', node: 'A', type: 'put', why: 'ok', after: walled },
          unless: fallen,
          text: prose`A puts \`lock\`, and is told ok: N1 and N2 have given up on N3, and its part of
            the circle belongs to N1 now.`,
        },
        falls,
        {
          when: { kind: 'deliver', type: 'migrant', node: 'N3', after: fallen },
          text: prose`The two rings have become one. N1 sends N3 the entries that belong to N3,
            and N3’s own \`lock\` is overwritten.`,
        },
        {
          when: { violated: 'acknowledged-put-overwritten' },
          text: 'Two clients have been told that the lock is theirs.',
        },
      ],
      otherwise: prose`Only one client got the lock this time. The other one’s put reached the
        same ring, and was refused.`,
    },
    {
      id: 'quorum',
      title: 'more than half',
      ends: 'one owner',
      expect: {
        'one-successful-put-per-alias': holds,
        'acknowledged-put-overwritten': holds,
        'conflict-refused': sometimes(2),
        'a-put-succeeds': holds,
      },
      story: [
        wall,
        {
          when: { kind: 'deliver', node: 'B', type: 'reply', data: { error: 'unstable_hive' } },
          text: prose`N3 is alone, one of three nodes. It refuses, and B asks again and again
            while the wall stands.`,
        },
        {
          when: { kind: 'end', node: 'A', type: 'put', why: 'ok', after: walled },
          text: 'N1 asks N2, and N2 agrees. That is two of three: the lock is A’s.',
        },
        falls,
        {
          when: { kind: 'end', node: 'B', type: 'put', why: 'fail', after: fallen },
          text: 'Now B is told that it came too late: `alias_already_exists`.',
        },
      ],
    },
  ],
};
