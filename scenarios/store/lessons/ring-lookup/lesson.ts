/** Ring lookup while nodes join. The client reports an error after three failed attempts. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  EVERYONE_IS_ANSWERED,
  FOUND,
  RIGHT_NODE_OR_ERROR,
  GET_GIVES_UP,
} from '../../protocol/claims/words/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { CASSANDRA_DYNAMO } from '../readings.ts';

/** Matches the request and the reply of A's n-th lookup. */
function lookupMessages(nth: number): readonly Pattern[] {
  return [
    { kind: 'send', node: 'A', type: 'find_successor', nth },
    { kind: 'deliver', node: 'A', type: 'successor', nth },
  ];
}

function joinBeat(node: string): Beat {
  return {
    when: { kind: 'step', node, enters: 'migrating' },
    text: `${node} joins the ring and takes over part of its successor’s range.`,
    label: `${node} joins the ring`,
  };
}

/** N1 passes A's lookup on to N2. */
const forwardedLookup: Pattern = {
  kind: 'send',
  node: 'N1',
  type: 'find_successor',
  data: { id: 63_993 },
};

const lookup: Beat = {
  when: { kind: 'deliver', node: 'A', type: 'successor' },
  text: prose`A has asked N2, the only node that it knows, and learns who owns \`car\`: the key’s
    successor, which is the next node on the ring.`,
  label: 'A looks up car’s owner',
  messages: lookupMessages(1),
};

const rejections: readonly Beat[] = [
  {
    when: { kind: 'deliver', node: 'A', type: 'reply', data: { error: 'wrong_peer' } },
    text: prose`A gets the error *wrong node* from {peer}, because a new node has taken over \`car\`
      and the result of A’s lookup is stale.`,
    label: 'The lookup is already stale',
    messages: [...lookupMessages(2), forwardedLookup],
    looksBeyond: true,
  },
  {
    when: { kind: 'deliver', node: 'A', type: 'reply', data: { error: 'unstable_hive' } },
    text: prose`A gets \`unstable_hive\`, because {peer} was still joining and did not serve
      requests yet.`,
    label: '{peer} is still joining',
    looksBeyond: true,
  },
  {
    when: { kind: 'deliver', node: 'A', type: 'reply', data: { error: 'try_again' } },
    text: prose`A gets \`try_again\`: {peer} is the right node, but \`car\` had not arrived from its
      previous owner.`,
    label: 'car is still in transit',
  },
];

const readsIt: Beat = {
  when: { kind: 'end', node: 'A', why: 'ok' },
  text: 'A has found the right node and reads *roadster*.',
  label: 'A reads roadster',
};

