/** A follower is a cache: what one rank acknowledges, another one may not have yet. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  ENDS_WITH_THE_NEW,
  READ_OLDER_THAN_ACKNOWLEDGED,
} from '../../../sim-core/protocols/kvs/follower-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept, VERSION_HELD } from '../instance.ts';

const written: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'committed' },
    text: prose`Rank 0 makes version 1, in which \`config\` is *new*, and tells the other two ranks.
      Each of them hears of it a little later.`,
  },
  {
    when: { kind: 'end', node: 'A', type: 'commit', why: 'ok' },
    text: prose`A is told that its commit is done. That means: rank 0 has it, and so has A’s own
      rank. It says nothing about rank 2.`,
  },
];

const readOld = { kind: 'end', node: 'B', type: 'lookup', data: { value: 'old' } } as const;

const fine = { ...kept, 'read-older-than-acknowledged': holds, 'ends-with-the-new': holds };

export const lesson: Lesson = {
  id: 'kvs/stale-follower',
  title: 'Write here, read there',
  alsoCalled: [
    'A follower is a cache',
    'stale read',
    'replication lag',
    'eventual consistency',
    'read your writes',
  ],
  theme: 'notification',
  question: 'The put has been answered. Who can read it now?',
  source: { document: 'flux-core', where: 'KVS guide, consistency; t1001-kvs-internals.t' },
  text: [
    prose`Flux’s brokers are called ranks. A writes \`config\` at rank 1. When that is done, B looks it up at rank 2: the same key of the same store, on another machine. B may read *old*.`,
    prose`Every rank answers lookups from what it has. Only rank 0 makes versions; the others are
      caches that follow. A commit is answered when the new version has reached the rank **of the client that committed**. So A always reads what it wrote, and no client goes back to an older version. That is promised to each client by itself. Between two clients nothing is promised, except that they will agree in the end.`,
    prose`What is missing is one number. A’s rank knows which version has the new value. If B is
      told that number, it can wait for that version. Or A sends the root of that version, and B
      reads there, whatever its own rank has.`,
  ],
  advice: prose`Pass the version along: \`flux_kvs_get_version\` where it was written,
    \`flux_kvs_wait_version\` where it is to be read.`,
  challenge: prose`Under “read at the root”, let B look again at once, in whatever its rank has by
    then. Can that be older than what it has just read? Say why not: what did rank 2 have to
    fetch, and what came before it on the same connection?`,
  goal: {
    variant: 'pinned-root',
    by: { again: [0, 0] },
    keeps: ['read-older-than-acknowledged', 'monotonic-reads'],
    why: prose`It is not older. To read at that root, rank 2 had to fetch what it lacked, and the
      new version had come before that on the same connection.`,
  },
  seed: 4,
  parameters: [
    {
      name: 'far',
      title: 'Rank 2 is farther by up to',
      unit: 'ms',
      least: 0,
      most: 200,
      usual: 10,
    },
    { name: 'again', title: 'B looks again after', unit: 'ms', least: 0, most: 500, usual: 50 },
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
      title: 'a plain lookup',
      ends: 'old, then new',
      expect: { ...fine, 'read-older-than-acknowledged': sometimes(45) },
      story: [
        ...written,
        {
          when: { violated: 'read-older-than-acknowledged' },
          text: prose`Rank 2 answers B from version 0, the latest that it has. The answer is *old*,
            and nothing about it says so.`,
        },
        {
          when: { kind: 'fact', node: 'rank2', type: 'adopted', after: readOld },
          text: 'Now rank 2 has version 1, too. From now on B reads *new* there.',
        },
        {
          when: { ...readOld, nth: 2 },
          text: 'B has looked again, and still reads *old*: rank 2 is that far behind.',
        },
        {
          when: { ...readOld, data: { value: 'new' }, after: readOld },
          text: 'B has looked again, and reads *new*. Nothing was lost.',
        },
      ],
      otherwise: prose`Version 1 reached rank 2 before B asked. It looks as if a commit were done
        everywhere at once.`,
    },
    {
      id: 'wait-version',
      title: 'wait for the version',
      ends: 'new',
      expect: fine,
      story: [
        ...written,
        {
          when: { kind: 'end', node: 'A', type: 'get_version' },
          text: 'A asks its rank which version it has: 1. It tells B this number.',
        },
        {
          when: { kind: 'begin', node: 'B', type: 'wait_version' },
          text: prose`B asks rank 2 to answer when it has version 1, or a later one. If it has it
            already, it answers at once.`,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: 'Only then does it look. What it reads cannot be older than what A wrote.',
        },
      ],
    },
    {
      id: 'pinned-root',
      title: 'read at the root',
      ends: 'new',
      expect: fine,
      story: [
        ...written,
        {
          when: { kind: 'end', node: 'A', type: 'getroot' },
          text: prose`A asks for the root of its version, and gives it to B. It is a hash: it names
            this version and no other, for ever.`,
        },
        {
          when: { kind: 'begin', node: 'B', type: 'lookup' },
          text: 'B does not ask what `config` is, but what it is under this root.',
        },
        {
          when: { kind: 'send', node: 'rank2', type: 'kvs.load' },
          text: prose`Rank 2 does not have that root in its cache. It fetches it from above,
            whatever version it has itself.`,
        },
      ],
    },
  ],
};
