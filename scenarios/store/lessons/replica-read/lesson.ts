/** Stale reads. A restarted replica is read before it has caught up. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { READS_THE_NEWEST } from '../../protocol/claims/words/claim-words.ts';
import { EVERYONE_IS_ANSWERED, FOUND } from '../../protocol/claims/words/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const outage: readonly Beat[] = [
  {
    when: { kind: 'crash', node: 'N2' },
    text: 'N2, which has the replica of `car`, crashes.',
    label: 'The replica, N2, crashes',
  },
  {
    when: { kind: 'end', node: 'A', type: 'update', why: 'ok' },
    text: 'N3 has taken N2’s place, so A’s update is stored on N1 and N3, and is acknowledged.',
    label: 'N2 misses the write of sedan',
    messages: [{ kind: 'send', node: 'N1', type: 'replicate', data: { all: false } }],
  },
  {
    when: { kind: 'restart', node: 'N2' },
    text: 'N2 restarts, and on its disk `car` is still a *roadster*.',
    label: 'N2 restarts with roadster',
  },
];

const catchUpSent: Pattern = {
  kind: 'send',
  node: 'N1',
  peer: 'N2',
  type: 'replicate',
  data: { all: true },
  after: { kind: 'restart', node: 'N2' },
};

const caughtUp: Beat = {
  when: { kind: 'deliver', node: 'N2', type: 'replicate', data: { all: true } },
  text: 'N1 sees that N2 is a replica again, and brings N2 up to date with the new `car`.',
  label: 'N2 catches up',
};

export const lesson: Lesson = {
  id: 'store/replica-read',
  title: 'A replica that was down',
  concept: 'Monotonic reads',
  alsoCalled: [
    'A replica from before',
    'stale read',
    'eventual consistency',
    'A replica that was away',
  ],
  theme: 'membership',
  level: 'intermediate',
  setting: prose`N1, N2 and N3 form a key-value store that keeps \`car\` on N1, with a replica on
    N2, or on N3 while N2 is down. Client A writes the key, and client B may send each of its
    reads to either copy.`,
  explanation: prose`A replica that was down has missed writes. If it serves reads before it has
    caught up, they are stale, and a client that switches between copies can see a new value and
    then an older one. Monotonic reads is the guarantee that forbids this.`,
  reading: {
    title: 'Jepsen, Monotonic Reads',
    url: 'https://jepsen.io/consistency/models/monotonic-reads',
  },
  fix: {
    variant: 'after-restabilisation',
    text: prose`A restarted replica now refuses reads until N1 has sent it the writes that it
      missed. B retries on N1 in the meantime. A replica that is cut off instead of restarted can
      still be stale.`,
  },
  question:
    'An update was acknowledged and stored on two nodes. Why does client B still read the old value?',
  source: {
    document: 'wrpme manual, “Distribution” (2012); quasardb 2.0 manual (2014)',
    where: 'Data replication',
  },
  text: [
    prose`If an entry is stored on two nodes, both can serve reads. A write returns only when every
      replica has it, so both nodes then have the newest value. This works as long as all nodes
      agree on *which two nodes store the entry*.`,
    prose`Node N2 is down for a quarter of a second. N3 correctly replaces N2 and receives an update
      to \`car\`. Then N2 restarts, returns to its old position, and immediately becomes one of the
      two nodes for \`car\` again. But its neighbours have not yet sent it the writes that it
      missed.`,
    prose`A node therefore recovers in two steps: first it is *in the ring*, and later it is *up to
      date*. Its replicas must not be read before the second step. Until then N2 replies “wrong
      node”, and client B has to retry.`,
  ],
  footnote: prose`The manual contradicts itself on a single page. It says that a client may read a
    replica during data migration, and also that replicas are not read until the ring is stable
    again. Each variant follows one of these statements. The “unavailable” response to a write was
    added in version 2.0.`,
  advice: prose`When the original is unavailable due to data migration and the client sends a write
    request, the cluster will respond with “unavailable” until the migration is complete.`,
  challenge: prose`B reads *sedan* and then the older *roadster*. Which single message would have to
    be faster to prevent the stale read?`,
  goal: {
    variant: 'balanced',
    by: 'hand',
    edits: { kinds: ['deliver'], most: 1 },
    keeps: ['reads-the-newest', 'found'],
    why: prose`With one message delivered at a different time, B’s reads no longer go backwards. But
      no rule guarantees that timing.`,
  },
  seed: 47,
  parameters: [
    { name: 'pause', title: 'B reads again within', unit: 'ms', least: 0, most: 300, usual: 60 },
  ],
  picture: {
    messages: ['update', 'get', 'reply'],
    holds: [
      { name: 'car', part: 'store', path: ['entries', 'car', 'content'] },
      { name: 'copy', part: 'store', path: ['copies', 'car', 'content'] },
    ],
  },
  claims: [READS_THE_NEWEST, FOUND, EVERYONE_IS_ANSWERED],
  variants: [
    {
      id: 'balanced',
      title: 'read any replica',
      kind: 'buggy',
      rule: prose`A restarted replica serves reads from its disk as soon as it is back, and
        receives the writes that it missed a little later.`,
      ends: 'sometimes stale',
      expect: {
        'reads-the-newest': sometimes(55),
        found: holds,
        'everyone-is-answered': holds,
      },
      story: [
        ...outage,
        {
          when: catchUpSent,
          text: 'N1 sees that N2 is a replica again, and only now sends N2 the new `car`.',
          label: 'Only now does N1 update N2',
          messages: [catchUpSent],
        },
        {
          when: { violated: 'reads-the-newest' },
          text: prose`B reads *roadster* from N2, although the update was acknowledged before this
            read began.`,
          label: 'B reads N2’s stale roadster',
          looksBeyond: true,
        },
      ],
      otherwise: 'In this run B did not read from N2 until N2 was up to date.',
    },
    {
      id: 'after-restabilisation',
      title: 'catch up before serving reads',
      kind: 'fixed',
      rule: prose`A restarted replica refuses reads until it has received the writes that it
        missed.`,
      ends: 'always the newest',
      expect: { 'reads-the-newest': holds, found: holds, 'everyone-is-answered': holds },
      story: [
        ...outage,
        {
          when: { kind: 'deliver', node: 'B', type: 'reply', data: { error: 'wrong_peer' } },
          text: prose`N2 has replied “wrong node” because it did not yet know whether its replica
            was up to date, so B asks N1 instead.`,
          label: 'N2 refuses the read',
          looksBeyond: true,
        },
        caughtUp,
      ],
    },
  ],
};
