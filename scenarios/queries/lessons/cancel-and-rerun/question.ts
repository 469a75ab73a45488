/** Question: after A's run is cancelled and B's run starts, whose report sets the state? */
import { getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { formatLongGap } from '../format-gap.ts';
import sampled from './outcomes.json' with { type: 'json' };

const STATES = ['completed', 'errored', 'cancelled'];
const SCRIPT_CALL = { kind: 'deliver', node: 'Redis', type: 'EVAL' } as const;
const STATE = { kind: 'fact', type: 'committed', data: { key: 'Q-state' } } as const;
const EXECUTED = { kind: 'fact', type: 'executed' } as const;

export const question: Question = {
  stop: { kind: 'begin', node: 'FlowDB' },

  ask: () => ({
    text: prose`A is running query Q. Unless Q finishes first, B cancels it and reruns it. During
      the rerun, A may lose its database connection and report a failure.`,
    choices: [
      { text: 'Q ends as *completed*', because: 'One of the two runs finishes.' },
      { text: 'Q ends as *errored*', because: 'A’s failure counts.' },
      {
        text: 'Q ends as *cancelled*',
        because: 'B has cancelled it.',
        whyNot: 'B follows its cancellation with a rerun, and nothing cancels that run.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const last = run.last(STATE);
    const state = getField(last, 'value');
    const isWrong = state === 'errored';
    const result = run.last(EXECUTED);
    return {
      right: STATES.indexOf(state),
      happened: isWrong
        ? 'Q ended as *errored*, although the result exists.'
        : `Q ended as *${state}*.`,
      because: isWrong ? explainErrored(run) : explainCompleted(run),
      decides: last,
      label: isWrong ? 'The state is errored from now on' : `The state is ${state}`,
      shows: isWrong && (result?.index ?? 0) > (last?.index ?? 0) ? result : last,
    };
  },

  often: {
    ask: 'In how many of 100 runs is the final state *errored*?',
    counts: [1],
    yes: 'ended as errored',
    no: 'ended as completed',
  },
};

function explainErrored(run: RunHistory): string {
  const error = run.first({ ...SCRIPT_CALL, data: { script: 'error' } });
  const begins = run.last({ ...STATE, data: { ...STATE.data, value: 'executing' } });
  return error?.peer === 'A'
    ? prose`A lost its database connection and reported that Q had failed,
      ${formatLongGap(begins, error)} after B started. Redis does not know whose run is current, so
      it applied A’s report to B’s run.`
    : prose`Nothing stopped A, so it created the table. B therefore could not create it, and
      reported a failure before A could report success.`;
}

function explainCompleted(run: RunHistory): string {
  const cancel = run.first({ kind: 'begin', type: 'cancel' });
  const done = run.first(EXECUTED);
  if (cancel && done && done.index < cancel.index) {
    return `A finished ${formatLongGap(done, cancel)} before B tried to cancel its run.`;
  }
  if (run.variant === 'numbered') {
    return 'Each run has a number. A’s number was stale, so Redis rejected A’s report.';
  }
  const finish = run.first({ ...SCRIPT_CALL, peer: 'A', data: { script: 'finish' } });
  const error = run.first({ ...SCRIPT_CALL, peer: 'B', data: { script: 'error' } });
  return error
    ? prose`Nothing stopped A, so it created the table. A reported success
      ${formatLongGap(finish, error)} before B could report its failure, and Redis applied A’s
      report to B’s run.`
    : 'Nothing stopped A, and its table existed when B checked. So B had nothing left to do.';
}
