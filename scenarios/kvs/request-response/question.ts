/** How many requests will a clerk have served that is started again? */
import { apart, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { commits } from '../moments.ts';

export const question: Question = {
  stop: { kind: 'crash', node: 'clerk' },

  ask: () => ({
    text: prose`A and B have one request each for the clerk. Now it is about to die, and will soon
      be started again. How many times will it have served a request in the end?`,
    choices: [
      { text: 'twice', because: 'Once for each of them.' },
      { text: 'more often', because: 'It does not know what it did before.' },
      { text: 'less often', because: 'What comes while it is down is lost.' },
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
        because: prose`${client} had been served ${apart(first, crash)} before the clerk died. The
          request was still in the store, and looked new.`,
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
        by: { title: 'When the first request was served, from the death of the clerk', unit: 'ms' },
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
    because: prose`It was down when it was called to look, and such a call is not kept. What it was
      asked for is in the store, but it does not know.`,
    decides: call,
    label: 'the clerk is not listening',
    shows: null,
  };
}

const IN_ONE_PLACE = 'Requests and responses are in one place, so it sees what is left to do.';

const ONCE_EACH: Readonly<Record<string, string>> = {
  scattered: 'It had served none of them before it died. That was luck.',
  'touch-point': IN_ONE_PLACE,
  event: 'It was up whenever it was called to look. That was luck.',
  rpc: IN_ONE_PLACE,
};

/** Each response that the clerk wrote. */
function servedIn(run: Played): readonly TraceEvent[] {
  return ['A.response', 'B.response']
    .flatMap((key) => run.all(commits({ key })))
    .toSorted((one, other) => one.index - other.index);
}

function clientOf(response: TraceEvent): string {
  return saidIn(response, 'key').slice(0, 1);
}
