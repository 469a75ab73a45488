/** Entries on the move: not found, put twice, or lost; and two ways in which they are not. */
import {
  ACKNOWLEDGED_UPDATE_LOST,
  EVERYONE_IS_ANSWERED,
  NEVER_TWO_SUCCESSFUL_PUTS,
  PRESENT_ENTRY_NOT_FOUND,
} from '../../../sim-core/protocols/store/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const carArrives = {
  kind: 'deliver',
  node: 'N3',
  type: 'migrant',
  data: { alias: 'car' },
} as const;

const joins: Beat = {
  when: { kind: 'step', node: 'N3', enters: 'migrating' },
  text: prose`N3 has its place in the ring. From now on \`car\` belongs to it, and clients that
    look for \`car\` are sent here.`,
};

const copies: readonly Beat[] = [
  {
    when: { kind: 'step', node: 'N3', enters: 'copying' },
    text: 'N3 fetches its entries before it joins. Until then N1 answers as before.',
  },
  {
    when: { kind: 'fact', node: 'N1', type: 'committed', after: carArrives },
    text: 'N3 has its copy of `car`, and now N1 carries out a write. The copy is out of date.',
  },
];

const waits: Beat = {
  when: { kind: 'deliver', type: 'reply', data: { error: 'try_again' } },
  text: prose`\`try_again\`: N3 cannot know yet whether there is a \`car\`. The client asks again
    a little later.`,
};

const complete: Beat = {
  when: { kind: 'step', node: 'N3', enters: 'stable' },
  text: 'N3 has all its entries, and answers like any other node.',
};

const good = {
  'present-entry-not-found': holds,
  'acknowledged-update-lost': holds,
  'never-two-successful-puts': holds,
  'everyone-is-answered': holds,
};

export const lesson: Lesson = {
  id: 'store/migration-hole',
  title: 'While data moves',
  alsoCalled: ['A hole while data moves', 'rebalancing', 'resharding', 'live migration'],
  theme: 'membership',
  question: 'An entry moves from one node to another. Where is it in between?',
  source: { document: 'wrpme manual, “Distribution” (2012)', where: 'Data migration' },
  text: [
    prose`N3 joins a hive, and four entries belong to it from now on. All nodes and clients must
      learn that, and N3 must *get* the entries. The two cannot happen at the same moment. So
      which comes first?`,
    prose`If N3 *joins first*, it is asked for entries that it does not have yet. It answers “not
      found”. A client that is told so may \`put\` the entry, and succeed; then the original
      arrives and replaces what was put. If N3 *copies first*, changes between the copy and the
      joining are lost instead.`,
    prose`There are two cures. N3 can join, and refuse to answer until it has all its entries. Or
      it can copy first, join, and refuse only until it has what has changed since. Both are
      right. They differ in how long clients have to wait.`,
  ],
  footnote: prose`The manual itself says that an entry is not found for a while, and adds that
    this “cannot result in a data loss”. That a \`put\` or an \`update\` of such an entry is lost
    is our conclusion from the steps that it gives. A later version of the manual has the data
    copied before the node joins on one page, and after it on another. Copying first also leaves a
    moment in which an entry that is new at N1 can be put once more at N3. Here that moment is so
    short that it matters in hardly any run, and the lesson does not judge it.`,
  advice: prose`A node will not remove an entry until the peer has fully acknowledged the migration. To
    reduce the chance of unavailable data, add nodes when the traffic is at its lowest point.`,
  challenge: prose`In “join, and say so”, let N1 die while its entries are on their way. What should
    N3 say then, and for how long?`,
  goal: {
    variant: 'try-again',
    by: 'hand',
    shows: [
      { kind: 'crash', node: 'N1', after: { kind: 'send', node: 'N1', type: 'migrant' } },
      {
        kind: 'send',
        node: 'N3',
        type: 'reply',
        data: { error: 'try_again' },
        after: { kind: 'crash', node: 'N1' },
      },
    ],
    why: prose`While N1 is down, N3 cannot get what is missing. It can only go on saying
      \`try_again\` until N1 is back.`,
  },
  seed: 32,
  parameters: [
    { name: 'think', title: 'Each starts within', unit: 'ms', least: 0, most: 200, usual: 100 },
  ],
  picture: {
    messages: ['put', 'update', 'get', 'reply', 'migrant'],
    holds: [{ name: 'car', part: 'store', path: ['entries', 'car', 'content'] }],
  },
  claims: [
    PRESENT_ENTRY_NOT_FOUND,
    ACKNOWLEDGED_UPDATE_LOST,
    NEVER_TWO_SUCCESSFUL_PUTS,
    EVERYONE_IS_ANSWERED,
  ],
  variants: [
    {
      id: 'join-first',
      title: 'join first',
      ends: 'not found, or lost',
      expect: {
        'present-entry-not-found': sometimes(23),
        'acknowledged-update-lost': sometimes(40),
        'never-two-successful-puts': sometimes(32),
        'everyone-is-answered': holds,
      },
      story: [
        joins,
        {
          when: { violated: 'present-entry-not-found' },
          text: prose`N3 is the right node to ask, and it answers “not found”. \`car\` is still at
            N1: the entries are sent one by one, and it is the last.`,
        },
        {
          when: { violated: 'never-two-successful-puts' },
          text: prose`B puts \`car\`, and succeeds, because N3 has no such entry yet. Now there
            are two, on two nodes.`,
        },
        {
          when: carArrives,
          text: prose`The original \`car\` arrives at N3, and replaces what N3 has under this
            name.`,
        },
        {
          when: { violated: 'acknowledged-update-lost' },
          text: prose`A client reads the old content. A newer one had been written and answered
            with ok. It is lost.`,
        },
      ],
      otherwise: 'No client was told anything wrong about `car` this time.',
    },
    {
      id: 'copy-then-join',
      title: 'copy, then join',
      ends: 'updates lost',
      expect: {
        'present-entry-not-found': holds,
        'acknowledged-update-lost': sometimes(23),
        'everyone-is-answered': holds,
      },
      story: [
        ...copies,
        joins,
        {
          when: { violated: 'acknowledged-update-lost' },
          text: prose`N3 answers with its old copy. N1 had the new content, and removed it when N3
            said that it had \`car\`.`,
        },
      ],
      otherwise: prose`This time no client wrote between the copy and the joining, or none read
        the entry afterwards.`,
    },
    {
      id: 'copy-hand-over-join',
      title: 'copy, join, hand over',
      ends: 'a short wait',
      expect: good,
      story: [
        ...copies,
        joins,
        {
          when: { kind: 'deliver', node: 'N1', type: 'migrate', nth: 2 },
          text: prose`N3 tells N1 which versions it has. N1 sends only what has changed since, and
            until then N3 refuses to answer.`,
        },
        waits,
        complete,
      ],
    },
    {
      id: 'try-again',
      title: 'join, and say so',
      ends: 'a longer wait',
      expect: good,
      story: [joins, waits, complete],
    },
  ],
};
