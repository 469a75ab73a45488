/** Question: how many requests does a service (the clerk) serve if it restarts? */
import {
  formatGap,
  getField,
  timeFrom,
  pickEarlier,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { commits } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  // Before any request is stored, so that the clerk can still crash without having served one.
  stop: (run) => {
    const crash = run.first({ kind: 'crash', node: 'clerk' });
    return crash && pickEarlier(run.first({ kind: 'deliver', type: 'kvs.relaycommit' }), crash);
  },

  ask: () => ({
    text: prose`A and B each write one request. The clerk crashes once, loses its memory and
      restarts. From run to run, each request may arrive before, during or after the outage.`,
    choices: [
      {
        text: 'Each request is served exactly once',
        because: 'There is one request from each client.',
      },
      {
        text: 'A request is served twice',
        because: 'The clerk does not remember what it has done.',
        whyNot: 'The clerk reads the log first, and skips every request that has a response there.',
        violates: 'served-twice',
      },
      {
        text: 'A request is never served',
        because: 'Requests that arrive while the clerk is down are lost.',
        whyNot: prose`Requests stay in the store, and the restarted clerk serves every one that it
          finds.`,
        violates: 'request-forgotten',
      },
    ],
  }),
  order: [0, 2, 1],
  sampled,

  tell(run) {
    const served = findResponses(run);
    const crash = run.first({ kind: 'crash', node: 'clerk' });
    const again = served.find((response, index) => {
      return served.slice(0, index).some((other) => getClient(other) === getClient(response));
    });
    const first = served.find((response) => again && getClient(response) === getClient(again));
    const common = { shows: served.at(-1) ?? null, measure: timeFrom(crash, served[0] ?? null) };
    if (again && first) {
      const client = getClient(again);
      return {
        ...common,
        right: 1,
        happened: `The clerk served ${client}’s request twice.`,
        because: prose`${client} was served ${formatGap(first, crash)} before the clerk crashed. The
          request was still in the store and looked new.`,
        decides: again,
        label: `${client} is served again`,
        shows: again,
      };
    }
    if (served.length < 2) return { ...common, ...explainForgotten(run, served) };
    return {
      ...common,
      right: 0,
      happened: 'The clerk served each request once.',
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

function explainForgotten(run: RunHistory, served: readonly TraceEvent[]) {
  const names = ['A', 'B'].filter(
    (name) => !served.some((response) => getClient(response) === name),
  );
  const call = run.first({
    kind: 'deliver',
    node: 'rank0',
    type: 'event.publish',
    after: { kind: 'crash', node: 'clerk' },
  });
  return {
    right: 2,
    happened:
      names.length === 1
        ? `The clerk never served ${names[0] ?? ''}.`
        : 'The clerk served neither client.',
    because: prose`The clerk was down when the trigger event was published, and events are not
      stored. The request is in the store, but the clerk does not know.`,
    decides: call,
    label: 'the clerk is not listening',
    shows: null,
  };
}

const SINGLE_LOG = 'Requests and responses are in one log, so the clerk sees what is left to do.';

const ONCE_EACH: Readonly<Record<string, string>> = {
  scattered: 'By chance, the clerk had served neither client before it crashed.',
  'touch-point': SINGLE_LOG,
  event: 'By chance, the clerk was up whenever a trigger arrived.',
  rpc: SINGLE_LOG,
};

/** Returns the responses that the clerk wrote, in order. */
function findResponses(run: RunHistory): readonly TraceEvent[] {
  return ['A.response', 'B.response']
    .flatMap((key) => run.all(commits({ key })))
    .toSorted((response, other) => response.index - other.index);
}

function getClient(response: TraceEvent): string {
  return getField(response, 'key').slice(0, 1);
}
