/** Lesson: replacing one key's value for each update, the second anti-pattern of Flux RFC 9. */
import { CONTRACT } from '../../protocol/claims/words/claim-words.ts';
import {
  HISTORY_INFERRED,
  LATEST_KNOWN,
  VALUE_NEVER_SEEN,
} from '../../protocol/claims/words/stream-claim-words.ts';
import {
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { contractHolds } from '../instance.ts';
import { IS_APPEND, IS_PUT, labelCommits, showStored } from '../labels.ts';
import { believes, commits, SHARES_VERSION } from '../patterns.ts';

const alwaysHold = { ...contractHolds, 'latest-known': holds };

const submits: Beat = {
  when: { kind: 'begin', type: 'commit' },
  text: prose`{node} submits a job by writing its name, *{args.value}*, over the previous value of
    \`sched.submitted\`.`,
  label: 'Submits a job in one key',
};

function missedValue(label: string, text: string): Beat {
  return { when: { violated: 'value-never-seen' }, text, label, looksBeyond: true };
}

const restarts: readonly Beat[] = [
  {
    when: { kind: 'crash', node: 'scheduler' },
    text: 'The scheduler goes down, for example for an upgrade.',
    label: 'The scheduler goes down',
  },
  {
    when: {
      kind: 'send',
      node: 'scheduler',
      type: 'kvs-watch.lookup',
      after: { kind: 'restart', node: 'scheduler' },
    },
    text: 'The scheduler restarts and watches again, with no memory of earlier notifications.',
    label: 'It watches again',
  },
];

const counts: Beat = {
  when: { kind: 'send', node: 'A', type: 'kvs.commit' },
  text: prose`A writes the number of jobs so far, and does not wait for the response before it
    writes the next number.`,
  label: 'A writes a rising count',
};

const seesCount: Beat = {
  when: { ...believes('scheduler'), nth: 3 },
  text: 'The scheduler is notified of each version, and gets the number in that version.',
  label: 'Sees one number per version',
};

export const lesson: Lesson = {
  id: 'kvs/replacement-updates',
  title: 'One key for many values',
  concept: 'Update conflation',
  alsoCalled: ['lost update', 'missed update', 'coalesced events'],
  theme: 'notification',
  level: 'intermediate',
  setting: prose`rank0 is a key-value store. Clients (A, B and C) report new jobs through one key,
    and the scheduler watches that key and acts on each value that it is sent.`,
  explanation: prose`A key holds a value, not a history. A store may merge writes, drop repeated
    values or give a returning watcher only the latest one. That is harmless for state, but it
    loses data if each value is a message.`,
  reading: {
    title: 'Kotlin, StateFlow',
    url: 'https://kotlinlang.org/api/kotlinx.coroutines/kotlinx-coroutines-core/kotlinx.coroutines.flow/-state-flow',
  },
  fix: {
    variant: 'appended',
    text: prose`Clients now append to the key instead of overwriting it, so neither a merge nor a
      restart can hide a job. A restarted scheduler gets the whole log, and must itself keep track
      of the jobs that it has started.`,
  },
  question:
    'Three jobs are submitted through one key, and a scheduler watches it. How many will start?',
  source: { document: 'Flux RFC 9', where: 'Anti-Patterns, “KVS replacement updates”, L46–50' },
  text: [
    prose`Clients A, B and C each submit a job by writing the job’s name to the key
      \`sched.submitted\`. The scheduler watches that key and starts a job for each value that it
      receives. In a manual test, this always works.`,
    prose`**A key holds a value, not a history.** Changes between two reads are gone, and a watcher
      can miss a value in several ways. Rank 0, the broker that creates all versions, may merge
      waiting commits. The scheduler may restart and receive only the latest value. Or the scheduler
      may ask only for changed values (\`WATCH_UNIQ\`), while two users submit the same job.`,
    prose`If every value matters, values have to be *appended*. The flag \`FLUX_KVS_NO_MERGE\` only
      prevents merging: each commit gets its own version, but a scheduler that restarts still misses
      values. A counter that increases by one may be replaced, because if you see 3 and then 5, you
      know that there was a 4. With arbitrary increments you cannot know.`,
  ],
  advice: prose`Services SHOULD NOT use replacement on the value of each update. Keys for which only
    the most recent value is useful MAY prefer replacement.`,
  challenge: prose`In the variant *append-only log*, the scheduler also restarts, but misses
    nothing. Does it now make a different mistake? Look at what it receives after the restart.`,
  goal: null,
  seed: 3,
  parameters: [
    { name: 'think', title: 'Clients submit within', unit: 'ms', least: 0, most: 500, usual: 30 },
    { name: 'busy', title: 'Storing takes up to', unit: 'ms', least: 0, most: 100, usual: 20 },
  ],
  picture: {
    lanes: { rank0: 'store', scheduler: 'watcher' },
    holds: [showStored('submitted', 'sched.submitted')],
    labels: {
      messages: labelCommits([
        `${IS_PUT}commit submitted={value}`,
        `${IS_PUT}submitted={value}`,
        `${IS_PUT}commit {value}`,
        `${IS_APPEND}append {value}`,
      ]),
    },
  },
  claims: [VALUE_NEVER_SEEN, HISTORY_INFERRED, LATEST_KNOWN, ...CONTRACT],
  variants: [
    {
      id: 'merged',
      title: 'overwritten, with merged writes',
      kind: 'buggy',
      rule: prose`An idle rank0 at once starts to store a write and then sends it to the
        scheduler; writes that arrive meanwhile are merged into one, which keeps only the last
        value.`,
      ends: 'lost in a merge',
      expect: { ...alwaysHold, 'value-never-seen': sometimes(29) },
      story: [
        submits,
        {
          when: { kind: 'begin', type: 'commit', nth: 2 },
          unless: commits(),
          text: '{node} submits *{args.value}* before rank0 has stored the first job.',
          label: 'The next commit is sent',
          looksBeyond: true,
        },
        {
          ...SHARES_VERSION,
          text: 'rank0 merges waiting commits into one version, which has only the last value.',
          label: 'Merged: the last value wins',
        },
        missedValue(
          'Acknowledged, but never seen',
          prose`{node}’s job *{value}* was acknowledged but never starts: its commit was merged with
            a later one, so its name is in no version.`,
        ),
        {
          when: { kind: 'fact', type: 'observed', data: { version: 3 } },
          text: prose`The third job, *{value}*, is also stored in a version of its own, and is sent
            to the scheduler.`,
          label: 'Three jobs, three versions',
          messages: [1, 2, 3].map((nth) => ({ kind: 'deliver', node: 'scheduler', nth })),
        },
      ],
      otherwise: prose`No job was lost in a merge this time. A single user who waits for each
        response never loses a job that way.`,
    },
    {
      id: 'watcher-restarts',
      title: 'overwritten, the watcher restarts',
      kind: 'buggy',
      rule: prose`Each write overwrites the key, and the scheduler is down for a while and then
        gets only the current value.`,
      ends: 'missed while down',
      expect: { ...alwaysHold, 'value-never-seen': sometimes(80) },
      story: [
        submits,
        ...restarts,
        missedValue(
          'This job is never seen',
          prose`Nothing is merged, but *{value}* is still lost: it is replaced before the scheduler
            can see it, and a watch reports no history.`,
        ),
      ],
      otherwise: 'The scheduler saw every job this time.',
    },
    {
      id: 'equal-values',
      title: 'overwritten, duplicates suppressed',
      kind: 'buggy',
      rule: prose`Each write overwrites the key, A and C submit the same name, and the scheduler
        is sent every value that differs from the previous one.`,
      ends: 'treated as one',
      expect: { ...alwaysHold, 'value-never-seen': sometimes(65) },
      story: [
        submits,
        missedValue(
          'Same value: no notification',
          prose`A and C both submit *sim.sh*, but \`WATCH_UNIQ\` does not report a repeated value,
            so the scheduler starts one job instead of two.`,
        ),
      ],
      otherwise: prose`B came between A and C, so each value differed from the previous one.`,
    },
    {
      id: 'appended',
      title: 'append-only log',
      kind: 'fixed',
      rule: prose`Each write is appended to the key, and the scheduler, which is down for a while,
        then gets the whole value.`,
      ends: 'complete',
      expect: { ...alwaysHold, 'value-never-seen': holds },
      story: [
        {
          when: { kind: 'begin', type: 'commit' },
          text: prose`{node} submits the first job by *appending* its name, which replaces no other
            name even if commits are merged.`,
          label: 'Appends a job to the key',
        },
        ...restarts,
        {
          when: { kind: 'fact', type: 'observed', after: { kind: 'restart', node: 'scheduler' } },
          text: prose`The scheduler receives the whole log, so nothing is missing, but it has to
            keep its own record of the jobs that it has started.`,
          label: 'It gets the whole log',
          messages: [
            { kind: 'send', type: 'kvs-watch.lookup response', nth: 4, after: { kind: 'restart' } },
          ],
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'counter-by-one',
      title: 'a counter, steps of one',
      kind: 'correct',
      rule: prose`Only A writes: it overwrites the key with a count that rises by one, and rank0
        merges writes that are waiting.`,
      ends: 'missed, but harmless',
      expect: {
        ...alwaysHold,
        'value-never-seen': observed(sometimes(29)),
        'history-inferred': holds,
      },
      story: [
        counts,
        seesCount,
        missedValue(
          'Skipped, but can be inferred',
          prose`The number {value} was merged with a later one, but the scheduler loses no
            information, because a count that rises by one has passed every lower number.`,
        ),
      ],
      otherwise: 'The scheduler saw every number, although it did not need to.',
    },
    {
      id: 'counter-by-any-step',
      title: 'a counter, steps of any size',
      kind: 'buggy',
      rule: prose`Only A writes: it overwrites the key with a total that rises by varying amounts,
        and rank0 merges writes that are waiting.`,
      ends: 'cannot be inferred',
      expect: {
        ...alwaysHold,
        'value-never-seen': sometimes(29),
        'history-inferred': sometimes(29),
      },
      story: [
        counts,
        seesCount,
        missedValue(
          'Skipped, cannot be inferred',
          prose`The number {value} never got its own version, and the scheduler cannot
            infer it: five more jobs could be two and then three, or three and then two.`,
        ),
      ],
      otherwise: 'The scheduler saw every number, so there was nothing to infer.',
    },
  ],
};
