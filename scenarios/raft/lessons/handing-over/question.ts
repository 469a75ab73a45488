/** Question: the leader is about to restart. How does that affect its client? */
import {
  formatGap,
  pickEarlier,
  findViolation,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

export const question: Question = {
  stop: findUpdateStart,

  ask: ({ parameters }) => ({
    text: prose`Leader S1 has to restart for a software upgrade, which takes
      ${String(parameters['down'])} ms. For how long is no command executed?`,
    choices: [
      { text: 'For only a few message delays', because: 'Another server takes over.' },
      { text: 'Until a follower times out', because: 'Only then is there an election.' },
      { text: 'Until S1 has restarted', because: 'S1 is the leader.' },
    ],
  }),

  tell(run) {
    const stops = run.first({ kind: 'crash', node: 'S1' });
    const leads = run.first({
      kind: 'fact',
      type: 'leads',
      after: { kind: 'fact', type: 'leads' },
    });
    const next = leads?.node ?? '';
    const isLong = findViolation(run, 'no-leader-for-long') !== null;
    const timeoutNow = run.first({ kind: 'send', type: 'TimeoutNow' });
    const timedOut = run.first({ kind: 'fact', type: 'stands', after: { kind: 'crash' } });
    return {
      right: !isLong ? 0 : next === 'S1' ? 2 : 1,
      happened: isLong
        ? `There is no leader for ${formatGap(stops, leads)}, until ${next} is elected.`
        : `${next} takes over almost at once.`,
      because: isLong
        ? prose`The others were not notified that S1 was down. They waited for an election timeout,
          as they would for a leader that is merely slow.`
        : prose`S1 asked ${next} to start an election. So ${next} did not wait for a timeout and was
          leader ${formatGap(timeoutNow, leads)} later.`,
      decides: timeoutNow ?? timedOut,
      label: timeoutNow
        ? `S1 asks ${next} to take over`
        : `timeout, after ${formatGap(stops, timedOut)}`,
      shows: leads,
    };
  },
};

/** Returns the start of the update: the operator either requests a transfer or stops S1. */
function findUpdateStart(run: RunHistory) {
  return pickEarlier(run.first({ kind: 'crash' }), run.first({ kind: 'begin', node: 'Operator' }));
}
