/**
 * Data migration. An entry that is moving between nodes can be reported missing, put twice or lost.
 * Two variants prevent this.
 */
import {
  ACKNOWLEDGED_UPDATE_LOST,
  EVERYONE_IS_ANSWERED,
  NEVER_TWO_SUCCESSFUL_PUTS,
  PRESENT_ENTRY_NOT_FOUND,
} from '../../protocol/claims/words/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const carArrives = {
  kind: 'deliver',
  node: 'N3',
  type: 'migrant',
  data: { alias: 'car' },
} as const;

const writtenOnN3 = { kind: 'fact', node: 'N3', type: 'committed' } as const;

const joins: Beat = {
  when: { kind: 'step', node: 'N3', enters: 'migrating' },
  text: 'N3 has joined the store and now owns `car`, so lookups of `car` lead to N3.',
  label: 'N3 joins and now owns car',
  looksBeyond: true,
};

const copies: readonly Beat[] = [
  {
    when: { kind: 'step', node: 'N3', enters: 'copying' },
    text: 'N3 fetches its entries before it joins, while N1 keeps serving them.',
    label: 'N3 copies before it joins',
    looksBeyond: true,
  },
  {
    when: { kind: 'fact', node: 'N1', type: 'committed', after: carArrives },
    text: 'N1 executes a write after N3 has copied `car`, so N3’s copy is now stale.',
    label: 'N3’s copy is now stale',
    looksBeyond: true,
  },
];

const retries: Beat = {
  when: { kind: 'deliver', type: 'reply', data: { error: 'try_again' } },
  text: prose`{peer} replied \`try_again\` because it was still migrating, so {node} has to retry a
    little later.`,
  label: 'N3 could not answer yet',
};

const complete: Beat = {
  when: { kind: 'step', node: 'N3', enters: 'stable' },
  text: 'N3 has all its entries and serves requests like any other node.',
  label: 'N3 has all its entries',
};

const allHold = {
  'present-entry-not-found': holds,
  'acknowledged-update-lost': holds,
  'never-two-successful-puts': holds,
  'everyone-is-answered': holds,
};

