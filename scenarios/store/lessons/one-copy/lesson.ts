/** Replication factor. Shows what “durable” means when the node that holds an entry crashes. */
import {
  ACKNOWLEDGED_UPDATE_LOST,
  EVERYONE_IS_ANSWERED,
  PRESENT_ENTRY_NOT_FOUND,
  WRITES_DO_NOT_WAIT,
} from '../../protocol/claims/words/hive-claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { CASSANDRA_DYNAMO } from '../readings.ts';

const firstCrash = { kind: 'crash', node: 'N1' } as const;
const secondCrash = { kind: 'crash', node: 'N2' } as const;
/** The replica that a write sends. */
const updateCopy = { kind: 'send', node: 'N1', type: 'replicate', data: { all: false } } as const;
/** The replica with which N2 replaces the one lost in the first crash. */
const repair = { type: 'replicate', after: firstCrash } as const;
const repairSent = { ...repair, kind: 'send', node: 'N2', peer: 'N3' } as const;
const repaired = { ...repair, kind: 'deliver', node: 'N3', peer: 'N2' } as const;

const written: Beat = {
  when: { kind: 'end', node: 'A', type: 'update', why: 'ok' },
  text: 'A’s update is acknowledged, and `car` is now a *sedan*.',
  label: 'A’s write is acknowledged',
  messages: [updateCopy],
};

const gone: Beat = {
  when: { violated: 'present-entry-not-found' },
  text: prose`A is told that \`car\` does not exist: the ring has repaired itself, but the new
    owner, {reply.peer}, has no copy.`,
  earlier: { reply: { kind: 'deliver', type: 'reply', node: 'A' } },
  label: 'The acknowledged car is gone',
  looksBeyond: true,
};

