/** One worker falls silent, and another takes over. Where does it begin? */
import { saidIn } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const CLAIM = { kind: 'begin', node: 'W2', type: 'claim' } as const;
const STEP = { kind: 'fact', part: 'work', type: 'executed' } as const;

export const question: Question = {
  stop: CLAIM,

  ask(run) {
    const done = stepOf(run.last({ ...STEP, node: 'W1' }));
    return {
      text: prose`W1 has done *${String(done)}* of the job’s ten steps, and has fallen silent. W2 is
        about to take over. With which step will it begin?`,
      choices: [
        { text: `step ${done + 1}`, because: `The first ${done} are done.` },
        { text: 'step 1', because: 'Only W1 knows how far it has come.' },
        { text: 'one in between', because: 'Perhaps W1 has not reported every step.' },
      ],
    };
  },

  tell(run) {
    const claim = run.first(CLAIM);
    const soFar = claim ? run.before(claim) : run;
    const done = stepOf(soFar.last({ ...STEP, node: 'W1' }));
    const first = run.first({ ...STEP, node: 'W2' });
    const begins = stepOf(first);
    const report = soFar.last({ kind: 'begin', node: 'W1', type: 'progress' });
    const reported = saidIn(report, 'step');
    return {
      right: begins === done + 1 ? 0 : begins === 1 ? 1 : 2,
      happened: `W2 begins with step ${begins}.`,
      because: !report
        ? prose`The log knew whose job it was, and not how far it had come. Only W1 knew that, and
          it does not answer.`
        : begins === done + 1
          ? `W1’s last report was of step ${reported}, and it had done no other since.`
          : prose`W1’s last report was of step ${reported}. It had done step ${String(done)} as
            well, and not yet reported it.`,
      decides: run.first({ kind: 'end', node: 'W2', type: 'claim' }),
      label: report ? `The log knows of step ${reported}` : 'The log knows of no step',
      shows: first,
    };
  },

  often: (variant) =>
    variant === 'with-the-worker'
      ? null
      : {
          ask: 'In how many of 100 runs does W2 begin with a step that W1 has done?',
          counts: [1, 2],
          yes: 'began with a step that was done',
          no: 'began with a new step',
        },

  next: {
    ask: 'W1 comes back, and finishes the job as well. Whose result is recorded?',
    answer: 'Both: the log does not ask whose job it is now.',
  },
};

/** The number in `step 4 of J1`; 0 before the first. */
function stepOf(event: TraceEvent | null): number {
  return Number(saidIn(event, 'request').split(' ')[1] ?? 0);
}
