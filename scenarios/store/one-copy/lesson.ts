/** What “durable” means when the node dies that has the entry. */
import {
  ACKNOWLEDGED_UPDATE_LOST,
  EVERYONE_IS_ANSWERED,
  PRESENT_ENTRY_NOT_FOUND,
  WRITES_DO_NOT_WAIT,
} from '../../../sim-core/protocols/store/hive-claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const first = { kind: 'crash', node: 'N1' } as const;
const second = { kind: 'crash', node: 'N2' } as const;

const written: Beat = {
  when: { kind: 'end', node: 'A', type: 'update', why: 'ok' },
  text: 'A’s update is answered: `car` is a *sedan*.',
};

const gone: Beat = {
  when: { violated: 'present-entry-not-found' },
  text: prose`\`alias_not_found\`. The ring has closed again, and this is the right node to ask,
    but it has no copy of \`car\`.`,
};

const still: Beat = {
  when: { kind: 'end', node: 'A', type: 'get', why: 'ok' },
  text: 'A reads *sedan*. Two nodes are dead, and nothing is lost.',
};

const safe = {
  'present-entry-not-found': holds,
  'acknowledged-update-lost': holds,
  'writes-do-not-wait': holds,
  'everyone-is-answered': holds,
};

export const lesson: Lesson = {
  id: 'store/one-copy',
  title: 'How many copies are enough?',
  alsoCalled: ['replication factor', 'data loss', 'redundancy'],
  theme: 'membership',
  question: 'The store said ok, and the node dies. Is the entry still there?',
  source: {
    document: 'wrpme manual, “Concurrency” (2012) and “Distribution”',
    where: 'Guarantees, L33; Data replication',
  },
  text: [
    prose`“All requests are durable”, says the manual, and refers to another page. There it says
      what that means: an entry is on *one* node, and if that node dies, the entry cannot be
      reached until the machine is repaired. The ring closes, and the next node takes over,
      without the entry.`,
    prose`With replicas the next node already has a copy, and answers with it. But now there is
      one copy fewer. The ring makes a new one only when it has noticed the death and is stable
      again. So two copies survive two deaths only if the deaths are *far enough apart in time*.`,
    prose`Each copy makes writes slower: the answer comes only when all copies are there. If a
      node with a replica has died and the ring has not noticed yet, the write waits. The
      alternative would be to answer ok while the entry is on one node only.`,
  ],
  footnote: prose`Here a write is held back until the ring has found another node for the replica.
    The manual says only that a call does not return before the entry is “fully replicated across
    the appropriate nodes”. Disks are left out: a node that dies does not come back in this
    lesson.`,
  advice: 'A replication factor of two is a good compromise between reliability and memory usage.',
  challenge: prose`With two copies, how long after the first node may the second one die, if A is
    always to find its car? What does the ring do in that time?`,
  goal: {
    variant: 'two-copies',
    by: { gap: [260, 600] },
    keeps: ['present-entry-not-found'],
    why: prose`A finds its car: between the two deaths the ring had time to make a second copy
      again.`,
  },
  seed: 1,
  parameters: [
    { name: 'gap', title: 'The next node dies after', unit: 'ms', least: 0, most: 600, usual: 200 },
  ],
  picture: {
    messages: ['update', 'get', 'reply', 'replicate'],
    holds: [
      { name: 'car', part: 'store', path: ['entries', 'car', 'content'] },
      { name: 'copy', part: 'store', path: ['copies', 'car', 'content'] },
    ],
  },
  claims: [
    PRESENT_ENTRY_NOT_FOUND,
    ACKNOWLEDGED_UPDATE_LOST,
    WRITES_DO_NOT_WAIT,
    EVERYONE_IS_ANSWERED,
  ],
  variants: [
    {
      id: 'two-copies',
      title: 'two copies',
      ends: 'lost, if both die soon',
      expect: { ...safe, 'present-entry-not-found': sometimes(45) },
      story: [
        written,
        {
          when: first,
          text: 'N1 dies. `car` belonged to it; the only other copy is on N2, which comes next.',
        },
        {
          when: { kind: 'deliver', node: 'N3', peer: 'N2', type: 'replicate', after: first },
          text: prose`N2 has noticed the death, and has taken over. Only now does it copy \`car\`
            to N3: there are two copies again.`,
        },
        { when: second, text: 'N2 dies.' },
        gone,
        still,
      ],
    },
    {
      id: 'one-copy',
      title: 'one copy',
      ends: 'out of reach',
      expect: { ...safe, 'present-entry-not-found': breaks },
      story: [written, { when: first, text: 'N1 dies, and `car` was nowhere else.' }, gone],
    },
    {
      id: 'four-copies',
      title: 'four copies',
      ends: 'still there',
      expect: safe,
      story: [
        {
          when: { kind: 'send', node: 'N1', peer: 'A', type: 'reply' },
          text: 'All three other nodes have the new `car`. Now N1 can tell A ok.',
        },
        written,
        { when: first, text: 'N1 dies.' },
        { when: second, text: 'N2 dies as well. N3 and N4 still have `car`.' },
        still,
      ],
    },
    {
      id: 'replica-down',
      title: 'a replica is down',
      ends: 'the write waits',
      expect: { ...safe, 'writes-do-not-wait': breaks },
      story: [
        {
          when: second,
          text: 'N2 dies: the node with the replica. The others have not noticed yet.',
        },
        {
          when: { kind: 'fact', node: 'N1', type: 'committed' },
          text: prose`N1 has the update, and sends a copy to N2. N2 does not answer, and so A has
            to wait.`,
        },
        {
          when: { kind: 'deliver', node: 'N3', peer: 'N1', type: 'replicate', after: second },
          text: 'N1 has given up on N2. N3 is next in the ring, and gets the copy.',
        },
        {
          when: { kind: 'end', node: 'A', type: 'update', why: 'ok' },
          text: 'Now there are two copies, and A is told ok.',
        },
      ],
    },
  ],
};
