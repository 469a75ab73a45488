/** Lesson: lost and duplicated jobs during a resize. */
import {
  EXECUTED_TWICE,
  SUBMITTED_ONCE_RUN_TWICE,
  RESULT_RECORDED_TWICE,
  STOPPED_TIME,
  THE_RING_RESUMES,
} from '../../protocol/claims/claim-words.ts';
import {
  breaks,
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { DOCUMENT } from '../../../shared/ring-document.ts';
import { CUT_LABELS } from '../labels.ts';
import { replyArrives, RESUMES } from '../patterns.ts';

const cut = { kind: 'fact', node: 'Master', type: 'believes', data: { about: 'sync_to' } } as const;

const request = { kind: 'send', node: 'Client', type: 'ClientRequest' } as const;
const timeout = { kind: 'timerFired', node: 'Client', type: 'patience' } as const;
const numbered = { kind: 'end', node: 'Client', type: 'submit', why: 'ok' } as const;

const submits: readonly Beat[] = [
  {
    when: { kind: 'begin', node: 'Client', type: 'submit' },
    text: prose`The client submits a job, which has to wait if the Master’s only thread is busy with
      a resize.`,
    label: 'Client submits a job',
    messages: [request],
  },
  {
    when: timeout,
    unless: numbered,
    text: prose`The client has had no reply for 2.5 s, so it resends its request.`,
    label: 'Client times out and resends',
    messages: [{ ...request, after: timeout }],
  },
];

const allHold = {
  'executed-twice': holds,
  'result-recorded-twice': holds,
  'the-ring-resumes': holds,
};

const leaves: Beat = {
  when: { kind: 'send', node: 'D', type: 'SYNC', data: { phase: 1 } },
  text: prose`D is leaving, so it stops and reports the last job that it has run, job
    {data.current_job}.`,
  label: 'D stops, and will leave',
};

export const lesson: Lesson = {
  id: 'ring/jobs',
  title: 'The jobs of a member that leaves',
  concept: 'At-least-once processing',
  alsoCalled: [
    'exactly once',
    'at least once',
    'idempotency key',
    'deduplication',
    'Jobs that are lost, or run twice',
  ],
  theme: 'exactly-once',
  level: 'advanced',
  setting: prose`The Master divides numbered jobs among the members A, B, C and D, and each runs its
    share in order, at its own speed. When D leaves, all stop and report their last job, and the
    Master issues a new member list.`,
  explanation: prose`When work changes hands, the new owner starts from a checkpoint. If one
    checkpoint stands for workers that have made different progress, starting at the lowest loses
    nothing, but repeats what the faster workers had done.`,
  reading: {
    title: 'Apache Kafka, Design: Message Delivery Semantics',
    url: 'https://github.com/apache/kafka/blob/02b1217fa11a5b2b106113986cee2d7c8052a10d/docs/design/design.md',
  },
  fix: {
    variant: 'at-the-most',
    text: prose`The new list now applies only after the highest job that any member has run, so no
      finished job changes owner. The price is a longer pause, while the slower members catch up
      under the old list.`,
  },
  question: prose`A member leaves the ring in the middle of its work. Does every job still run
    exactly once?`,
  source: { document: DOCUMENT, where: 'RPC Protocol' },
  text: [
    prose`“First off, you dont want to lose any jobs.” A Master assigns numbered jobs to the
      members. When the membership changes, all members stop, each at a different job number, and
      get a new list. From which job number does the new list apply? The list can start after the
      last job that *all* members have passed. Then no member waits, but some later jobs are already
      complete, and their new owner runs them again. Or the list can start after the last job that
      *any* member has completed. Then no job runs twice, but the slow members must catch up while
      the others stay stopped.`,
    prose`A job can also be submitted twice. The Master has one thread and handles no requests
      during a resize. The client waits 2.5 s and resends its request. After the resize, the Master
      finds both requests. Without an idempotency *key*, they become two jobs with two numbers. With
      a key, the Master recognises them as the same job.`,
    prose`Raft replicates a log across several servers, and the author expects that with Raft “each
      operation that is executed is not lost, or duplicated”. That is true of what is *in the log*:
      a job gets one result. It does not mean that the work is done only once. If A runs a job and
      is cut off before it can report the result, another member must run the job again. To the
      others, that job looks exactly like one that never ran.`,
  ],
  footnote: prose`Job assignment, the meaning of \`sync_to\` and the client’s behaviour are our
    interpretation. The document describes the client only as “Barely started”. Jobs take longer
    here than in the other lessons, so that a resize can outlast the client’s timeout.`,
  advice: prose`In raft you can replicate each delta with up to n redundant versions. Overall, it
    promises that each operation that is executed is not lost, or duplicated.`,
  challenge: prose`In the variant *retry without idempotency key*, find a run in which the client’s
    job is run under two numbers. When was the job submitted?`,
  goal: {
    variant: 'handed-in-twice',
    by: 'seed',
    shows: [{ violated: 'handed-in-once-run-twice' }],
    why: 'The resize had just started, and the client’s 2.5 s timeout expired before the resize ended.',
  },
  seed: 1,
  parameters: [],
  picture: {
    messages: ['SYNC'],
    holds: [{ name: 'last job', part: 'member', path: ['done'] }],
    labels: CUT_LABELS,
  },
  claims: [EXECUTED_TWICE, SUBMITTED_ONCE_RUN_TWICE, RESULT_RECORDED_TWICE, THE_RING_RESUMES],
  measures: [STOPPED_TIME],
  pairs: [
    {
      name: 'less-standstill',
      sentence: prose`If the new list starts after the last job that all members have passed, the
        ring is stopped for less time.`,
      measure: 'stood-still',
      less: 'at-the-least',
      than: 'at-the-most',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'at-the-least',
      title: 'cut at the slowest member',
      kind: 'buggy',
      rule: prose`The new list reassigns every job after the lowest number reported, and nothing
        checks whether a job already has a result.`,
      ends: 'jobs are run twice',
      expect: { ...allHold, 'executed-twice': breaks, 'result-recorded-twice': breaks },
      story: [
        leaves,
        {
          when: cut,
          text: prose`The new list starts at the slowest member’s position, job {value}, so no
            member has to catch up.`,
          label: 'Restart from slowest member',
          messages: [{ ...replyArrives(1), peer: 'B' }],
        },
        {
          when: { violated: 'executed-twice' },
          text: prose`D had already run {request}, but D has left, and the new list assigns the job
            to {node}.`,
          label: 'A reruns a job that D ran',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'at-the-most',
      title: 'cut at the fastest member',
      kind: 'fixed',
      rule: prose`The new list reassigns only the jobs after the highest number reported, and slower
        members first catch up.`,
      ends: 'slow members have to catch up',
      expect: allHold,
      story: [
        leaves,
        {
          when: cut,
          text: prose`The new list starts at the fastest member’s position, job {value}, so the
            slower members must first finish their jobs up to there while the ring stays stopped.`,
          label: 'Restart from fastest member',
          looksBeyond: true,
        },
        {
          when: { ...RESUMES, node: 'A' },
          text: 'The Master believes that all have caught up, so A resumes, with some of D’s jobs.',
          label: 'A resumes',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'handed-in-twice',
      title: 'retry without idempotency key',
      kind: 'buggy',
      rule: prose`Client resends a new job after 2.5 s, and the Master, which reads no requests
        during the change, numbers every request as a new job.`,
      ends: 'two numbers, two runs',
      expect: { ...allHold, 'handed-in-once-run-twice': sometimes(15) },
      story: [
        ...submits,
        {
          when: numbered,
          text: 'The Master replies with a number for the job: {value.job}.',
          label: 'The job gets a number',
        },
        {
          when: { violated: 'handed-in-once-run-twice' },
          text: 'Both requests were accepted and each got a number, so the same job has run twice.',
          label: 'One job runs twice',
          looksBeyond: true,
        },
      ],
      otherwise: 'The client’s job ran only once in this run.',
    },
    {
      id: 'with-a-key',
      title: 'retry with idempotency key',
      kind: 'fixed',
      rule: prose`Client resends a new job after 2.5 s, and the Master recognises the second request
        by its key.`,
      ends: 'one number',
      expect: { ...allHold, 'handed-in-once-run-twice': holds },
      story: [
        ...submits,
        {
          when: numbered,
          text: 'The client gets one number for its job, {value.job}, however often it retried.',
          label: 'The job gets one number',
        },
      ],
    },
    {
      id: 'on-raft',
      title: 'results stored in Raft',
      kind: 'correct',
      rule: prose`The Raft servers R1 to R3 accept one result per job, and A may be cut off just
        after it has run a job.`,
      ends: 'one result, but some work is done twice',
      expect: { ...allHold, 'executed-twice': observed(sometimes(50)) },
      story: [
        {
          when: { kind: 'deliver', node: 'A', type: 'ClientReply', data: { status: 'OK' } },
          text: 'A has run a job, and the Raft servers reply once the result is in their log.',
          label: 'A’s result is in Raft’s log',
        },
        {
          when: { kind: 'partition' },
          text: 'A has just run a job, and the result is in flight when a partition cuts A off.',
          label: 'A is cut off',
          looksBeyond: true,
        },
        {
          when: { kind: 'fact', type: 'noticed', data: { value: 'A' } },
          text: 'The Master drops A, and all of A’s jobs without a recorded result go to B and C.',
          label: 'Master drops A',
          looksBeyond: true,
        },
        {
          when: { violated: 'executed-twice' },
          text: prose`{node} runs {request} again, because A’s result has not reached the Raft
            servers, which reject it when A reconnects.`,
          soFar: prose`{node} runs {request} again, because A’s result has not reached the Raft
            servers.`,
          label: 'A’s job runs again',
          looksBeyond: true,
        },
        { ...leaves, unless: { kind: 'partition' }, isContext: true },
        {
          when: { ...RESUMES, node: 'A' },
          unless: { kind: 'partition' },
          text: 'A has not been cut off, and resumes with the new list.',
          label: 'A resumes: no partition',
          isContext: true,
        },
      ],
      otherwise: 'No job ran twice in this run.',
    },
  ],
};
