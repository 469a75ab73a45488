/** One key for many values: the second anti-pattern of Flux RFC 9. */
import { CONTRACT } from '../../../sim-core/protocols/kvs/claim-words.ts';
import {
  HISTORY_INFERRED,
  LATEST_KNOWN,
  VALUE_NEVER_SEEN,
} from '../../../sim-core/protocols/kvs/stream-claim-words.ts';
import { holds, observed, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { kept } from '../instance.ts';

const always = { ...kept, 'latest-known': holds };

const submits: Beat = {
  when: { kind: 'begin', type: 'commit' },
  text: prose`Somebody submits a job: its name is written into \`sched.submitted\`, over what was
    there before.`,
};

function neverHeard(text: string): Beat {
  return { when: { violated: 'value-never-seen' }, text };
}

const restarts: readonly Beat[] = [
  {
    when: { kind: 'crash', node: 'scheduler' },
    text: 'The scheduler is away for a moment: an update, say.',
  },
  {
    when: {
      kind: 'send',
      node: 'scheduler',
      type: 'kvs-watch.lookup',
      after: { kind: 'restart', node: 'scheduler' },
    },
    text: 'It is back, and watches again. It does not remember what it was told before.',
  },
];

const counts: Beat = {
  when: { kind: 'send', node: 'A', type: 'kvs.commit' },
  text: prose`A writes how many jobs there have been so far. It does not wait for the answer before
    it writes the next number.`,
};

export const lesson: Lesson = {
  id: 'kvs/replacement-updates',
  title: 'One key for many values',
  alsoCalled: ['lost update', 'missed update', 'coalesced events'],
  theme: 'notification',
  question:
    'Three jobs are submitted through one key, and a scheduler watches it. How many will start?',
  source: { document: 'Flux RFC 9', where: 'Anti-Patterns, “KVS replacement updates”, L46–50' },
  text: [
    prose`A, B and C submit a job each, by writing its name into \`sched.submitted\`. The scheduler
      watches that key, and starts a job whenever it is told of a value. When you try it by hand,
      it always works.`,
    prose`**A key holds a value, not a history.** What happens between two reads is gone, and a watcher can miss a value in several ways. Rank 0, the broker that makes all versions, merges commits that are waiting. The scheduler restarts, and is told only of the latest value. Or it asks only for values that differ (\`WATCH_UNIQ\`), and two people submit the same job.`,
    prose`If every value matters, values have to be *appended*. The flag \`FLUX_KVS_NO_MERGE\` helps against merging only: each commit gets a version of its own, but a scheduler that restarts still misses values. A counter may be replaced if it goes up by one: if you see 3 and then 5, you know that there was a 4. If it goes up by any number, you cannot know.`,
  ],
  advice: prose`Services SHOULD NOT use replacement on the value of each update. Keys for which only
    the most recent value is useful MAY prefer replacement.`,
  challenge: prose`In “appended” the scheduler restarts too, and misses nothing. But does it now do
    something else wrong? Look at what it is told after the restart.`,
  goal: null,
  seed: 3,
  parameters: [
    { name: 'think', title: 'Each submits within', unit: 'ms', least: 0, most: 500, usual: 30 },
    { name: 'busy', title: 'Storing takes up to', unit: 'ms', least: 0, most: 100, usual: 20 },
  ],
  picture: {
    holds: [
      { name: 'told', part: 'watcher#1', path: ['prev', 'data'] },
      { name: 'told', part: 'watcher#2', path: ['prev', 'data'] },
    ],
  },
  claims: [VALUE_NEVER_SEEN, HISTORY_INFERRED, LATEST_KNOWN, ...CONTRACT],
  variants: [
    {
      id: 'merged',
      title: 'replaced, three writers',
      ends: 'merged away',
      expect: { ...always, 'value-never-seen': sometimes(29) },
      story: [
        submits,
        neverHeard(
          prose`This job was submitted, and its owner was told ok. But its commit was merged with a later one, which replaced the job before any version had it. The scheduler is never told, so the job never starts.`,
        ),
      ],
      otherwise: prose`No job was merged away this time. With a single user who waits for each answer, none ever is.`,
    },
    {
      id: 'watcher-restarts',
      title: 'replaced, the watcher restarts',
      ends: 'missed while away',
      expect: { ...always, 'value-never-seen': sometimes(80) },
      story: [
        submits,
        ...restarts,
        neverHeard(
          prose`Nothing was merged here, and still a job is lost. It was replaced before the scheduler could be told of it: a watch tells what the key holds now, not what it held.`,
        ),
      ],
      otherwise: 'The scheduler was told of every job this time.',
    },
    {
      id: 'equal-values',
      title: 'replaced, two of them equal',
      ends: 'taken for the same',
      expect: { ...always, 'value-never-seen': sometimes(65) },
      story: [
        submits,
        neverHeard(
          prose`A and C submit the same script, *sim.sh*. With \`WATCH_UNIQ\` the scheduler is told only of a value that differs from the one before. So it was told of *sim.sh* once, and starts one job for the two.`,
        ),
      ],
      otherwise: prose`B came between A and C, so each value differed from the one before.`,
    },
    {
      id: 'appended',
      title: 'appended',
      ends: 'all there',
      expect: { ...always, 'value-never-seen': holds },
      story: [
        {
          when: { kind: 'begin', type: 'commit' },
          text: prose`The first job is submitted: its name is *appended*. Merged or not, it stands
            beside the others and does not replace them.`,
        },
        ...restarts,
        {
          when: { kind: 'fact', type: 'observed', after: { kind: 'restart', node: 'scheduler' } },
          text: prose`It is told everything, from the beginning, so nothing is missing. But it has
            to remember by itself which jobs it has already started.`,
        },
      ],
    },
    {
      id: 'counter-by-one',
      title: 'a counter, by one',
      ends: 'missed, and no harm done',
      expect: { ...always, 'value-never-seen': observed(sometimes(29)), 'history-inferred': holds },
      story: [
        counts,
        neverHeard(
          prose`Not every number got a version of its own: some were merged with a later one. The scheduler is told of that one, and knows just as much: a counter at 5 has been at 4.`,
        ),
      ],
      otherwise: 'The scheduler was told of every number, though it did not need to be.',
    },
    {
      id: 'counter-by-any-step',
      title: 'a counter, by any step',
      ends: 'cannot be inferred',
      expect: {
        ...always,
        'value-never-seen': sometimes(29),
        'history-inferred': sometimes(29),
      },
      story: [
        counts,
        neverHeard(prose`Not every number got a version of its own, and nothing tells the scheduler
          what it missed: if there are five more jobs, was it two and then three, or three and
          then two?`),
      ],
      otherwise: 'The scheduler was told of every number, so there was nothing to guess.',
    },
  ],
};
