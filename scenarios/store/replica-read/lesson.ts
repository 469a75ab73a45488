/** A replica that was away, and is read before it has heard what happened. */
import { READS_THE_NEWEST } from '../../../sim-core/protocols/store/claim-words.ts';
import { EVERYONE_IS_ANSWERED, FOUND } from '../../../sim-core/protocols/store/hive-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const away: readonly Beat[] = [
  { when: { kind: 'crash', node: 'N2' }, text: 'N2 dies. It has the replica of `car`.' },
  {
    when: { kind: 'end', node: 'A', type: 'update', why: 'ok' },
    text: prose`The ring has closed without N2, and A’s update is on N1 and N3. A is told ok.`,
  },
  {
    when: { kind: 'restart', node: 'N2' },
    text: 'N2 is back. On its disk `car` is still a *roadster*.',
  },
];

const told: Beat = {
  when: { kind: 'deliver', node: 'N2', type: 'replicate', data: { all: true } },
  text: prose`N1 finds the ring stable again, and sends N2 the new \`car\`. From now on the
    replica is up to date.`,
};

export const lesson: Lesson = {
  id: 'store/replica-read',
  title: 'A replica that was away',
  alsoCalled: ['A replica from before', 'stale read', 'monotonic reads', 'eventual consistency'],
  theme: 'membership',
  question: 'The update was acknowledged, and on two nodes. Why does B read the old content?',
  source: {
    document: 'wrpme manual, “Distribution” (2012), and that of quasardb 2.0 (2014)',
    where: 'Data replication',
  },
  text: [
    prose`If an entry is on two nodes, both can answer reads. A write returns only when every
      replica has it, so after that each of the two nodes has the newest content. That is true as
      long as all nodes agree on *which two these are*.`,
    prose`N2 was away for a quarter of a second. N3 took its place, as it should, and the update
      went there. Then N2 comes back, takes its old place, and is at once one of the two nodes
      with \`car\`. But its neighbours have not yet sent it what it missed.`,
    prose`So a node comes back in two steps: first it is *in the ring*, and later it is *up to
      date*. Its replicas may be read only after the second step. Until then N2 says that it is
      the wrong node, and B has to ask once more.`,
  ],
  footnote: prose`The manual contradicts itself here, on one and the same page: a client may look
    at a replica while data is migrated, and replicas are not read before the ring is stable
    again. The two variants are the two statements. That a write is answered with “unavailable”
    came with version 2.0.`,
  advice: prose`When the original is unavailable due to data migration and the client sends a write request,
    the cluster will respond with “unavailable” until the migration is complete.`,
  challenge: prose`B reads *sedan*, and then the older *roadster*. Which single message would have
    to be faster to prevent that?`,
  goal: {
    variant: 'balanced',
    by: 'hand',
    keeps: ['reads-the-newest', 'found'],
    why: prose`With one message at another moment, B no longer reads backwards. But that was luck:
      no rule ensures it.`,
  },
  seed: 47,
  parameters: [
    { name: 'pause', title: 'B reads again within', unit: 'ms', least: 0, most: 300, usual: 60 },
  ],
  picture: {
    messages: ['update', 'get', 'reply', 'replicate'],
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
      ends: 'sometimes old',
      expect: {
        'reads-the-newest': sometimes(55),
        found: holds,
        'everyone-is-answered': holds,
      },
      story: [
        ...away,
        {
          when: { violated: 'reads-the-newest' },
          text: prose`B asks N2 this time, and reads *roadster*. The update had been acknowledged
            before B asked.`,
        },
        told,
      ],
      otherwise: 'This time B read nothing from N2 before N2 was up to date.',
    },
    {
      id: 'after-restabilisation',
      title: 'only when it is up to date',
      ends: 'always the newest',
      expect: { 'reads-the-newest': holds, found: holds, 'everyone-is-answered': holds },
      story: [
        ...away,
        {
          when: { kind: 'deliver', node: 'B', type: 'reply', data: { error: 'wrong_peer' } },
          text: prose`\`wrong_peer\`: N2 has a replica, but does not know yet whether it is up to
            date. B asks N1 instead.`,
        },
        told,
      ],
    },
  ],
};
