/** Question: two entries are written in turn and read in turn. Which pair does the reader get? */
import { ms } from '../../../../sim-core/base/time.ts';
import { getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { drop, prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { arrivals, laterEvent } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const often: RateQuestion = {
  ask: 'In how many of 100 runs does B accept an old half and a new half as a pair?',
  counts: [2],
  yes: 'mixed an old half and a new one',
  no: 'gave B a matching pair',
};

/** Explanations for the variants in which B always gets a matching pair. */
const SAFE: Readonly<Record<string, string>> = {
  'aliases-then-pointer': 'B first reads which pair is the newest, and a pair never changes.',
  'one-entry': 'Both halves are in one entry, so one call changes them and one call reads them.',
  'once-told-so': 'B waits until A notifies it that both are written.',
};

/** Reasons why B read again, by variant. */
const WHY_REREAD: Readonly<Record<string, string>> = {
  'until-they-match': 'The first two values did not match, so B read again.',
  'version-last': 'The version changed while B was reading, so B read again.',
  'version-before-and-after': 'The version showed a write in progress, so B read again.',
};

const WHY_TORN: Readonly<Record<string, string>> = {
  'once-told-so': 'A notified B that a pair was complete, and was already writing the next.',
  'version-last': prose`The version was the same before and after. But A writes it last and had not
    written it yet.`,
};

const WHY_NOT_TORN: Readonly<Record<string, string>> = {
  'until-they-match': 'B discards two values that do not match, and reads again.',
  'version-before-and-after':
    'If A writes during B’s reads, the version is odd or changes, and B reads again.',
  'one-entry': 'One atomic call writes both values, and one reads both.',
};

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: ({ variant }) => ({
    text: prose`The car and the motorbike must always be the same model. Both are a *tourer*, and
      A changes both to *roadster* at about the time when B reads them.`,
    choices: [
      { text: 'B accepts two roadsters', because: 'A has changed both by then.' },
      { text: 'B accepts two tourers', because: 'B reads before A writes.' },
      {
        text: 'B accepts a tourer and a roadster',
        because: 'B reads in the middle of the change.',
        whyNot: WHY_NOT_TORN[variant] ?? 'B reads only a pair that A has finished writing.',
        violates: 'torn-pair-accepted',
      },
      {
        text: 'The server refuses B’s read, because the pair is half written',
        because: 'A store does not expose unfinished changes.',
        whyNot: 'The server takes no locks, and does not know that A’s calls belong together.',
      },
    ],
  }),
  order: [1, 2, 3, 0],
  sampled,

  tell(run) {
    const belief = run.first({ kind: 'fact', node: 'B', type: 'believes' });
    const [car = '', motorbike = ''] = getHalves(belief);
    const isTorn = car !== motorbike;
    const right = isTorn ? 2 : car === 'tourer' ? 1 : 0;
    const mismatch = run.first({ kind: 'fact', node: 'B', type: 'noticed' });
    const [first, second] = arrivals(run, 'A', 'update');
    const isAround = run.variant === 'naive' && isTorn && car === 'tourer';
    const change = SAFE[run.variant] ? null : isAround ? second : first;
    const [inner, outer] = isAround ? ['A', 'B'] : ['B', 'A'];
    const between = prose`Both of ${inner}’s calls arrived between ${outer}’s two calls. A never
      wrote these two values together.`;
    const inTurn = `B read each entry ${right === 0 ? 'after' : 'before'} A changed it.`;
    return {
      right,
      happened: isTorn
        ? `B accepted a *${car}* and a *${motorbike}* as a pair.`
        : `B read two ${car}s, which match.`,
      because: isTorn
        ? (WHY_TORN[run.variant] ?? between)
        : (SAFE[run.variant] ?? (mismatch ? (WHY_REREAD[run.variant] ?? '') : inTurn)),
      decides: mismatch ?? change ?? belief,
      label: mismatch
        ? 'B reads again'
        : change
          ? `A writes ${getField(change, 'alias')}`
          : 'B has its pair',
      shows: laterEvent(belief, change ?? null),
      measure: run.variant === 'naive' ? computeMargin(run) : null,
    };
  },

  often: (variant) =>
    variant === 'naive'
      ? {
          ...often,
          by: { title: 'Margin by which one client’s calls lie between the other’s', unit: 'ms' },
        }
      : often,
  next: {
    ask: 'Which single message could you delay so that B reads a matching pair?',
    answer: 'A’s first `update`, by 3 ms. B then reads two tourers.',
    change: { ...drop('A', 'server', 'update'), do: 'delay', by: ms(3) },
  },
};

function getHalves(belief: TraceEvent | null): readonly string[] {
  const { value = [] } = (belief?.data ?? {}) as { readonly value?: readonly string[] };
  return value;
}

/**
 * Returns the margin by which both calls of one client arrived between the other client's two
 * calls. It is negative if they did not.
 *
 *     A ──●───────────●──
 *     B ────●──●─────────    the smaller of the two gaps
 */
function computeMargin(run: RunHistory): number | null {
  const [a1, a2] = arrivals(run, 'A', 'update');
  const [b1, b2] = arrivals(run, 'B', 'get');
  if (!a1 || !a2 || !b1 || !b2) return null;
  return Math.max(Math.min(b1.at - a1.at, a2.at - b2.at), Math.min(a1.at - b1.at, b2.at - a2.at));
}
