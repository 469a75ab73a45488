/** A worker falls silent in the middle of its job: what does the next one have to do again? */
import {
  EXECUTED_TWICE,
  NO_JOB_IS_LOST,
  RESULT_RECORDED_TWICE,
  SAFETY,
  STEPS_REDONE,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { DOCUMENT } from '../../ring/document.ts';
import { holds, observed, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { safe } from '../safe.ts';

const silence: readonly Beat[] = [
  {
    when: { kind: 'step', node: 'W1', enters: 'working' },
    text: 'W1 has claimed the job. It has ten steps.',
  },
  {
    when: { kind: 'pause', node: 'W1' },
    text: 'W1 falls silent. It is not dead, but for the others there is no difference.',
  },
  {
    when: { kind: 'fact', node: 'Master', type: 'noticed', data: { about: 'W1' } },
    text: prose`The Master has not heard from W1 for 150 ms, and suspects that it is dead. It says
      so to the log, and the job is open again.`,
  },
];

const taken = { kind: 'step', node: 'W2', enters: 'working' } as const;

const goesOn: Beat = {
  when: taken,
  text: 'W2 gets the job, and with it the last step that was reported. It goes on from there.',
};

const back: Beat = {
  when: { kind: 'resume', node: 'W1', after: taken },
  text: 'W1 is back. For all it knows, the job is still its own, and it goes on with it.',
};

const twice: Beat = {
  when: { violated: 'result-recorded-twice' },
  text: 'Both workers have finished, and the job gets a second result in the place of the first.',
};

const IN_TIME = 'W1 was back before the Master missed it.';

const usually = sometimes(87);

export const lesson: Lesson = {
  id: 'raft/jobs',
  title: 'A worker falls silent',
  alsoCalled: [
    'fencing token',
    'zombie worker',
    'checkpoint',
    'exactly once',
    'visibility timeout',
    'Jobs through the log',
  ],
  theme: 'exactly-once',
  question: prose`A worker falls silent in the middle of its job, and another one takes over. What
    is done twice?`,
  source: { document: DOCUMENT, where: 'RPC Protocol' },
  text: [
    prose`W1 has done some of a job’s ten steps when it falls silent, and the job goes to W2. If
      only W1 knows how far it has come, W2 has to begin with step 1. But workers can also report
      their progress to a log that several servers keep by Raft. Then W2 goes on after the last step
      that was reported.`,
    prose`W1 is not dead, though. When it is back, it goes on with a job that is no longer its own.
      So each time that the job is given away, the log gives it a higher number, its *assignment*.
      What comes with an older number is refused, and then W1 stops. Such a number is also called a
      *fencing token*. Without it, the job gets two results.`,
    prose`Some steps are done twice even so. **A silent worker cannot be told from a dead one**, and
      what it does before it hears of the log again, the log cannot prevent. So the result is
      *recorded* once, but the work may be *done* twice. If a step charges a card, the card may be
      charged twice, unless the bank knows each step by a key.`,
  ],
  footnote: prose`The document proposes to keep the progress in Raft’s log, and says no more about
    it. The Master, the workers and their commands are ours. A worker here reports every second
    step.`,
  advice: prose`Since it can be used to keep track of each nodes progress as well, it can be used to
    more accurately re-assign work to nodes in the case of a node failing, resulting in quicker, and
    less wasteful disaster recovery.`,
  challenge: prose`For how long may W1 be silent before a step is done twice? And why does the
    Master not simply wait for longer?`,
  goal: {
    variant: 'fenced',
    by: { silent: [10, 80] },
    keeps: ['executed-twice'],
    why: prose`W1 was back before the Master gave it up. If the Master waited for longer, fewer
      steps would be done twice. But the job of a worker that is really dead would lie idle for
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
    holds: [
      { name: 'step', part: 'work', path: ['step'] },
      { name: 'result', part: 'raft', path: ['state', 'J1', 'result'], nodes: ['S1'] },
    ],
  },
  claims: [EXECUTED_TWICE, RESULT_RECORDED_TWICE, NO_JOB_IS_LOST, ...SAFETY],
  measures: [STEPS_REDONE],
  pairs: [
    {
      name: 'less-redone',
      sentence: 'If the progress is in the log, fewer steps are done again.',
      measure: 'steps-redone',
      less: 'in-the-log',
      than: 'with-the-worker',
      expect: holds,
    },
    {
      name: 'least-redone',
      sentence: 'If a worker that has lost its job is refused, even fewer steps are done again.',
      measure: 'steps-redone',
      less: 'fenced',
      than: 'in-the-log',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'with-the-worker',
      title: 'progress with the worker',
      ends: 'the whole job is done twice',
      expect: {
        ...safe,
        'executed-twice': usually,
        'result-recorded-twice': usually,
        'no-job-is-lost': holds,
      },
      story: [
        ...silence,
        {
          when: taken,
          text: 'W2 gets the job. Only W1 knows how far it has come, so W2 begins with step 1.',
        },
        back,
        twice,
      ],
      otherwise: IN_TIME,
    },
    {
      id: 'in-the-log',
      title: 'progress in the log',
      ends: 'less is done twice, but there are two results',
      expect: {
        ...safe,
        'executed-twice': usually,
        'result-recorded-twice': usually,
        'no-job-is-lost': holds,
      },
      story: [...silence, goesOn, back, twice],
      otherwise: IN_TIME,
    },
    {
      id: 'fenced',
      title: 'and old workers are refused',
      ends: 'one result, and few steps done twice',
      expect: {
        ...safe,
        'executed-twice': observed(usually),
        'result-recorded-twice': holds,
        'no-job-is-lost': holds,
      },
      story: [
        ...silence,
        goesOn,
        back,
        {
          when: { kind: 'fact', node: 'W1', type: 'noticed' },
          text: prose`The log refuses W1’s report: the job was given away since, and W1’s assignment
            is an old one. W1 stops. The steps that it did meanwhile are done twice all the same.`,
        },
      ],
      otherwise: IN_TIME,
    },
  ],
};
