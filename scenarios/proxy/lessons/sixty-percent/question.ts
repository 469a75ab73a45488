/** Question: how many times the master acts if its condition is a percentage of the workers. */
import { count } from '../../../../sim-core/base/text/format.ts';
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { getMessages } from '../trace-helpers.ts';

const acts = { kind: 'begin', node: 'master', type: 'on_update' } as const;

const ACTION_COUNTS = ['never acted', 'acted once', 'acted twice'];

export const question: Question = {
  stop: { kind: 'deliver', node: 'master', type: 'update' },

  ask: (run) => ({
    text: prose`The master has ${count(countWorkers(run), 'worker')}. Each replies once, and no
      message is lost. How many times will the master act?`,
    choices: [
      { text: 'Exactly once', because: 'A quorum is reached only once.' },
      { text: 'More than once', because: 'It starts counting again afterwards.' },
      { text: 'Not at all', because: 'The numbers do not add up.' },
    ],
  }),
  order: [1, 0, 2],

  tell(run) {
    const times = run.all(acts);
    const [first = null] = times;
    const right = times.length === 0 ? 2 : times.length === 1 ? 0 : 1;
    return {
      right,
      happened: `The master ${ACTION_COUNTS[times.length] ?? `acted ${times.length} times`}.`,
      because: explainOutcome(run, getMessages(first).length, times.length),
      decides: first ?? run.last({ kind: 'deliver', node: 'master', type: 'update' }),
      label: first ? `It acts on ${getMessages(first).length} of them` : 'the last reply',
      shows: times.length > 1 ? (times[1] ?? null) : null,
    };
  },
};

const WORKERS: Readonly<Record<string, number>> = { 'one-worker': 1, 'ten-of-two': 2 };

function countWorkers({ variant, parameters }: RunHistory): number {
  return WORKERS[variant] ?? parameters['workers'] ?? 0;
}

/** @param batchSize the number of replies in the first batch */
function explainOutcome(run: RunHistory, batchSize: number, times: number): string {
  const { variant } = run;
  const workers = countWorkers(run);
  if (variant === 'all') {
    return 'The master needed the slowest worker’s reply too, and then no replies were left.';
  }
  if (variant === 'zero-first') {
    if (batchSize > 0) return 'There were no alarms, but all workers replied.';
    return prose`10% of so few workers rounds down to 0 alarms. That part is always met, so the
      master never checks the other one.`;
  }
  if (variant === 'ten-of-two') {
    return 'There are only two workers, so the library silently lowers ten to two.';
  }
  const number = `60% of ${workers} is ${formatTenths(workers * 6)}`;
  const direction = variant === 'rounded-up' ? 'up' : 'down';
  const rounded = (workers * 6) % 10 === 0 ? '' : `, which is rounded ${direction} to ${batchSize}`;
  if (batchSize === 0) return `${number}${rounded}. The master never acts on 0 replies.`;
  const more = batchSize === 1 ? '1 more was' : `${batchSize} more were`;
  return times > 1
    ? `${number}${rounded}. After that, ${more} enough.`
    : `${number}${rounded}. Too few replies were left for a second batch.`;
}

function formatTenths(count: number): string {
  const rest = count % 10;
  return `${(count - rest) / 10}${rest === 0 ? '' : `.${rest}`}`;
}
