/** Lesson: group watched keys, and append instead of replacing. The variants combine the two. */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  KNOWS_IN_THE_END,
  STALE_PAIR,
  TRANSITION_MISSED,
} from '../../protocol/claims/words/trigger-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { contractHolds } from '../instance.ts';
import { IS_APPEND, IS_PUT, labelCommits, showBelieved, showStored } from '../labels.ts';
import { believes } from '../patterns.ts';

const moves: Beat = {
  when: { kind: 'end', node: 'db', type: 'commit', why: 'ok' },
  text: prose`The service db has moved, and has written its new host and port in one commit, so no
    version has only one of them.`,
  label: 'Host and port in one commit',
};

const movesAgain: Beat = {
  when: { kind: 'begin', node: 'db', type: 'commit', nth: 2 },
  text: 'The service db moves again, and the new address replaces the old one.',
  label: 'db moves again',
  looksBeyond: true,
};

const missed: Beat = {
  when: { kind: 'fact', type: 'watches' },
  text: prose`A starts watching and receives the current address, but learns nothing about earlier
    ones.`,
  label: 'A joins, and gets no history',
  looksBeyond: true,
};

const fullHistory: Beat = {
  when: { kind: 'fact', type: 'watches' },
  text: 'A starts watching and receives the whole history, however late it joins.',
  label: 'A gets the whole history',
  looksBeyond: true,
};

const tornRead: Beat = {
  when: { violated: 'stale-pair-of-triggers' },
  text: prose`One of A’s two watches is behind the other, so A connects to a mix of old and new host
    and port, where nothing ever listened.`,
  label: 'A mixes two addresses',
  // The update that A did not wait for.
  messages: ['n2:7001', 'n3:7002', 'n4:7003'].map((value) => ({
    kind: 'deliver',
    type: 'kvs-watch.lookup response',
    after: believes('A', { about: 'db', value }),
  })),
  looksBeyond: true,
};

const allHold = {
  ...contractHolds,
  'stale-pair-of-triggers': holds,
  'transition-missed': holds,
  'knows-in-the-end': holds,
};

