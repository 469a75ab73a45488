/** A’s run is cancelled, B’s run is on: whose word counts? */
import { saidIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { longApart } from '../long-apart.ts';

const STATES = ['completed', 'errored', 'cancelled'];
const SAYS = { kind: 'deliver', node: 'Redis', type: 'EVAL' } as const;
const STATE = { kind: 'fact', type: 'committed', data: { key: 'Q-state' } } as const;
const EXECUTED = { kind: 'fact', type: 'executed' } as const;

export const question: Question = {
  stop: { kind: 'begin', node: 'FlowDB' },

  ask: () => ({
    text: prose`A is working on Q, but B will cancel that, and run Q again itself. What does the
      list say about Q at the end?`,
    choices: [
      { text: '*completed*', because: 'B will have done it.' },
      { text: '*errored*', because: 'One of the two may fail.' },
      { text: '*cancelled*', because: 'B has cancelled it.' },
    ],
  }),

  tell(run) {
    const last = run.last(STATE);
    const state = saidIn(last, 'value');
    const isWrong = state === 'errored';
    const result = run.last(EXECUTED);
    return {
      right: STATES.indexOf(state),
      happened: isWrong
        ? 'The list says *errored*, though the result is there.'
        : `The list says *${state}*.`,
      because: isWrong ? whyErrored(run) : whyCompleted(run),
      decides: last,
      label: isWrong ? 'The list says errored from now on' : `The list says ${state}`,
      shows: isWrong && (result?.index ?? 0) > (last?.index ?? 0) ? result : last,
    };
  },

  often: {
    ask: 'In how many of 100 runs does the list say *errored* at the end?',
    counts: [1],
    yes: 'said errored',
    no: 'said completed',
  },
};

function whyErrored(run: Played): string {
  const error = run.first({ ...SAYS, data: { script: 'error' } });
  const begins = run.last({ ...STATE, data: { ...STATE.data, value: 'executing' } });
  return error?.peer === 'A'
    ? prose`A lost its connection to the database, and said that Q had failed,
      ${longApart(begins, error)} after B had begun. The list does not know whose run is on, so it
      took A’s word for B’s.`
    : prose`Nothing had stopped A, and it made the table. So B could not make it again, and said
      that Q had failed, before A could say that it was done.`;
}

function whyCompleted(run: Played): string {
  const cancel = run.first({ kind: 'begin', type: 'cancel' });
  const done = run.first(EXECUTED);
  if (cancel && done && done.index < cancel.index) {
    return `A was done ${longApart(done, cancel)} before B wanted to cancel its run.`;
  }
  if (run.variant === 'numbered') {
    return 'Each run has a number. That of A’s run was old, so the list refused what A said.';
  }
  const finish = run.first({ ...SAYS, peer: 'A', data: { script: 'finish' } });
  const error = run.first({ ...SAYS, peer: 'B', data: { script: 'error' } });
  return error
    ? prose`Nothing had stopped A, and it made the table. A said so ${longApart(finish, error)}
      before B could say that it had failed, and the list took A’s word for B’s.`
    : 'Nothing had stopped A, and its table was there when B looked. So B had nothing left to do.';
}