export const lesson: Lesson = {
  id: 'store/migration-hole',
  title: 'While data moves',
  concept: 'Live resharding',
  alsoCalled: ['A hole while data moves', 'rebalancing', 'live migration'],
  theme: 'membership',
  level: 'advanced',
  setting: prose`N1, N2 and N3 form a sharded key-value store, and A and B are its clients. N3 is
    a new node that takes over some keys from N1, including \`car\`.`,
  explanation: prose`Moving a key takes two steps, transferring ownership and transferring data,
    and they cannot be simultaneous. If ownership moves first, the new owner serves a key that it
    does not have. If data moves first, its copy misses later writes.`,
  reading: {
    title: 'Redis, CLUSTER SETSLOT and live resharding',
    url: 'https://redis.io/commands/cluster-setslot',
  },
  fix: {
    variant: 'copy-hand-over-join',
    seed: 3,
    text: prose`N3 now copies the entries first, takes ownership, and then fetches whatever has
      changed since the copy. It rejects requests during that last step, so it never serves a key
      for which it lacks the latest value.`,
  },
  question: 'An entry moves from one node to another. Which node serves the entry during the move?',
  source: { document: 'wrpme manual, “Distribution” (2012)', where: 'Data migration' },
  text: [
    prose`Node N3 joins a hive (wrpme’s term for a cluster) and becomes the owner of four entries.
      All nodes and clients must learn about the new owner, and N3 must *fetch* the entries. These
      two steps cannot happen at the same moment. Which should come first?`,
    prose`If N3 *joins first*, it gets requests for entries that it does not have yet, and replies
      “not found”. A client’s \`put\` of such an entry then succeeds, but the original arrives later
      and overwrites the client’s value. If N3 *copies first*, writes between the copy and the join
      are lost instead.`,
    prose`There are two fixes. N3 can join and reject requests until it has all its entries. Or it
      can copy first, join, and reject requests only until it has the changes made since the copy.
      Both are correct. They differ in how long clients have to wait.`,
  ],
  footnote: prose`The manual admits that an entry may not be found for a while, and adds that this
    “cannot result in a data loss”. We inferred from the steps in the manual that a \`put\` or
    \`update\` of such an entry is lost. A later manual says on one page that data is copied before
    the node joins, and on another that data is copied afterwards. Copying first also leaves a
    window in which an entry that was just created on N1 can be put again on N3. Here that window is
    so short that it affects hardly any run, and the lesson does not check for this case.`,
  advice: prose`A node will not remove an entry until the peer has fully acknowledged the migration.
    To reduce the chance of unavailable data, add nodes when the traffic is at its lowest point.`,
  challenge: prose`In the variant *reject requests until copied*, crash N1 while its entries are in
    flight. What should N3 reply then, and for how long?`,
  goal: {
    variant: 'try-again',
    by: 'hand',
    edits: { kinds: ['crash'], at: ['N1'] },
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
    why: prose`While N1 is down, N3 cannot fetch the missing entries. N3 can only reply
      \`try_again\` until N1 restarts.`,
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
      title: 'switch owner, then copy',
      kind: 'buggy',
      rule: prose`N3 starts to serve those keys as soon as it joins, and only then fetches their
        entries from N1.`,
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
          text: prose`N3 is the right node to ask, but it tells {node} “not found”, because N1 sends
            its entries one by one and \`car\` is the last.`,
          label: 'N3 does not have car yet',
          looksBeyond: true,
        },
        {
          when: { violated: 'never-two-successful-puts' },
          text: 'B’s put creates a second `car`, because it reached N3 before the original did.',
          label: 'B creates a second car',
          looksBeyond: true,
        },
        {
          when: carArrives,
          unless: writtenOnN3,
          text: 'The original `car` arrives at N3.',
          label: 'car arrives at N3',
        },
        {
          when: { ...carArrives, after: writtenOnN3 },
          text: prose`The original \`car\` arrives at N3 and overwrites whatever N3 has under that
            key.`,
          label: 'Old car overwrites new write',
        },
        {
          when: { violated: 'acknowledged-update-lost' },
          text: prose`{node} reads the old value, *{value}*, so a newer, acknowledged write has been
            lost.`,
          label: 'The newer write is lost',
          looksBeyond: true,
        },
      ],
      otherwise: 'No client got a wrong result for `car` in this run.',
    },
    {
      id: 'copy-then-join',
      title: 'copy, then switch owner',
      kind: 'tempting',
      rule: prose`N3 first copies the entries while N1 keeps serving them, and then joins and
        serves its copies.`,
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
          text: prose`{node} reads N3’s stale copy, *{value}*; N1 had the new value, but deleted it
            when N3 confirmed receipt of \`car\`.`,
          label: 'N3 serves its stale copy',
        },
      ],
      otherwise: prose`In this run no client wrote between the copy and the join, or no client read
        the entry afterwards.`,
    },
    {
      id: 'copy-hand-over-join',
      title: 'copy, switch, then catch up',
      kind: 'fixed',
      rule: prose`N3 copies the entries, joins, and rejects requests until it has fetched the
        changes since the copy.`,
      ends: 'a short wait',
      expect: allHold,
      story: [
        ...copies,
        joins,
        {
          when: { kind: 'deliver', node: 'N1', type: 'migrate', nth: 2 },
          text: prose`N3 tells N1 which versions it has copied, so that N1 sends only what has
            changed since, and N3 rejects requests until that arrives.`,
          label: 'N3 asks for the changes',
          looksBeyond: true,
        },
        retries,
        complete,
      ],
    },
    {
      id: 'try-again',
      title: 'reject requests until copied',
      kind: 'fixed',
      rule: 'N3 joins first, but rejects requests until it has fetched all its entries.',
      ends: 'a longer wait',
      expect: allHold,
      story: [joins, retries, complete],
    },
  ],
};
