/** Question: does a client get a reply if the server restarts around the time of the request? */
import { pickEarlier, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Answer, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const CRASH = { kind: 'crash', node: 'A' } as const;
const REQUEST = { kind: 'deliver', node: 'A', type: 'run_query' } as const;

export const question: Question = {
  stop: (run) => pickEarlier(run.first(REQUEST), run.first(CRASH)),

  ask(run) {
    const isEarly = run.variant === 'before-taking-it';
    const when = isEarly ? 'just before the first' : 'during one of them or between two';
    return {
      text: prose`C fetches a cached result with several requests in a row. A crashes ${when}, and
        restarts a second later.`,
      choices: [
        {
          text: 'C gets the result, and no request is resent',
          because: 'The next request is queued until A is back.',
        },
        {
          text: 'C gets the result after a request is resent',
          because: 'The missing reply is noticed.',
          whyNot: 'Without a timeout, nothing notices that a reply is missing.',
        },
        {
          text: 'C waits forever for a reply',
          because: 'The request is lost with A’s memory.',
          whyNot: 'A request that gets no reply is sent again, and A is back by then.',
          violates: 'waits-for-ever',
        },
        {
          text: 'C gets a connection error',
          because: 'A’s crash breaks the connection.',
          whyNot: 'FlowAPI is not told of the crash. Its socket reconnects silently.',
        },
      ],
    };
  },
  order: [1, 0, 2, 3],
  sampled,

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
      happened: 'C got its result once A had restarted, without a retry.',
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
