/** Split brain. A partition splits the ring in two, and both halves grant the same lock. */
import type { Variant } from '../../../../sim-core/lesson/lesson.ts';
import {
  CONFLICT_REFUSED,
  ONE_SUCCESSFUL_PUT,
  WAIT_FOR_PUT,
} from '../../protocol/claims/words/claim-words.ts';
import {
  A_PUT_SUCCEEDS,
  ACKNOWLEDGED_PUT_OVERWRITTEN,
} from '../../protocol/claims/words/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const partitioned = { kind: 'partition' } as const;
const healed = { kind: 'heal' } as const;
const storedOnN3 = { kind: 'fact', node: 'N3', type: 'committed' } as const;

const partitionBeat: Beat = {
  when: partitioned,
  text: prose`A partition separates N1, N2 and client A from client B and N3, which owns the entry
    \`lock\`.`,
  label: 'N3 and B are cut off',
  looksBeyond: true,
};

const requested = { kind: 'deliver', node: 'N1', type: 'put', after: partitioned } as const;

const healBeat: Beat = { when: healed, text: 'The partition heals.', label: 'The partition heals' };

const byMajority: Pick<Variant, 'ends' | 'expect' | 'story'> = {
  ends: 'one owner',
  expect: {
    'one-successful-put-per-alias': holds,
    'acknowledged-put-overwritten': holds,
    'conflict-refused': sometimes(2),
    'a-put-succeeds': holds,
  },
  story: [
    partitionBeat,
    {
      when: { kind: 'deliver', node: 'B', type: 'reply', data: { error: 'unstable_hive' } },
      text: 'N3 is only one of three nodes, so it rejects B’s request, and B has to retry.',
      label: 'N3 has no majority',
      looksBeyond: true,
    },
    {
      when: { kind: 'end', node: 'A', type: 'put', why: 'ok', after: partitioned },
      unless: healed,
      text: 'N2 agrees with N1, and two of three is a majority, so A gets the lock.',
      label: 'N1 and N2 grant A the lock',
      messages: [{ kind: 'deliver', node: 'N1', peer: 'N2', type: 'replicated', after: requested }],
    },
    healBeat,
    {
      when: { kind: 'end', node: 'B', type: 'put', why: 'fail', after: healed },
      text: 'B’s put is now rejected, because `lock` exists.',
      label: 'B’s put is rejected',
    },
  ],
};