const survives: Beat = {
  when: { kind: 'end', node: 'A', type: 'get', why: 'ok' },
  text: 'A reads *sedan*, so nothing is lost although two nodes have crashed.',
  label: 'A still reads sedan',
  looksBeyond: true,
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
  concept: 'Replication factor',
  alsoCalled: ['re-replication', 'data loss', 'redundancy'],
  theme: 'membership',
  level: 'intermediate',
  setting: prose`N1 to N4 form a key-value store, and A is its client. N1 owns \`car\` and
    acknowledges a write once every copy has it, and a surviving copy is copied again after a
    crash is detected.`,
  explanation: prose`With *n* copies, data survives any *n* − 1 crashes. It survives more only if
    each lost copy is replaced before the next crash, so durability depends on the time to detect
    and repair a failure as much as on the number of copies.`,
  reading: CASSANDRA_DYNAMO,
  fix: {
    variant: 'four-copies',
    text: prose`Every entry now has four copies, so two remain after two crashes, however close
      together they are. The price is more storage, and every write waits for all four nodes.`,
  },
  question:
    'The store acknowledges a write, and then the node that holds the entry crashes. Is the entry still there?',
  source: {
    document: 'wrpme manual, “Concurrency” (2012) and “Distribution”',
    where: 'Guarantees, L33; Data replication',
  },
  text: [
    prose`“All requests are durable”, says the manual, and refers to another page for the details.
      An entry is stored on *one* node. If that node crashes, the entry is unavailable until the
      machine is repaired. The ring closes the gap, and the next node takes over without having the
      entry.`,
    prose`With replication, the next node already has a copy and serves it. But there is now one
      copy fewer. The ring makes a new copy only after it has detected the crash and is stable
      again. An entry with two copies therefore survives two crashes only if the crashes are *far
      enough apart*.`,
    prose`Each copy makes writes slower, because the reply waits until all copies are written. If a
      replica has crashed and the ring has not detected the crash yet, the write waits. The
      alternative would be to acknowledge a write that exists on only one node.`,
  ],
  footnote: prose`Here a write waits until the ring has found another node for the replica. The
    manual only says that a call does not return before the entry is “fully replicated across the
    appropriate nodes”. The nodes that this lesson crashes do not restart.`,
  advice: 'A replication factor of two is a good compromise between reliability and memory usage.',
  challenge: prose`With two copies, how far apart must the two crashes be for A to always find its
    car? What does the ring do in that time?`,
  goal: {
    variant: 'two-copies',
    by: { gap: [260, 600] },
    keeps: ['present-entry-not-found'],
    why: prose`A finds its car. The ring had enough time between the two crashes to make a new
      second copy.`,
  },
  seed: 1,
  parameters: [
    { name: 'gap', title: 'Time between crashes', unit: 'ms', least: 0, most: 600, usual: 200 },
  ],
  picture: {
    messages: ['update', 'get', 'reply'],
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
      kind: 'buggy',
      rule: 'There are two copies, on N1 and N2.',
      ends: 'lost if both crash quickly',
      expect: { ...safe, 'present-entry-not-found': sometimes(45) },
      story: [
        written,
        {
          when: firstCrash,
          text: 'N1, the owner of `car`, crashes, and the only other copy is on its successor, N2.',
          label: 'N1 crashes: one copy is left',
          looksBeyond: true,
        },
        {
          when: repairSent,
          text: 'N2 has detected the crash and taken over, so it sends N3 a copy of `car`.',
          label: 'N2 starts to copy car to N3',
          messages: [repairSent],
        },
        {
          when: repaired,
          text: 'N3 has `car`, so there are two copies again.',
          label: 'Two copies again',
          looksBeyond: true,
        },
        {
          when: secondCrash,
          unless: repaired,
          text: 'N2 crashes before N3 has a copy.',
          label: 'N2 crashes: no copy is left',
          looksBeyond: true,
        },
        {
          when: { ...secondCrash, after: repaired },
          text: 'N2 crashes.',
          label: 'N2 crashes too',
          looksBeyond: true,
        },
        gone,
        survives,
      ],
    },
    {
      id: 'one-copy',
      title: 'one copy',
      kind: 'buggy',
      rule: 'There is only one copy, on N1.',
      ends: 'unavailable',
      expect: { ...safe, 'present-entry-not-found': breaks },
      story: [
        written,
        {
          when: firstCrash,
          text: 'N1 crashes, and no other node has `car`.',
          label: 'N1 crashes with the one copy',
          looksBeyond: true,
        },
        gone,
      ],
    },
    {
      id: 'four-copies',
      title: 'four copies',
      kind: 'fixed',
      rule: 'There are four copies, one on each node.',
      ends: 'still there',
      expect: safe,
      story: [
        {
          when: { kind: 'send', node: 'N1', peer: 'A', type: 'reply' },
          text: 'All three other nodes have the new `car`, so N1 can acknowledge A’s write.',
          label: 'All four nodes have sedan',
          messages: ['N2', 'N3', 'N4'].flatMap((node) => [
            { ...updateCopy, peer: node },
            { kind: 'send', node, peer: 'N1', type: 'replicated', data: { all: false } },
          ]),
        },
        written,
        { when: firstCrash, text: 'N1 crashes.', label: 'N1 crashes' },
        {
          when: secondCrash,
          text: 'N2 also crashes, but N3 and N4 still have `car`.',
          label: 'N2 crashes: two copies left',
          looksBeyond: true,
        },
        survives,
      ],
    },
    {
      id: 'replica-down',
      title: 'a replica is down',
      kind: 'correct',
      rule: 'There are two copies, on N1 and N2, and N2 crashes just before A writes.',
      ends: 'the write waits',
      expect: { ...safe, 'writes-do-not-wait': observed(breaks) },
      story: [
        {
          when: secondCrash,
          text: 'N2, which has the replica, crashes, and the other nodes have not noticed yet.',
          label: 'The replica, N2, crashes',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', node: 'N1', type: 'committed' },
          text: prose`N1 applies the update and sends a copy to N2, which does not reply, so A has
            to wait.`,
          soFar: 'N1 applies the update, but A has to wait until another node has a copy.',
          label: 'N1 waits for N2’s copy',
          messages: [updateCopy],
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'N3', peer: 'N1', type: 'replicate', after: secondCrash },
          text: 'N1 has given up on N2, so N3, which is next in the ring, gets the copy.',
          label: 'N3 gets the copy instead',
        },
        {
          when: { kind: 'end', node: 'A', type: 'update', why: 'ok' },
          text: 'There are two copies now, so A’s write is acknowledged.',
          label: 'A’s write returns at last',
          looksBeyond: true,
        },
      ],
    },
  ],
};
