/** Question: how many watchers learn of a change? */
import { getField, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../vocabulary.ts';
import { believes, commits } from '../patterns.ts';

const WATCHERS = ['WATCH', 'WATCH_UNIQ', 'WATCH_FULL'];

export const question: Question = {
  stop: { kind: 'begin', node: 'admin' },

  ask: () => ({
    text: prose`Three clients want to be notified when a limit changes. The limit is 10, and the
      admin is about to set it to 20. How many of the three clients will eventually know the new
      value?`,
    choices: [
      { text: 'three', because: 'All of them asked to be notified.' },
      { text: 'two', because: 'One of them misses the change.' },
      { text: 'one', because: 'Only the most thorough one notices.' },
      { text: 'none', because: 'The limit may change in a way that is not announced.' },
    ],
  }),

  tell(run) {
    const misled = WATCHERS.filter((name) => getField(run.last(believes(name)), 'value') !== '20');
    const names = misled.map((name) => `\`${name}\``).join(' and ');
    return {
      right: misled.length,
      happened:
        misled.length === 0
          ? 'All three know that the limit is 20.'
          : `${misled.length === 3 ? 'None of them learned' : `${names} did not learn`} of the 20.`,
      because: (misled.length === 0 ? SUCCESS_REASONS : MISS_REASONS)[run.variant] ?? '',
      decides: run.first(commits()),
      label: LABELS[run.variant] ?? '',
      shows: null,
      measure: measureFirstWatch(run),
    };
  },

  often: (variant) => (variant === 'written' ? null : RATE_QUESTION),
};

const MISS_REASONS: Readonly<Record<string, string>> = {
  'directory-replaced': prose`The admin replaced the directory \`queue\`, which contains the limit,
    and only \`queue\` was announced. \`WATCH_FULL\` checks every version, whichever keys are
    announced.`,
  'made-again': prose`The admin removed the limit and then recreated it. The key was briefly
    missing, which ended every active watch.`,
};

const SUCCESS_REASONS: Readonly<Record<string, string>> = {
  'directory-replaced': 'By chance, the clients that could have missed the change joined after it.',
  'made-again': 'By chance, none of them was watching while the limit was missing.',
  written: 'The admin wrote the key itself, not its directory, so every watcher was notified.',
};

const LABELS: Readonly<Record<string, string>> = {
  'directory-replaced': 'the directory is replaced',
  'made-again': 'the limit is removed',
  written: 'the limit itself is written',
};

const RATE_QUESTION: RateQuestion = {
  ask: 'In how many of 100 runs does a watcher miss the change?',
  counts: [1, 2, 3],
  yes: 'missed a watcher',
  no: 'notified all three',
  by: {
    title: 'Start of the first watch that can miss the change, relative to the change',
    unit: 'ms',
  },
};

/**
 * Returns the start of the first watch that can miss the change, in microseconds after the change.
 */
function measureFirstWatch(run: RunHistory): number {
  const canMiss = run.variant === 'made-again' ? WATCHERS : WATCHERS.slice(0, 2);
  const changed = run.last(commits())?.at ?? 0;
  const starts = canMiss.map((name) => {
    return run.first({ kind: 'deliver', node: 'rank0', peer: name })?.at ?? 0;
  });
  return Math.min(...starts) - changed;
}
