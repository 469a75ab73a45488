/** A setroot that is lost: the rank is right again with the next one, and its clients are not. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  RANKS_CATCH_UP,
  WATCHER_NEVER_TOLD,
} from '../../../sim-core/protocols/kvs/gap-claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept, VERSION_HELD } from '../instance.ts';

const always = { ...kept, 'ranks-catch-up': holds };

const eventLost = { kind: 'lose', type: 'kvs.namespace-primary-setroot' } as const;

const lost: readonly Beat[] = [
  {
    when: { kind: 'fact', type: 'committed', data: { key: 'power.limit' } },
    text: prose`The limit is 200 from now on. Rank 0 tells all ranks with one event. It has the new
      version, the names of the changed keys, and the names of the commits.`,
  },
  {
    when: eventLost,
    text: prose`The connection to rank 1 breaks for a moment, and the event is lost. Events are not
      answered, so rank 0 does not know.`,
  },
];

const otherwise = 'The event arrived this time, so there was no gap.';

export const lesson: Lesson = {
  id: 'kvs/lost-setroot',
  title: 'A lost setroot (hypothesis)',
  alsoCalled: ['lost event', 'missed notification', 'sequence gap'],
  theme: 'notification',
  question:
    'One event is lost, and the next one has all that was in it. Is everything right again?',
  source: { document: 'flux-core', where: 'kvs.c and kvs-watch.c; flux_event_publish(3)' },
  text: [
    prose`Every change of the KVS is a new version, and rank 0 tells the other brokers of it with an event, the *setroot*. Every version is complete. A rank that
      misses one is right again with the next: it needs no history. So it looks as if a lost event
      could do no harm.`,
    prose`**But the event does two more things.** It names the keys that have changed, and that
      wakes the watchers. And it names the commits that are in it, and that answers their clients.
      The next event repeats neither. The governor goes on with the old limit, and the admin waits
      for ever, though the rank that serves them has everything right.`,
    prose`Looking at every version (\`WATCH_FULL\`) helps the watcher, a little later, but not the admin. What helps both is to ask for the event that is missing: events are numbered, so a
      rank can see the gap. As built, it only logs it.`,
  ],
  footnote: prose`A hypothesis: it follows from the code, and no such case is reported. Usually a break is noticed, and the lower broker is restarted with its whole subtree. Here the connection stands again before either side has sent anything, and so neither notices. The manual leaves asking for missed events to the future; how it is done
    here is ours.`,
  advice: prose`Events are not acknowledged. If you cannot do without one, check the numbers, and ask for what is missing.`,
  challenge: prose`Let the next version come much later. What does that change for the governor, in
    each of the three variants?`,
  goal: {
    variant: 'log-only',
    by: { next: [500, 1000] },
    shows: [{ violated: 'watcher-never-told' }],
    why: prose`In all three the governor has the old limit until the next version comes. Where
      the gap is only logged, it keeps it even then.`,
  },
  seed: 4,
  parameters: [
    { name: 'next', title: 'Next version after', unit: 'ms', least: 60, most: 1000, usual: 80 },
  ],
  picture: {
    messages: [
      'kvs.commit',
      'kvs.relaycommit',
      'kvs.namespace-primary-setroot',
      'kvs.commit response',
      'kvs-watch.lookup',
      'kvs-watch.lookup response',
      'event.resend',
    ],
    holds: [VERSION_HELD],
  },
  claims: [WATCHER_NEVER_TOLD, RANKS_CATCH_UP, ...CONTRACT],
  variants: [
    {
      id: 'log-only',
      title: 'the gap is logged',
      ends: 'two who wait',
      expect: {
        ...always,
        'watcher-never-told': sometimes(36),
        'each-commit-name-answered-once': sometimes(36),
      },
      story: [
        ...lost,
        {
          when: { kind: 'note', node: 'rank1' },
          text: prose`There is a gap in the numbers of the events. Rank 1 writes that into its log,
            and takes the next version: the limit in it is right.`,
        },
        {
          when: { kind: 'end', node: 'admin', type: 'commit', why: 'info' },
          text: prose`The limit was changed, and the admin will never be told. Nor will the
            governor: it goes on with 300.`,
        },
      ],
      otherwise,
    },
    {
      id: 'full-watch',
      title: 'the watcher looks at every version',
      ends: 'one who waits',
      expect: {
        ...always,
        'watcher-never-told': holds,
        'each-commit-name-answered-once': sometimes(36),
      },
      story: [
        ...lost,
        {
          when: {
            kind: 'fact',
            node: 'governor',
            type: 'believes',
            data: { value: '200' },
            after: eventLost,
          },
          text: prose`The governor looks at every version, whichever keys it names. In the next one,
            which is about something else, it finds the new limit.`,
        },
        {
          when: { kind: 'end', node: 'admin', type: 'commit', why: 'info' },
          text: prose`That helps the governor. The admin still waits for an event that names its
            commit.`,
        },
      ],
      otherwise,
    },
    {
      id: 'resend',
      title: 'the gap is asked for',
      ends: 'late, and all there',
      expect: {
        ...always,
        'watcher-never-told': holds,
      },
      story: [
        {
          when: eventLost,
          text: prose`The limit is 200 from now on, and the event that tells rank 1 so is lost.
            Events are not answered, so rank 0 does not know.`,
        },
        {
          when: { kind: 'send', type: 'event.resend' },
          text: prose`There is a gap in the numbers of the events. Rank 1 leaves the next event
            aside, and asks for the one that is missing.`,
        },
        {
          when: { kind: 'end', node: 'admin', type: 'commit', why: 'ok', after: eventLost },
          text: 'The admin is answered by the event that names its commit, as it should be.',
        },
      ],
      otherwise,
    },
  ],
};
