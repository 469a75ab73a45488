/** Question: a worker goes silent and another takes over. At which step does it start? */
import { getField } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const CLAIM = { kind: 'begin', node: 'W2', type: 'claim' } as const;
const STEP = { kind: 'fact', part: 'work', type: 'executed' } as const;

export const question: Question = {
  stop: CLAIM,

  ask: () => ({
    text: prose`W1 has done several of the ten steps and has gone silent. W2 is about to take over
      the job.`,
    choices: [
      { text: 'W2 repeats none of W1’s steps', because: 'Those steps are already done.' },
      {
        text: 'W2 repeats all of W1’s steps',
        because: 'Only W1 knows its progress.',
        whyNot: 'W1 recorded its progress after step 2, so W2 does not need to start at step 1.',
      },
      {
        text: 'W2 repeats only some of W1’s steps',
        because: 'Perhaps W1 has not reported every step.',
      },
    ],
  }),
  order: [1, 2, 0],
  sampled,

  tell(run) {
    const claim = run.first(CLAIM);
    const soFar = claim ? run.before(claim) : run;
    const done = parseStep(soFar.last({ ...STEP, node: 'W1' }));
    const first = run.first({ ...STEP, node: 'W2' });
    const firstStep = parseStep(first);
    const report = soFar.last({ kind: 'begin', node: 'W1', type: 'progress' });
    const reported = getField(report, 'step');
    return {
      right: firstStep === done + 1 ? 0 : firstStep === 1 ? 1 : 2,
      happened: `W2 starts at step ${firstStep}.`,
      because: !report
        ? prose`The log recorded who owned the job, but not its progress. Only W1 knew that, and W1
          is not responding.`
        : firstStep === done + 1
          ? `W1 last reported step ${reported} and had done no further step.`
          : prose`W1 last reported step ${reported}. It had also done step ${String(done)} but had
            not reported it yet.`,
      decides: run.first({ kind: 'end', node: 'W2', type: 'claim' }),
      label: report ? `The log records step ${reported}` : 'The log records no step',
      shows: first,
    };
  },

  often: (variant) =>
    variant === 'with-the-worker'
      ? null
      : {
          ask: 'In how many of 100 runs does W2 start at a step that W1 has done?',
          counts: [1, 2],
          yes: 'repeated a step',
          no: 'started at a new step',
        },

  next: {
    ask: 'W1 resumes and also finishes the job. Whose result is recorded?',
    answer: 'Both: the log does not check who owns the job now.',
  },
};

/** Parses the number in `step 4 of J1`. Returns 0 before the first step. */
function parseStep(event: TraceEvent | null): number {
  return Number(getField(event, 'request').split(' ')[1] ?? 0);
}
