/** How many watchers will know of a change? */
import { saidIn, type Played } from '../../../sim-core/run/played.ts';
import { prose, type HowOften, type Question } from '../../vocabulary.ts';
import { believes, commits } from '../moments.ts';

const WATCHERS = ['WATCH', 'WATCH_UNIQ', 'WATCH_FULL'];

export const question: Question = {
  stop: { kind: 'begin', node: 'admin' },

  ask: () => ({
    text: prose`Three clients want to be told when the limit changes. It is 10, and the admin is
      about to make it 20. How many of the three will know in the end?`,
    choices: [
      { text: 'three', because: 'All of them asked to be told.' },
      { text: 'two', because: 'One of them misses the change.' },
      { text: 'one', because: 'Only the most thorough one notices.' },
      { text: 'none', because: 'It may change in a way that is not announced.' },
    ],
  }),

  tell(run) {
    const misled = WATCHERS.filter((name) => saidIn(run.last(believes(name)), 'value') !== '20');
    const names = misled.map((name) => `\`${name}\``).join(' and ');
    return {
      right: misled.length,
      happened:
        misled.length === 0
          ? 'All three know that it is 20.'
          : `${misled.length === 3 ? 'None of them knows' : `${names} did not hear`} of the 20.`,
      because: (misled.length === 0 ? ALL_KNOW : UNHEARD)[run.variant] ?? '',
      decides: run.first(commits()),
      label: LABELS[run.variant] ?? '',
      shows: null,
      measure: firstOf(run),
    };
  },

  often: (variant) => (variant === 'written' ? null : OFTEN),
};

const UNHEARD: Readonly<Record<string, string>> = {
  'directory-replaced': prose`The admin replaced the directory \`queue\`, with the limit in it,
    and only \`queue\` was announced. \`WATCH_FULL\` looks at every version, whatever is
    announced.`,
  'made-again': prose`The admin removed the limit, and then made it again. For a moment there was
    none, and that ended each watch that had begun.`,
};

const ALL_KNOW: Readonly<Record<string, string>> = {
  'directory-replaced': 'Those that could have missed the change came after it. That was luck.',
  'made-again': 'None of them was there when the limit was removed for a moment. That was luck.',
  written: 'The admin wrote the limit itself, and nothing around it. So each watcher was told.',
};

const LABELS: Readonly<Record<string, string>> = {
  'directory-replaced': 'its directory is replaced',
  'made-again': 'there is no limit',
  written: 'the limit itself is written',
};

const OFTEN: HowOften = {
  ask: 'In how many of 100 runs does one of them not know in the end?',
  counts: [1, 2, 3],
  yes: 'left one in the dark',
  no: 'told all three',
  by: { title: 'When the first that can miss it began to watch, from the change', unit: 'ms' },
};

/** When the first of those began that can miss the change: in microseconds, from the change. */
function firstOf(run: Played): number {
  const canMiss = run.variant === 'made-again' ? WATCHERS : WATCHERS.slice(0, 2);
  const changed = run.last(commits())?.at ?? 0;
  const begun = canMiss.map((name) => {
    return run.first({ kind: 'deliver', node: 'rank0', peer: name })?.at ?? 0;
  });
  return Math.min(...begun) - changed;
}
