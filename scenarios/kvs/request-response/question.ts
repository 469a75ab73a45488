/** Question: how many requests does a clerk serve if it restarts? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { commits } from '../moments.ts';

export const question: Question = {
  stop: { kind: 'crash', node: 'clerk' },

  ask: () => ({
    text: prose`A and B each have one request for the clerk. The clerk is about to crash and will
      soon restart. How many times in total will it serve a request?`,
    choices: [
      { text: 'twice', because: 'Once for each of them.' },
      { text: 'more than twice', because: 'It does not remember what it has done.' },
      { text: 'less than twice', because: 'Requests that arrive while it is down are lost.' },
    ],
  }),

  tell(run) {
    const served = servedIn(run);
    const crash = run.first({ kind: 'crash', node: 'clerk' });
    const again = served.find((one, place) => {
      return served.slice(0, place).some((other) => clientOf(other) === clientOf(one));
    });
    const first = served.find((one) => again && clientOf(one) === clientOf(again));
    const common = { shows: served.at(-1) ?? null, measure: timeFrom(crash, served[0] ?? null) };
    if (again && first) {
      const client = clientOf(again);
      return {
        ...common,
        right: 1,
        happened: `It served ${client}’s request twice.`,
        because: prose`${client} was served ${apart(first, crash)} before the clerk crashed. The
          request was still in the store and looked new.`,
        decides: again,
        label: `${client} is served again`,
        shows: again,
      };
    }
    if (served.length < 2) return forgotten(run, served);
    return {
      ...common,
      right: 0,
      happened: 'It served each request once.',
      because: ONCE_EACH[run.variant] ?? '',
      decides: run.first({ kind: 'restart', node: 'clerk' }),
      shows: null,
    };
  },

  often: (variant) => {
    if (variant === 'scattered') {
      return {
        ask: 'In how many of 100 runs does the clerk serve a request again?',
        counts: [1],
        yes: 'served one again',
        no: 'served each once',
        by: { title: 'First response, relative to the clerk’s crash', unit: 'ms' },
      };
    }
    return variant === 'event'
      ? {
          ask: 'In how many of 100 runs is a request never served?',
          counts: [2],
          yes: 'left one unserved',
          no: 'served each once',
        }
      : null;
  },
};

function forgotten(run: Played, served: readonly TraceEvent[]) {
  const names = ['A', 'B'].filter((name) => !served.some((one) => clientOf(one) === name));
  const call = run.first({
    kind: 'deliver',
    node: 'rank0',
    type: 'event.publish',
    after: { kind: 'crash', node: 'clerk' },
  });
  return {
    right: 2,
    happened:
      names.length === 1 ? `It never served ${names[0] ?? ''}.` : 'It served neither of them.',
    because: prose`It was down when the trigger event was published, and events are not stored. The
      request is in the store, but the clerk does not know.`,
    decides: call,
    label: 'the clerk is not listening',
    shows: null,
  };
}

const IN_ONE_PLACE = 'Requests and responses are in one log, so it sees what is left to do.';

const ONCE_EACH: Readonly<Record<string, string>> = {
  scattered: 'By chance, it had served neither of them before it crashed.',
  'touch-point': IN_ONE_PLACE,
  event: 'By chance, it was up whenever a trigger arrived.',
  rpc: IN_ONE_PLACE,
};

/** Returns the responses that the clerk wrote, in order. */
function servedIn(run: Played): readonly TraceEvent[] {
  return ['A.response', 'B.response']
    .flatMap((key) => run.all(commits({ key })))
    .toSorted((one, other) => one.index - other.index);
}

function clientOf(response: TraceEvent): string {
  return saidIn(response, 'key').slice(0, 1);
}
