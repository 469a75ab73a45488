/** Keys that others watch: group them, and keep what was there. Advice, two by two. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  KNOWS_IN_THE_END,
  STALE_PAIR,
  TRANSITION_MISSED,
} from '../../../sim-core/protocols/kvs/trigger-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept } from '../instance.ts';

const moves: Beat = {
  when: { kind: 'end', node: 'db', type: 'commit', why: 'ok' },
  text: prose`The service has moved. Its new host and its new port are one commit: no version has
    only one of them.`,
};

const late: Beat = {
  when: { kind: 'begin', node: 'db', type: 'commit', nth: 2 },
  text: 'It moves again. The new place replaces the old one.',
};

const missed: Beat = {
  when: { kind: 'fact', type: 'watches' },
  text: prose`A begins to watch, and is told where the service is now. Nothing tells it where the
    service was before.`,
};

const told: Beat = {
  when: { kind: 'fact', type: 'watches' },
  text: 'A begins to watch, and is told everything from the first line on, however late it comes.',
};

const mixedUp: Beat = {
  when: { violated: 'stale-pair-of-triggers' },
  text: prose`A has been told of only one of the two, and acts: a new host with an old port, or the
    other way round. Nothing ever listened there.`,
};

const fine = {
  ...kept,
  'stale-pair-of-triggers': holds,
  'transition-missed': holds,
  'knows-in-the-end': holds,
};

export const lesson: Lesson = {
  id: 'kvs/centralised-triggers',
  title: 'Scattered triggers',
  alsoCalled: ['torn read', 'inconsistent configuration', 'missed update'],
  theme: 'notification',
  question: 'Host and port change together. Does a client that watches both see that?',
  source: {
    document: 'Flux RFC 9',
    where: 'Preferred Patterns, Centralize update triggers, L74–77',
  },
  text: [
    prose`\`db\` moves from host to host, and writes down where it is. A watches, and connects to
      the place that it is told. It may come after the service has begun to move, as after a restart.`,
    prose`RFC 9 has two pieces of advice for such keys, and they cure two different problems.
      *Group* the points to be watched: two watches are two streams, and a client that acts between them acts on a pair that never existed. *Append* instead of replacing: a value that was replaced is gone for clients that come later.`,
    'That makes four variants. Only the last one shows A every place in the right order.',
  ],
  advice: prose`Services that use this form of notification SHOULD group the points to be watched
    and/or retain the updates made by appending to rather than replacing values.`,
  challenge: prose`“And/or”, says the RFC. Which client needs only the grouping, and which only the
    appending? Then find a run in which A reads two appended keys and could still have worked out
    the right pairs.`,
  goal: {
    variant: 'scattered-append',
    by: 'seed',
    keeps: ['stale-pair-of-triggers'],
    why: prose`In this run A had the right pairs. It cannot know that: nothing ties a port to its
      host.`,
  },
  seed: 3,
  parameters: [
    { name: 'gap', title: 'It moves after up to', unit: 'ms', least: 0, most: 500, usual: 40 },
    { name: 'late', title: 'A comes within', unit: 'ms', least: 0, most: 500, usual: 80 },
  ],
  picture: {
    messages: [
      'kvs.commit',
      'kvs.namespace-primary-setroot',
      'kvs-watch.lookup',
      'kvs-watch.lookup response',
    ],
    holds: [
      { name: 'host', part: 'program', path: ['hosts.db'], nodes: ['A'] },
      { name: 'port', part: 'program', path: ['ports.db'], nodes: ['A'] },
    ],
  },
  claims: [STALE_PAIR, TRANSITION_MISSED, KNOWS_IN_THE_END, ...CONTRACT],
  variants: [
    {
      id: 'scattered-replace',
      title: 'scattered, replaced',
      ends: 'mixed up, and with gaps',
      expect: {
        ...fine,
        'stale-pair-of-triggers': sometimes(27),
        'transition-missed': sometimes(48),
      },
      story: [moves, late, missed, mixedUp],
      otherwise: 'A was told of every place this time, and never acted between the two.',
    },
    {
      id: 'grouped-replace',
      title: 'grouped, replaced',
      ends: 'with gaps',
      expect: { ...fine, 'transition-missed': sometimes(48) },
      story: [moves, late, missed],
      otherwise: 'A was told of every place this time.',
    },
    {
      id: 'scattered-append',
      title: 'scattered, appended',
      ends: 'mixed up',
      expect: { ...fine, 'stale-pair-of-triggers': sometimes(48) },
      story: [moves, told, mixedUp],
      otherwise: 'Each time A acted, it had been told of both.',
    },
    {
      id: 'grouped-append',
      title: 'grouped, appended',
      ends: 'complete',
      expect: fine,
      story: [
        moves,
        told,
        {
          when: {
            kind: 'fact',
            type: 'believes',
            node: 'A',
            data: { about: 'db', value: 'n4:7004' },
          },
          text: 'A knows where the service is, and everywhere it has been.',
        },
      ],
    },
  ],
};
