/** Question: how many watchers learn of a change? */
import {
  getField,
  pickEarlier,
  timeFrom,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import { prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { believes, commits } from '../patterns.ts';
import sampled from './outcomes.json' with { type: 'json' };

const WATCHERS = ['WATCH', 'WATCH_UNIQ', 'WATCH_FULL'];

export const question: Question = {
  // Before any watch has started, so that each can still start before or after the change.
  stop: (run) =>
    pickEarlier(
      run.first({ kind: 'begin', node: 'admin' }),
      run.first({ kind: 'deliver', node: 'rank0' }),
    ),

  ask: ({ variant }) => ({
    text: prose`The limit changes from *10* to *20*. From run to run, each client may start its
      watch before or after the change. A watch begins by returning the current value.`,
    choices: [
      {
        text: 'All three clients end up knowing *20*',
        because: 'Each of them is notified, or starts late enough.',
      },
      {
        text: 'Exactly two clients end up knowing *20*',
        because: 'One of them misses the change.',
      },
      {
        text: 'Exactly one client ends up knowing *20*',
        because: 'Only the most thorough one notices.',
      },
      {
        text: 'No client ends up knowing *20*',
        because: 'The change is not announced to anyone.',
        whyNot: 'WATCH_FULL compares the value in every version, so it always finds the change.',
        ...(variant === 'made-again' ? {} : { violates: 'unheard-by-watch-full' }),
      },
    ],
  }),
  order: [3, 2, 1, 0],
  sampled,

  tell(run) {
    const misled = WATCHERS.filter((name) => getField(run.last(believes(name)), 'value') !== '20');
    const names = misled.map((name) => `\`${name}\``).join(' and ');
    return {
      right: misled.length,
      happened:
        misled.length === 0
          ? 'All three clients know that the limit is *20*.'
          : `${misled.length === 3 ? 'Every client' : names} missed the new limit.`,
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
function measureFirstWatch(run: RunHistory): number | null {
  const canMiss = run.variant === 'made-again' ? WATCHERS : WATCHERS.slice(0, 2);
  const starts = canMiss.map((peer) => run.first({ kind: 'deliver', node: 'rank0', peer }));
  return timeFrom(run.last(commits()), starts.reduce(pickEarlier));
}