export const lesson: Lesson = {
  id: 'store/ring-lookup',
  title: 'The right node, or an error',
  concept: 'Consistent hashing',
  alsoCalled: ['Chord', 'distributed hash table', 'DHT'],
  theme: 'membership',
  level: 'advanced',
  setting: prose`The nodes N1, N2 and so on form a key-value store that uses consistent hashing,
    and a node rejects a read unless it owns the key and has received its entry. Client A looks up
    the owner, sends it the read, and starts again if rejected.`,
  explanation: prose`With consistent hashing, a key belongs to the next node on a ring, so a node
    that joins takes over some of its neighbour’s keys. A lookup can be stale before the request
    arrives, and immediate retries can all fall into the same period of change.`,
  reading: CASSANDRA_DYNAMO,
  fix: {
    variant: 'retry-with-backoff',
    text: prose`A now waits 10 to 30 ms between attempts, and makes up to 20. It can still be
      rejected, but its retries outlast the joins, so it finds the entry once the ring has
      settled.`,
  },
  question:
    'An entry exists and all nodes are running. Why does a client that reads the entry get an error?',
  source: {
    document: 'wrpme manual, “Concurrency” (2012) and “Network protocol”',
    where: 'Principles, Client, L24',
  },
  text: [
    prose`A *hive* (wrpme’s term for a cluster) has no master and no directory of entries. Nodes and
      entries have ids on one ring, and an entry belongs to its successor, the next node on the
      ring. A client can therefore find any entry by asking any node for the successor of the
      entry’s id.`,
    prose`But the result of the lookup may already be stale. A joining node takes over part of the
      ring, so the right node can become the wrong one while a request is in flight. That node
      rejects the request, and the client repeats the lookup. After *three failures in a row*, the
      client library gives up.`,
    prose`If three nodes are added quickly because the load is high, clients therefore get errors
      for entries that existed all along. An immediate fourth attempt would hardly help, but a short
      *delay* between attempts does help.`,
  ],
  footnote: prose`Ids have 16 bits here to keep them readable. The real wrpme uses 256 bits. Each
    new node is positioned between \`car\` and the current owner of \`car\`. With random positions,
    more nodes would have to join to cause the error. The manual calls the errors “unstable” and
    “wrong node”. The C API uses the names \`wrong_peer\` (21) and \`try_again\` (23).`,
  advice: prose`Add nodes when the traffic is at its lowest point.`,
  challenge: prose`In the variant *three joins, immediate retries*, let a node join every 60 ms
    instead of every 20. The same nodes join, and A never gets an error. Find the gap at which
    errors begin.`,
  goal: {
    variant: 'joins-in-a-row',
    by: { gap: [21, 59] },
    shows: [{ violated: GET_GIVES_UP.name }],
    why: prose`At this gap the ring still changes during each of A’s attempts. With more time
      between joins, one of the attempts succeeds.`,
  },
  seed: 4,
  parameters: [
    { name: 'gap', title: 'A new node joins every', unit: 'ms', least: 0, most: 100, usual: 20 },
  ],
  picture: {
    messages: ['get', 'reply', 'migrant'],
    holds: [{ name: 'car', part: 'store', path: ['entries', 'car', 'content'] }],
  },
  claims: [GET_GIVES_UP, RIGHT_NODE_OR_ERROR, FOUND, EVERYONE_IS_ANSWERED],
  variants: [
    {
      id: 'joins-in-a-row',
      title: 'three joins, immediate retries',
      kind: 'buggy',
      rule: prose`Three nodes join in a row, each taking over \`car\`, and A makes up to three
        attempts without a pause.`,
      ends: 'an error',
      expect: {
        [GET_GIVES_UP.name]: sometimes(10),
        'right-node-or-error': holds,
        'everyone-is-answered': holds,
      },
      story: [
        lookup,
        ...['N3', 'N4', 'N5'].map(joinBeat),
        ...rejections,
        {
          when: { violated: GET_GIVES_UP.name },
          text: prose`The library gives up after the third failure in a row, so A’s program gets an
            error although \`car\` existed all along.`,
          label: 'A gives up after three tries',
          messages: lookupMessages(3),
          looksBeyond: true,
        },
      ],
      otherwise: 'In this run A was rejected at most twice in a row, and found the entry.',
    },
    {
      id: 'retry-with-backoff',
      title: 'three joins, retry with backoff',
      kind: 'fixed',
      rule: prose`Three nodes join in a row, each taking over \`car\`, and A makes up to 20
        attempts with a pause between them.`,
      ends: 'found',
      expect: {
        [GET_GIVES_UP.name]: holds,
        'right-node-or-error': holds,
        found: holds,
        'everyone-is-answered': holds,
      },
      story: [
        lookup,
        ...rejections,
        {
          when: { kind: 'step', node: 'A', enters: 'resting' },
          text: prose`A waits 10 to 30 ms before it repeats the lookup, which gives the ring time to
            stabilise.`,
          label: 'A waits before it retries',
          messages: lookupMessages(3),
        },
        readsIt,
      ],
    },
    {
      id: 'one-join',
      title: 'one node joins',
      kind: 'correct',
      rule: prose`One node joins and takes over \`car\`, and A makes up to three attempts without
        a pause.`,
      ends: 'found on the second try',
      expect: {
        [GET_GIVES_UP.name]: holds,
        'right-node-or-error': holds,
        found: holds,
        'everyone-is-answered': holds,
      },
      story: [lookup, ...rejections, readsIt],
    },
    {
      id: 'stable',
      title: 'no node joins',
      kind: 'correct',
      rule: 'No node joins, and A makes up to three attempts without a pause.',
      ends: 'found',
      expect: {
        [GET_GIVES_UP.name]: holds,
        'right-node-or-error': holds,
        found: holds,
        'everyone-is-answered': holds,
      },
      story: [lookup, readsIt],
    },
  ],
};
