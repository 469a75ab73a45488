/** How long will a short question have to wait? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

/** In microseconds: there and back, and a slice of the work. */
const AT_ONCE = 1_000;
const ONE_SLICE = 12_000;

export const question: Question = {
  stop: { kind: 'begin' },

  ask: ({ parameters }) => ({
    text: prose`A wants a report, which a service needs ${String(parameters['work'] ?? 0)} ms to
      make. B twice wants a number from it, which is ready. How long will B have to wait at
      most?`,
    choices: [
      { text: 'hardly at all', because: 'The number is ready.' },
      { text: 'about 10 ms', because: 'It may be let in between.' },
      { text: 'much longer', because: 'The service may be busy with the report.' },
    ],
  }),

  tell(run) {
    const wait = run.measured.find(({ name }) => name === 'longest-wait')?.value ?? 0;
    const right = wait <= AT_ONCE ? 0 : wait <= ONE_SLICE ? 1 : 2;
    const { work, asks, answered } = momentsOf(run);
    return {
      right,
      happened: `B waited for ${apart(asks, answered)} at most.`,
      because:
        right === 0
          ? (REASONS[run.variant] ?? '')
          : prose`It asked ${apart(work, asks)} after the service had begun the report.
              ${
                run.variant === 'slices'
                  ? 'The service looks up from it every 10 ms.'
                  : 'The service has one thread, and that was busy.'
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
          no: 'had its numbers at once',
          by: { title: 'When B asked, from the beginning of the work on the report', unit: 'ms' },
        }
      : null,
  next: {
    ask: 'Which one message would have to come later, so that B is answered at once?',
    answer: 'A’s wish for a report. If it comes 50 ms later, B has its number by then.',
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
  inline: 'The service was not busy with the report at either time. That was luck.',
  slices: 'The service was not busy with the report at either time. That was luck.',
  asynchronous: 'A worker makes the report, so the service is free for others.',
};

/** When the work on the report began, and B's question that waited longest. */
function momentsOf(run: Played) {
  const work = run.first({ kind: 'deliver', node: 'rank1', peer: 'A', type: 'jobs.report' });
  const asked = run.all({ kind: 'begin', node: 'B' });
  const ends = run.all({ kind: 'end', node: 'B' });
  const waits = asked.map((asks, place) => ({ work, asks, answered: ends[place] ?? asks }));
  return waits.reduce((one, other) => (waitOf(other) > waitOf(one) ? other : one));
}

function waitOf({ asks, answered }: { readonly asks: TraceEvent; readonly answered: TraceEvent }) {
  return answered.at - asks.at;
}
