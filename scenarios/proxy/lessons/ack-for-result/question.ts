/** Question: the state of the task when the master's call returns. */
import { formatGap } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

export const question: Question = {
  stop: { kind: 'deliver', node: 'worker_1', type: 'task' },

  ask: () => ({
    text: prose`The task is on its way to worker_1. What state will it be in when the master stops
      waiting?`,
    choices: [
      { text: 'already finished', because: 'The reply is the result.' },
      { text: 'still in progress', because: 'The reply only says “received”.' },
      { text: 'not yet started', because: 'worker_1 has other things to do first.' },
    ],
  }),
  order: [2, 1, 0],

  tell(run) {
    const begins = run.first({ kind: 'begin', node: 'worker_1', type: 'work' });
    const done = run.first({ kind: 'end', node: 'worker_1', type: 'work' });
    const returns = run.events.findLast(({ kind, node, type, why }) => {
      const isCall = type === 'send' || type === 'receive_by_id';
      return kind === 'end' && node === 'master' && isCall && why === 'ok';
    });
    const at = returns?.index ?? 0;
    const right = at > (done?.index ?? Infinity) ? 0 : at > (begins?.index ?? Infinity) ? 1 : 2;
    return {
      right,
      decides: returns ?? null,
      shows: right === 0 ? (returns ?? null) : done,
      label: right === 0 ? 'This reply is the result' : 'This reply is only an acknowledgement',
      happened: right === 0 ? 'The task was finished.' : 'The task was still in progress.',
      because:
        right === 0
          ? prose`worker_1 sent an acknowledgement first. This program checked the stage of that
            reply and waited for the next one.`
          : prose`\`send\` waits for one reply, and the first is an acknowledgement. The work
            finished ${formatGap(returns ?? null, done)}
            later${run.variant === 'v0.3' ? ', and then the worker’s process exited' : ''}.`,
    };
  },
};