export const lesson: Lesson = {
  id: 'kvs/centralised-triggers',
  title: 'Watching two keys',
  concept: 'Fractured read',
  alsoCalled: ['Scattered triggers', 'torn read', 'inconsistent configuration', 'missed update'],
  theme: 'notification',
  level: 'intermediate',
  setting: prose`rank0 and rank1 serve a key-value store, in which a watch reports a key’s current
    value and every later change. The service db writes its host and port in one atomic commit,
    and client A watches them and connects to the latest pair that it has.`,
  explanation: prose`An atomic write does not make the reads atomic. Two watches are two separate
    streams, so a client that acts between their notifications combines half of one commit with
    half of another.`,
  reading: {
    title: 'Bailis et al., Scalable Atomic Visibility with RAMP Transactions',
    url: 'https://amplab.cs.berkeley.edu/publication/scalable-atomic-visibility-with-ramp-transactions/',
  },
  fix: {
    variant: 'grouped-append',
    text: prose`Host and port now share one key, so one notification carries both and they cannot
      be mixed. Each address is also appended, so a client that joins late still learns of every
      move.`,
  },
  question:
    'A service’s host and port change together. If a client watches both keys, does it see them change together?',
  source: {
    document: 'Flux RFC 9',
    where: 'Preferred Patterns, Centralize update triggers, L74–77',
  },
  text: [
    prose`The service \`db\` moves from host to host and writes its address to the key-value store
      (KVS). Client A watches the address and connects to the service. A may join after the service
      has started moving, for example after a restart.`,
    prose`RFC 9 gives two pieces of advice for such keys, and they fix different problems. *Group*
      the watched keys, because two watches are two streams, and a client that acts between their
      updates sees a pair that never existed. *Append* instead of replacing, because a replaced
      value is gone for clients that join later.`,
    'The two choices give four variants. Only in the variant *one append-only log* does A see every address in the right order.',
  ],
  advice: prose`Services that use this form of notification SHOULD group the points to be watched
    and/or retain the updates made by appending to rather than replacing values.`,
  challenge: prose`Which kind of client needs only grouping, and which needs only appending? Then,
    in the variant *two append-only logs*, find a run in which A still gets the right pairs of
    host and port.`,
  goal: {
    variant: 'scattered-append',
    by: 'seed',
    keeps: ['stale-pair-of-triggers'],
    why: prose`In this run A had the right pairs. A cannot know that they were right, because
      nothing ties a port to its host.`,
  },
  seed: 3,
  parameters: [
    { name: 'gap', title: 'db moves after up to', unit: 'ms', least: 0, most: 500, usual: 40 },
    { name: 'late', title: 'A joins within', unit: 'ms', least: 0, most: 500, usual: 80 },
  ],
  picture: {
    lanes: { db: 'service', A: 'watcher' },
    messages: [
      'kvs.commit',
      'kvs.namespace-primary-setroot',
      'kvs-watch.lookup',
      'kvs-watch.lookup response',
    ],
    holds: [
      showStored('host', 'hosts.db'),
      showStored('port', 'ports.db'),
      showBelieved('address', 'db', ['A']),
    ],
    labels: {
      messages: labelCommits([
        '{ops.0.flags=}commit host {ops.0.dirent.data}, port {ops.1.dirent.data}',
        '{ops.0.flags=}commit {ops.0.dirent.data}:{ops.1.dirent.data}',
        '{ops.1.flags=APPEND}append host and port',
        '{ops.1.flags=APPEND}append both',
        `${IS_PUT}commit {value}`,
        `${IS_APPEND}append {value}`,
      ]),
    },
  },
  claims: [STALE_PAIR, TRANSITION_MISSED, KNOWS_IN_THE_END, ...CONTRACT],
  variants: [
    {
      id: 'scattered-replace',
      title: 'two keys, overwritten',
      kind: 'buggy',
      rule: prose`Host and port are two keys, overwritten at each move, and each key’s watch sends
        its own notifications.`,
      ends: 'torn reads and gaps',
      expect: {
        ...allHold,
        'stale-pair-of-triggers': sometimes(34),
        'transition-missed': sometimes(42),
      },
      story: [moves, movesAgain, missed, tornRead],
      otherwise: 'A saw every address this time, and never acted between the two updates.',
    },
    {
      id: 'grouped-replace',
      title: 'one key, overwritten',
      kind: 'tempting',
      rule: 'Host and port share one key, which is overwritten at each move.',
      ends: 'gaps',
      expect: { ...allHold, 'transition-missed': sometimes(42) },
      story: [moves, movesAgain, missed],
      otherwise: 'A saw every address this time.',
    },
    {
      id: 'scattered-append',
      title: 'two append-only logs',
      kind: 'tempting',
      rule: prose`Host and port are appended to two keys, and each key’s watch sends its own
        notifications, starting with the whole history.`,
      ends: 'torn reads',
      expect: { ...allHold, 'stale-pair-of-triggers': sometimes(48) },
      story: [moves, fullHistory, tornRead],
      otherwise: 'A had received both updates each time it acted.',
    },
    {
      id: 'grouped-append',
      title: 'one append-only log',
      kind: 'fixed',
      rule: prose`Host and port are appended together to one key, and its watch starts with the
        whole history.`,
      ends: 'complete',
      expect: allHold,
      story: [
        moves,
        fullHistory,
        {
          when: {
            kind: 'fact',
            type: 'believes',
            node: 'A',
            data: { about: 'db', value: 'n4:7004' },
          },
          text: 'A knows db’s current address and all earlier ones.',
          label: 'A knows every address',
          looksBeyond: true,
        },
      ],
    },
  ],
};
