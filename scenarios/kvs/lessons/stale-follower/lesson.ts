/**
 * Lesson: a follower is a cache, and may not yet have a write that another rank has acknowledged.
 */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  ENDS_WITH_THE_NEW,
  READ_OLDER_THAN_ACKNOWLEDGED,
} from '../../protocol/claims/words/follower-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds, VERSION_HELD } from '../instance.ts';

const written: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'committed' },
    text: prose`rank0 creates version 1, in which \`config\` is *new*, and sends a notification to
      each of the two replicas.`,
    label: 'config=new is version 1',
  },
  {
    when: { kind: 'end', node: 'A', type: 'commit', why: 'ok' },
    text: prose`A’s commit is acknowledged, which means that rank0 and rank1 have it, but says
      nothing about rank2.`,
    label: 'A’s write is acknowledged',
  },
];

const readOld = { kind: 'end', node: 'B', type: 'lookup', data: { value: 'old' } } as const;

const allHold = {
  ...contractHolds,
  'read-older-than-acknowledged': holds,
  'ends-with-the-new': holds,
};

export const lesson: Lesson = {
  id: 'kvs/stale-follower',
  title: 'Write here, read there',
  concept: 'Stale read',
  alsoCalled: [
    'A follower is a cache',
    'stale read',
    'replication lag',
    'eventual consistency',
    'read your writes',
  ],
  theme: 'notification',
  level: 'beginner',
  setting: prose`rank0 is the leader of a key-value store, and rank1 and rank2 are replicas that
    each follow it with a random lag. Client A uses rank1, which acks a write once its own copy
    has that write, and client B uses rank2.`,
  explanation: prose`Replication is asynchronous, so an ack says only that some replicas have the
    write. The writer’s own replica is one of them, but another replica can still serve the old
    value after the write has completed.`,
  reading: {
    title: 'Apache ZooKeeper, Programmer’s Guide: Consistency Guarantees',
    url: 'https://zookeeper.apache.org/doc/r3.10.0/developer/programmers-guide/consistency-guarantees/',
  },
  fix: {
    variant: 'wait-version',
    text: prose`A now sends B the version number of its write, and B waits until its own replica
      has reached that version. Replicas never go back, so B’s read includes the write.`,
  },
  question: 'A client’s write has been acknowledged. Which clients can read the new value now?',
  source: { document: 'flux-core', where: 'KVS guide, consistency; t1001-kvs-internals.t' },
  text: [
    prose`Flux’s brokers are called ranks. Client A writes the key \`config\` at rank1. After the
      write completes, client B looks up the key at rank2, on another machine. It is the same key
      in the same store, but B may read *old*.`,
    prose`Every rank serves lookups from its local state. Only rank0 creates versions, and the
      other ranks are caches that follow it. A commit is acknowledged when the new version has
      reached the rank **of the client that committed**. So A always reads its own writes, and no
      client goes back to an older version. These guarantees are per client. Between clients, the
      only guarantee is eventual consistency.`,
    prose`B only needs the version number. A’s rank knows which version has the new value, and B can
      wait for that version if A sends B the number. Alternatively, A sends the root hash of that
      version, and B reads from that snapshot, whatever version its own rank has.`,
  ],
  advice: prose`Pass the version along. Call \`flux_kvs_get_version\` at the writer and
    \`flux_kvs_wait_version\` at the reader.`,
  challenge: prose`In the variant *read the writer’s snapshot*, let B read again immediately from
    its local broker. Why can B not see an older value? Consider what rank2 had to fetch, and what
    came before that on the same connection.`,
  goal: {
    variant: 'pinned-root',
    by: { again: [0, 0] },
    keeps: ['read-older-than-acknowledged', 'monotonic-reads'],
    why: prose`The value is not older. To read at that root, rank2 had to fetch objects, and the
      new version arrived before them on the same connection.`,
  },
  seed: 4,
  parameters: [
    {
      name: 'far',
      title: 'Rank 2 lags by up to',
      unit: 'ms',
      least: 0,
      most: 200,
      usual: 10,
    },
    { name: 'again', title: 'B reads again after', unit: 'ms', least: 0, most: 500, usual: 50 },
  ],
  picture: {
    messages: [
      'kvs.commit',
      'kvs.relaycommit',
      'kvs.namespace-primary-setroot',
      'kvs.commit response',
      'updated',
      'kvs.wait-version',
      'kvs.lookup',
      'kvs.lookup response',
    ],
    holds: [VERSION_HELD],
  },
  claims: [READ_OLDER_THAN_ACKNOWLEDGED, ENDS_WITH_THE_NEW, ...CONTRACT],
  variants: [
    {
      id: 'plain-get',
      title: 'local read',
      kind: 'buggy',
      rule: 'A replica answers each read from its own copy, without asking the leader.',
      ends: 'old, then new',
      expect: { ...allHold, 'read-older-than-acknowledged': sometimes(45) },
      story: [
        ...written,
        {
          when: { violated: 'read-older-than-acknowledged' },
          text: prose`rank2 serves B from version 0, the latest that it has, so B gets *old* with no
            indication that it is stale.`,
          label: 'B reads old from version 0',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', node: 'rank2', type: 'adopted', after: readOld },
          text: 'Now rank2 has version 1 too, so from now on B reads *new* there.',
          label: 'Version 1 arrives late',
          looksBeyond: true,
        },
        {
          when: { ...readOld, nth: 2 },
          text: 'B reads again and still gets *old*, because rank2 is that far behind.',
          label: 'B still reads old',
        },
        {
          when: { ...readOld, data: { value: 'new' }, after: readOld },
          text: 'B reads again and gets *new*, so nothing was lost.',
          label: 'Only now B reads new',
        },
      ],
      otherwise: prose`Version 1 reached rank2 before B’s lookup. The commit appears to take effect
        everywhere at once.`,
    },
    {
      id: 'wait-version',
      title: 'wait for the writer’s version',
      kind: 'fixed',
      rule: prose`A’s message names a version that includes its write, and B reads only once rank2
        has that version.`,
      ends: 'new',
      expect: allHold,
      story: [
        ...written,
        {
          when: { kind: 'end', node: 'A', type: 'get_version' },
          text: 'rank1 answers that its current version is {value}, and A sends this number to B.',
          label: 'A tells B: version 1',
        },
        {
          when: { kind: 'begin', node: 'B', type: 'wait_version' },
          text: prose`B asks rank2 to respond as soon as it has version 1 or later, which may be
            immediately.`,
          label: 'B waits for version 1',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: 'Only then does B read, so the result cannot be older than A’s write.',
          label: 'Only then B reads',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'pinned-root',
      title: 'read the writer’s snapshot',
      kind: 'fixed',
      rule: prose`A’s message names a snapshot that includes its write, and B reads from that
        snapshot, which rank2 fetches if necessary.`,
      ends: 'new',
      expect: allHold,
      story: [
        ...written,
        {
          when: { kind: 'end', node: 'A', type: 'getroot' },
          text: prose`A sends B the root of its version, a hash that identifies exactly this version
            forever.`,
          label: 'A sends B its root hash',
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: 'B asks for the value of `config` under this root, instead of its current value.',
          label: 'B reads at that root',
          looksBeyond: true,
        },
        {
          when: { kind: 'send', node: 'rank2', type: 'kvs.load' },
          text: prose`rank2 does not have that root in its cache, so it fetches the root from its
            parent, whatever its own version is.`,
          label: 'rank2 fetches that root',
        },
      ],
    },
  ],
};
