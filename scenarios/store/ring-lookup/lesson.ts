/** Finding the node that has an entry, while nodes join: three strikes, and it is an error. */
import {
  EVERYONE_IS_ANSWERED,
  FOUND,
  RIGHT_NODE_OR_ERROR,
  THREE_STRIKES,
} from '../../../sim-core/protocols/store/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const looks: Beat = {
  when: { kind: 'deliver', node: 'A', type: 'successor' },
  text: prose`A works out the id of \`car\`, and asks the one node that it knows which node comes
    after that id. That node should have the entry.`,
};

const refusals: readonly Beat[] = [
  {
    when: { kind: 'deliver', node: 'A', type: 'reply', data: { error: 'wrong_peer' } },
    text: prose`\`wrong_peer\`: while the request was on its way, a node has joined between \`car\`
      and the node that had it. A looks again.`,
  },
  {
    when: { kind: 'deliver', node: 'A', type: 'reply', data: { error: 'unstable_hive' } },
    text: prose`\`unstable_hive\`: this node has not finished joining, and does not answer yet. A
      looks again.`,
  },
  {
    when: { kind: 'deliver', node: 'A', type: 'reply', data: { error: 'try_again' } },
    text: prose`\`try_again\`: this is the right node, but \`car\` has not arrived yet. It is still
      on its way from the node that had it before.`,
  },
];

const readsIt: Beat = {
  when: { kind: 'end', node: 'A', why: 'ok' },
  text: 'A reads *roadster*: it has found the right node.',
};

export const lesson: Lesson = {
  id: 'store/ring-lookup',
  title: 'The right node, or an error',
  alsoCalled: ['consistent hashing', 'Chord', 'distributed hash table', 'DHT'],
  theme: 'membership',
  question: 'The entry is there, and all nodes are running. Why does the client get an error?',
  source: {
    document: 'wrpme manual, “Concurrency” (2012) and “Network protocol”',
    where: 'Principles, Client, L24',
  },
  text: [
    prose`A *hive* has no master, and no list of which node has which entry. Nodes and entries
      have places on one circle, and an entry belongs to the next node after it. So a client can
      find any entry by asking any node: which node comes after this id?`,
    prose`But the answer may already be out of date. When a node joins, it takes over a part of
      the circle, and a request that was sent to the right node arrives at the wrong one. That
      node says so, and the client looks again. If that happens *three times in a row*, the
      library gives up.`,
    prose`So if three nodes are added quickly, because the load is high, clients see errors for
      entries that were there all the time. A fourth attempt at once would hardly help. A little
      *time* between the attempts does.`,
  ],
  footnote: prose`Ids have 16 bits here, so that they can be read; the product’s have 256. Each
    newcomer was given a place between \`car\` and its node: with random places it would take more of
    them. The manual names the errors “unstable” and “wrong node”; \`wrong_peer\` (21) and
    \`try_again\` (23) are what the C API calls them.`,
  advice: prose`Add nodes when the traffic is at its lowest point.`,
  challenge: prose`Let a new node join every 60 ms instead of every 20. The same nodes join, and A
    never gets an error. Find the gap at which errors begin.`,
  goal: {
    variant: 'joins-in-a-row',
    by: { gap: [21, 59] },
    shows: [{ violated: 'three-strikes' }],
    why: prose`At this gap the ring still changes at each of A’s attempts. With more time between
      the new nodes, one of the attempts succeeds.`,
  },
  seed: 4,
  parameters: [
    { name: 'gap', title: 'A new node joins every', unit: 'ms', least: 0, most: 100, usual: 20 },
  ],
  picture: {
    messages: ['find_successor', 'successor', 'get', 'reply'],
    holds: [{ name: 'car', part: 'store', path: ['entries', 'car', 'content'] }],
  },
  claims: [THREE_STRIKES, RIGHT_NODE_OR_ERROR, FOUND, EVERYONE_IS_ANSWERED],
  variants: [
    {
      id: 'joins-in-a-row',
      title: 'three join in a row',
      ends: 'an error',
      expect: {
        'three-strikes': sometimes(10),
        'right-node-or-error': holds,
        'everyone-is-answered': holds,
      },
      story: [
        looks,
        ...refusals,
        {
          when: { violated: 'three-strikes' },
          text: prose`After the third failure in a row the library gives up. A’s program gets an
            error, though \`car\` was there all the time.`,
        },
      ],
      otherwise: 'This time A was sent away at most twice in a row, and found the entry.',
    },
    {
      id: 'retry-with-backoff',
      title: 'retry with backoff',
      ends: 'found',
      expect: {
        'three-strikes': holds,
        'right-node-or-error': holds,
        found: holds,
        'everyone-is-answered': holds,
      },
      story: [
        looks,
        ...refusals,
        {
          when: { kind: 'step', node: 'A', enters: 'resting' },
          text: prose`A waits for 10 to 30 ms before it looks again. That gives the ring time to
            settle.`,
        },
        readsIt,
      ],
    },
    {
      id: 'one-join',
      title: 'one joins',
      ends: 'found on the second try',
      expect: {
        'three-strikes': holds,
        'right-node-or-error': holds,
        found: holds,
        'everyone-is-answered': holds,
      },
      story: [looks, ...refusals, readsIt],
    },
    {
      id: 'stable',
      title: 'no node joins',
      ends: 'found',
      expect: {
        'three-strikes': holds,
        'right-node-or-error': holds,
        found: holds,
        'everyone-is-answered': holds,
      },
      story: [looks, readsIt],
    },
  ],
};
