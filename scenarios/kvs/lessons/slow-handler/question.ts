/** Question: how long does a short request wait? */
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

/** Thresholds in microseconds: a round trip, and one slice of work. */
const ROUND_TRIP = 1_000;
const ONE_SLICE = 12_000;

export const question: Question = {
  stop: { kind: 'begin' },

  ask: ({ parameters }) => ({
    text: prose`The report takes ${String(parameters['work'] ?? 0)} ms. B asks for the count
      twice, at random times before, during or after the report. A round trip takes less than 1
      ms.`,
    choices: [
      {
        text: 'B’s longest wait is at most 1 ms',
        because: 'The count is ready, and the service is free.',
      },
      {
        text: 'B’s longest wait is between 1 and 12 ms',
        because: 'B has to wait for only a little work.',
      },
      {
        text: 'B’s longest wait is more than 12 ms',
        because: 'The service is busy with the report.',
        whyNot: 'B waits for at most one slice of 10 ms, plus the round trip.',
      },
      {
        text: 'B gets a “busy” error instead of a count',
        because: 'A busy service cannot accept a request.',
        whyNot: 'The queue is unbounded, so a request waits for its turn and is never rejected.',
      },
    ],
  }),
  sampled,

  tell(run) {
    const { work, asks, answered } = findKeyEvents(run);
    const wait = getWait({ asks, answered });
    const right = wait <= ROUND_TRIP ? 0 : wait <= ONE_SLICE ? 1 : 2;
    return {
      right,
      happened: `B’s longest wait was ${formatGap(asks, answered)}.`,
      because:
        right === 0
          ? (REASONS[run.variant] ?? '')
          : prose`B asked ${formatGap(work, asks)} after the service had started the report.
            ${
              run.variant === 'slices'
                ? 'The service checks its inbox every 10 ms.'
                : 'The service’s only thread was busy.'
            }`,
      decides: right === 0 ? asks : work,
      label: right === 0 ? 'the service is free' : 'the service is busy',
      shows: answered,
      measure: timeFrom(work, asks),
    };
  },

  often: (variant) =>
    variant === 'inline'
      ? {
          ask: 'In how many of 100 runs does B have to wait?',
          counts: [1, 2],
          yes: 'had to wait',
          no: 'did not wait',
          by: { title: 'B’s request, relative to the start of the report', unit: 'ms' },
        }
      : null,
  next: {
    ask: 'Which single message must be delayed so that B gets an immediate response?',
    answer: 'A’s request for a report. If it arrives 50 ms later, B already has its number.',
    change: {
      do: 'delay',
      by: 50_000,
      from: 'A',
      to: 'rank1',
      type: 'jobs.report',
      n: 0,
      copy: 0,
    },
  },
};

const REASONS: Readonly<Record<string, string>> = {
  inline: 'By chance, the service was not busy with the report either time.',
  slices: 'By chance, the service was not busy with the report either time.',
  asynchronous: 'A worker produces the report, so the service is free for other requests.',
};

/** Finds the start of the report, and the request for which B waited longest. */
function findKeyEvents(run: RunHistory) {
  const work = run.first({ kind: 'deliver', node: 'rank1', peer: 'A', type: 'jobs.report' });
  const requests = run.all({ kind: 'begin', node: 'B' });
  const ends = run.all({ kind: 'end', node: 'B' });
  const waits = requests.map((asks, index) => ({ work, asks, answered: ends[index] ?? asks }));
  const [longest] = waits.toSorted((a, b) => getWait(b) - getWait(a));
  return longest ?? { work, asks: null, answered: null };
}

function getWait({ asks, answered }: Record<'asks' | 'answered', TraceEvent | null>): number {
  return timeFrom(asks, answered) ?? 0;
}