export const lesson: Lesson = {
  id: 'store/split-ring',
  title: 'A partitioned ring',
  concept: 'Split brain',
  alsoCalled: ['Two rings, one lock', 'network partition', 'quorum', 'A wall through the ring'],
  theme: 'membership',
  level: 'intermediate',
  setting: prose`N1, N2 and N3 form a key-value store in which N3 owns the key \`lock\`. Clients A
    and B each try to take the lock with \`put\`, which the owner rejects if it already has that
    key.`,
  explanation: prose`A node cannot tell a crashed peer from an unreachable one. If each side of a
    partition takes over from the other, the same key has two owners, and each can grant what must
    be granted only once.`,
  reading: {
    title: 'Akka.NET, Split Brain Resolver',
    url: 'https://getakka.net/articles/clustering/split-brain-resolver.html',
  },
  fix: {
    variant: 'quorum',
    seed: 3,
    text: prose`A write now needs the agreement of a majority of all three nodes, reachable or
      not. Only one side of a partition can have a majority, so only that side grants the lock.
      The other side must wait.`,
  },
  question:
    'A network partition splits a cluster, and both sides keep serving requests for one lock. Who holds the lock?',
  source: { document: 'wrpme manual, “Distribution” (2012)', where: 'Fault tolerance' },
  text: [
    prose`A ring repairs itself. A node that does not respond is dropped, and its neighbour takes
      over its range of ids. That is correct if the node has *crashed*. But a node that is cut off
      by a partition does not respond either, and from its side the other nodes appear to have
      crashed. The result is two rings that both serve requests.`,
    prose`Both clients put the entry \`lock\`, and both succeed because neither ring has that entry
      yet. When the partition heals, the two rings merge, because each node remembers the nodes that
      it lost. Only one \`lock\` remains, and the client whose entry was overwritten still thinks
      that it holds the lock.`,
    prose`The fix is to execute a write only if a *majority* of all nodes agrees, with unreachable
      nodes included in the total. At most one side of the partition can then make progress. The
      other side has to reject writes, and that is unavoidable.`,
  ],
  footnote: prose`The manual says that the hive (wrpme’s term for a cluster) may “sacrifice
    availability for consistency”, but only during data migration. The manual does not say what
    happens when an entry has two originals. Here the migrated one overwrites the other. The variant
    *majority quorum* is our addition, and wrpme had nothing like it. Only writes need a majority
    here. A node serves a \`get\` locally until it notices that it is cut off.`,
  advice: prose`It is paramount to make sure that rings are not disjoint, that is, that all nodes
    will eventually join the same large ring.`,
  challenge: prose`In the variant *majority quorum*, partition all three nodes from each other. Who
    can still put the lock, and what replies do the clients get?`,
  goal: {
    variant: 'quorum',
    by: 'hand',
    edits: { kinds: ['partition'], separates: ['N1', 'N2', 'N3'] },
    shows: [
      { kind: 'partition', nth: 2 },
      { kind: 'end', type: 'put', why: 'ok', after: { kind: 'heal' } },
    ],
    why: prose`No client could put the lock during the partition, because no node could reach a
      majority of the ring. The first put succeeded after the partition healed.`,
  },
  seed: 2,
  parameters: [
    { name: 'wall', title: 'The partition lasts', unit: 'ms', least: 50, most: 1000, usual: 400 },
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
      sentence: 'When both sides continue, a put gets its reply sooner.',
      measure: 'wait-for-put',
      less: 'rejoin',
      than: 'quorum',
      expect: sometimes(5),
    },
  ],
  variants: [
    {
      id: 'rejoin',
      title: 'failover without a quorum',
      kind: 'buggy',
      rule: prose`A node that stops responding is presumed dead, and its neighbour takes over its
        keys and serves them.`,
      ends: 'two owners',
      expect: {
        'one-successful-put-per-alias': sometimes(55),
        'acknowledged-put-overwritten': sometimes(55),
        'conflict-refused': sometimes(55),
        'a-put-succeeds': holds,
      },
      story: [
        partitionBeat,
        {
          when: { kind: 'end', node: 'B', type: 'put', why: 'ok', after: partitioned },
          text: 'B’s put of `lock` succeeds on N3, which owns the entry.',
          label: 'B gets the lock from N3',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'A', type: 'put', why: 'ok', after: partitioned },
          unless: healed,
          text: prose`A’s put of \`lock\` succeeds, because N1 and N2 have given up on N3, and N1
            has taken over its range.`,
          label: 'A gets the lock from N1',
          looksBeyond: true,
        },
        healBeat,
        {
          when: { kind: 'deliver', type: 'migrant', node: 'N3', after: storedOnN3 },
          text: prose`The two rings have merged, so N1 sends N3 the entries in N3’s range, and N1’s
            \`lock\` overwrites N3’s.`,
          label: 'N1’s lock replaces N3’s',
          looksBeyond: true,
        },
        {
          when: { violated: 'acknowledged-put-overwritten' },
          text: 'A and B have both been granted the lock.',
          label: 'Both were granted the lock',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'put', why: 'fail' },
          text: '{node}’s `put` has reached a node that already has `lock`, and is rejected.',
          label: '{node}’s put is rejected',
        },
      ],
      otherwise: prose`Only one client got the lock in this run. The other client’s put reached the
        same ring and was rejected.`,
    },
    {
      id: 'quorum',
      title: 'majority quorum',
      kind: 'fixed',
      rule: prose`A neighbour takes over a silent node’s keys, but every write needs a majority of
        all three nodes, and a client that cannot reach one in time gives up without an answer.`,
      ...byMajority,
    },
    {
      id: 'votes-in-memory',
      title: 'majority, votes in memory',
      kind: 'correct',
      rule: prose`Every write needs a majority of all three nodes, which keep their votes only in
        memory, and a client that cannot reach a majority in time gives up without an answer.`,
      ...byMajority,
    },
  ],
};
