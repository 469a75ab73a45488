/** A share of the workers: how many are that, and how often is it reached? */
import type { Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { messagesOf } from '../moments.ts';

const acts = { kind: 'begin', node: 'master', type: 'on_update' } as const;

const RULES: Readonly<Record<string, (workers: number) => string>> = {
  'rounded-down': (workers) => shareOf(60, workers),
  'rounded-up': (workers) => shareOf(60, workers),
  'one-worker': () => shareOf(60, 1),
  all: (workers) => shareOf(100, workers),
  'zero-first': () => 'on alarms from 10 % of its workers, or on answers from all',
  'ten-of-two': () => 'when it has ten answers, and has two workers',
};

function shareOf(percent: number, workers: number): string {
  return workers === 1
    ? `when ${percent} % of its workers have answered, and has only one`
    : `when ${percent} % of its ${workers} workers have answered`;
}

const HOW_OFTEN = ['never acted', 'acted once', 'acted twice'];

export const question: Question = {
  stop: { kind: 'deliver', node: 'master', type: 'update' },

  ask: ({ variant, parameters }) => ({
    text: prose`The master acts ${RULES[variant]?.(parameters['workers'] ?? 0) ?? ''}. Each worker
      answers once: how often will the master act?`,
    choices: [
      { text: 'once', because: 'The condition comes true only once.' },
      { text: 'more than once', because: 'After that it begins to count again.' },
      { text: 'never', because: 'The numbers do not fit.' },
    ],
  }),

  tell(run) {
    const times = run.all(acts);
    const [first = null] = times;
    const right = times.length === 0 ? 2 : times.length === 1 ? 0 : 1;
    return {
      right,
      happened: `The master ${HOW_OFTEN[times.length] ?? `acted ${times.length} times`}.`,
      because: becauseOf(run, messagesOf(first).length, times.length),
      decides: first ?? run.last({ kind: 'deliver', node: 'master', type: 'update' }),
      label: first ? `It acts on ${messagesOf(first).length} of them` : 'the last answer',
      shows: times.length > 1 ? (times[1] ?? null) : null,
    };
  },
};

const WORKERS: Readonly<Record<string, number>> = { 'one-worker': 1, 'ten-of-two': 2 };

/** @param enough how many answers it has acted on first */
function becauseOf({ variant, parameters }: Played, enough: number, times: number): string {
  const workers = WORKERS[variant] ?? parameters['workers'] ?? 0;
  if (variant === 'all') {
    return 'The slowest worker had to answer, too, and then there were no answers left.';
  }
  if (variant === 'zero-first') {
    if (enough > 0) return 'There were no alarms, but all workers have answered.';
    return prose`10 % of so few workers is rounded down to 0 alarms. That part is always met, so the
      table never looks at the other one.`;
  }
  if (variant === 'ten-of-two') {
    return 'There are only two workers, so the table quietly lowers the ten to two.';
  }
  const number = `60 % of ${workers} is ${tenths(workers * 6)}`;
  const way = variant === 'rounded-up' ? 'up' : 'down';
  const rounded = (workers * 6) % 10 === 0 ? '' : `, and the table rounds that ${way} to ${enough}`;
  if (enough === 0) return `${number}${rounded}. With 0 answers the master never acts.`;
  const more = enough === 1 ? '1 more was' : `${enough} more were`;
  return times > 1
    ? `${number}${rounded}. After that, ${more} enough.`
    : `${number}${rounded}. There were not enough answers left for another time.`;
}

function tenths(count: number): string {
  const rest = count % 10;
  return `${(count - rest) / 10}${rest === 0 ? '' : `.${rest}`}`;
}
