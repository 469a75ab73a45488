/**
 * Jobs in the log: a worker goes silent in the middle of a job, and its successor repeats some
 * steps.
 */
import {
  EXECUTED_TWICE,
  NO_JOB_IS_LOST,
  RESULT_RECORDED_TWICE,
  SAFETY,
  STEPS_REDONE,
} from '../../protocol/claims/claim-words.ts';
import { DOCUMENT } from '../../../shared/ring-document.ts';
import {
  holds,
  observed,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { safe } from '../safe.ts';
import { LABELS } from './labels.ts';

const silence: readonly Beat[] = [
  {
    when: { kind: 'step', node: 'W1', enters: 'working' },
    text: 'W1 has claimed the job, which has ten steps.',
    label: 'W1 starts the job',
  },
  {
    when: { kind: 'pause', node: 'W1' },
    text: 'W1 is only paused, but to the others its silence looks like a crash.',
    label: 'W1 pauses',
  },
  {
    when: { kind: 'fact', node: 'Master', type: 'noticed', data: { about: 'W1' } },
    text: prose`The Master has not heard from W1 for 150 ms, so it records in the log that it
      suspects a crash, which reopens the job.`,
    label: 'Timeout: W1 presumed dead',
    looksBeyond: true,
  },
];

const taken = { kind: 'step', node: 'W2', enters: 'working' } as const;

const continues: Beat = {
  when: taken,
  text: 'W2 gets the job, and continues from the last reported step.',
  label: 'W2 continues the job',
};

const resumed: Beat = {
  when: { kind: 'resume', node: 'W1', after: taken },
  text: 'W1 resumes and carries on, because it believes that it still owns the job.',
  label: 'W1 wakes and carries on',
};

const twice: Beat = {
  when: { violated: 'result-recorded-twice' },
  text: 'W1 and W2 have both finished, and {command.clientId}’s result overwrites the first.',
  label: 'Second result overwrites',
  looksBeyond: true,
};

const IN_TIME = 'W1 resumed before the Master suspected it.';

const inMostRuns = sometimes(87);

export const lesson: Lesson = {
  id: 'raft/jobs',
  title: 'A worker goes silent',
  concept: 'Checkpointing',
  alsoCalled: [
    'fencing token',
    'zombie worker',
    'checkpoint',
    'exactly once',
    'visibility timeout',
    'Jobs through the log',
    'A worker falls silent',
  ],
  theme: 'exactly-once',
  level: 'beginner',
  setting: prose`The Master hands a job of ten steps to worker W1, and to worker W2 if W1 goes
    silent. S1 to S3 use standard Raft to keep a log of who owns the job.`,
  explanation: prose`Progress that only a worker knows is unavailable when that worker goes silent,
    so its successor must start again. A checkpoint in shared storage limits the repeated work to
    the steps since the last one. It cannot remove the repetition entirely.`,
  reading: {
    title: 'Temporal, Detecting Activity failures, “Activity Heartbeat”',
    url: 'https://github.com/temporalio/documentation/blob/0217b7180e97a893b2f723981b8a0b299b24ed3a/docs/encyclopedia/detecting-activity-failures.mdx',
  },
  fix: {
    variant: 'fenced',
    text: prose`Workers now record a checkpoint in the log after every second step, so W2 continues
      from the last one. Each assignment also has a fencing token, so the log rejects W1’s reports
      when W1 wakes up.`,
  },
  question: prose`A worker goes silent in the middle of a job, and another worker takes over. Which
    steps are done twice?`,
  source: { document: DOCUMENT, where: 'RPC Protocol' },
  text: [
    prose`Worker W1 has done some of a job’s ten steps when it goes silent, and the job passes to
      W2. If only W1 knows the job’s progress, W2 must start at step 1. But workers can also report
      their progress to a log that several servers replicate with Raft. Then W2 continues after the
      last reported step.`,
    prose`However, W1 has not crashed. When W1 resumes, it continues a job that it no longer owns.
      So each time the job is assigned, the log issues a higher *assignment* number, also called a
      *fencing token*. A report with a stale token is rejected, and W1 then stops. Without the
      token, the job gets two results.`,
    prose`Even so, some steps are done twice. **A silent worker is indistinguishable from a crashed
      one**, and the log cannot prevent what the worker does before it next contacts the log. So the
      result is *recorded* once, but the work may be *done* twice. If a step charges a card, the
      card may be charged twice, unless the bank deduplicates steps by a key.`,
  ],
  footnote: prose`The document proposes keeping progress in Raft’s log and gives no details. The
    Master, the workers and their commands are our design. Here a worker reports every second
    step.`,
  advice: prose`Since it can be used to keep track of each nodes progress as well, it can be used to
    more accurately re-assign work to nodes in the case of a node failing, resulting in quicker, and
    less wasteful disaster recovery.`,
  challenge: prose`How long can W1 be silent before a step is done twice? And why does the Master
    not simply wait longer?`,
  goal: {
    variant: 'fenced',
    by: { silent: [10, 80] },
    keeps: ['executed-twice'],
    why: prose`W1 resumed before the Master gave up on it. If the Master waited longer, fewer steps
      would be done twice. But the job of a worker that has really crashed would be idle for
      longer.`,
  },
  seed: 1,
  parameters: [
    {
      name: 'silent',
      title: 'W1 is usually silent for',
      unit: 'ms',
      least: 10,
      most: 1000,
      usual: 300,
    },
  ],
  picture: {
    messages: ['ClientRequest', 'ClientReply', 'work'],
    labels: LABELS,
    holds: [{ name: 'result', part: 'raft', path: ['state', 'J1', 'result'], nodes: ['S1'] }],
  },
  claims: [EXECUTED_TWICE, RESULT_RECORDED_TWICE, NO_JOB_IS_LOST, ...SAFETY],
  measures: [STEPS_REDONE],
  pairs: [
    {
      name: 'less-redone',
      sentence: 'If progress is kept in the log, fewer steps are repeated.',
      measure: 'steps-redone',
      less: 'in-the-log',
      than: 'with-the-worker',
      expect: holds,
    },
    {
      name: 'least-redone',
      sentence: 'If a worker that has lost its job is rejected, even fewer steps are repeated.',
      measure: 'steps-redone',
      less: 'fenced',
      than: 'in-the-log',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'with-the-worker',
      title: 'no checkpoints',
      kind: 'buggy',
      rule: prose`A worker keeps its progress in its own memory, and writes to the log only to claim
        the job and to record the result.`,
      ends: 'the whole job is done twice',
      expect: {
        ...safe,
        'executed-twice': inMostRuns,
        'result-recorded-twice': inMostRuns,
        'no-job-is-lost': holds,
      },
      story: [
        ...silence,
        {
          when: taken,
          text: 'W2 gets the job and starts at step 1, because only W1 knows how far the job got.',
          label: 'W2 starts the job over',
          looksBeyond: true,
        },
        resumed,
        twice,
      ],
      otherwise: IN_TIME,
    },
    {
      id: 'in-the-log',
      title: 'checkpoints',
      kind: 'tempting',
      rule: prose`A worker records its progress in the log after every second step, and the log
        accepts reports from any worker.`,
      ends: 'less is done twice, but there are two results',
      expect: {
        ...safe,
        'executed-twice': inMostRuns,
        'result-recorded-twice': inMostRuns,
        'no-job-is-lost': holds,
      },
      story: [...silence, continues, resumed, twice],
      otherwise: IN_TIME,
    },
    {
      id: 'fenced',
      title: 'checkpoints and fencing tokens',
      kind: 'fixed',
      rule: prose`A worker records its progress in the log after every second step, and the log
        rejects reports from a worker that no longer owns the job.`,
      ends: 'one result, and few steps done twice',
      expect: {
        ...safe,
        'executed-twice': observed(inMostRuns),
        'result-recorded-twice': holds,
        'no-job-is-lost': holds,
      },
      story: [
        ...silence,
        continues,
        resumed,
        {
          when: { kind: 'fact', node: 'W1', type: 'noticed' },
          text: prose`The log rejects W1’s report because its token is stale, so W1 stops, but any
            steps after its last accepted report are still done twice.`,
          label: 'Stale token: W1 stops',
          looksBeyond: true,
        },
      ],
      otherwise: IN_TIME,
    },
  ],
};
