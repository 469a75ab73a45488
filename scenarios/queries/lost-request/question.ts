/** Question: does a client get a reply if the server restarts around the time of the request? */
import { pickEarlier, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../vocabulary.ts';

const CRASH = { kind: 'crash', node: 'A' } as const;
const REQUEST = { kind: 'begin', node: 'C', type: 'run' } as const;

export const question: Question = {
  stop: (run) => pickEarlier(run.first(REQUEST), run.first(CRASH)),

  ask: () => ({
    text: prose`FlowAPI forwards client C’s request to server A, which restarts at about the same
      time. Will C get a reply?`,
    choices: [
      { text: 'Yes, once A has restarted', because: 'The request is queued for A.' },
      { text: 'Yes, after a retry', because: 'The missing reply may be noticed.' },
      { text: 'No, never', because: 'The request may be lost with A’s memory.' },
    ],
  }),

  tell(run) {
    const end = run.first({ kind: 'end', node: 'C', type: 'get', why: 'ok' });
    const retry = run.first({ kind: 'timerFired', type: 'patience' });
    if (!end) return explainNoReply(run);
    if (retry) {
      return {
        right: 1,
        happened: 'C got its reply, because the request was resent.',
        because: prose`${retry.node === 'Broker' ? 'The broker' : retry.node} still had the request,
          and resent it after two seconds without a reply.`,
        decides: retry,
        label: `${retry.node} retries`,
        shows: end,
      };
    }
    return {
      right: 0,
      happened: 'C got its reply after A restarted.',
      because: prose`A had no request in memory when it crashed. The next request was queued in
        FlowAPI and sent when A restarted.`,
      decides: run.first(CRASH),
      label: 'A has no request in memory',
      shows: end,
    };
  },

  often: {
    ask: 'In how many of 100 runs does C never get a reply?',
    counts: [2],
    yes: 'left C without a reply',
    no: 'gave C a reply',
  },
};

function explainNoReply(run: RunHistory): Answer {
  return {
    right: 2,
    happened: 'C will never get a reply.',
    because: prose`A had received the request but not yet replied. The restart lost the request, and
      FlowAPI waits forever.`,
    decides: run.first(CRASH),
    label: 'C’s request is lost',
    shows: null,
  };
}
