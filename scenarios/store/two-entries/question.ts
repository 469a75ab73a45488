/** Two entries change one after the other, and are read one after the other. */
import { ms } from '../../../sim-core/base/time.ts';
import { saidIn, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { drop, prose, type HowOften, type Question } from '../../vocabulary.ts';
import { arrivals, laterOf } from '../arrivals.ts';

const often: HowOften = {
  ask: 'In how many of 100 runs does B take an old half and a new one for a pair?',
  counts: [2],
  yes: 'mixed an old half and a new one',
  no: 'had two that match',
};

/** Why B gets two that match, whenever it reads. */
const SAFE: Readonly<Record<string, string>> = {
  'aliases-then-pointer': 'B first reads which pair is the newest, and no pair is ever changed.',
  'one-entry': 'Both are in one entry: one call changes them, and one call reads them.',
  'once-told-so': 'B waits until A tells it that both are done.',
};

/** What made B read again. */
const AGAIN: Readonly<Record<string, string>> = {
  'until-they-match': 'The first two did not match. So B read again.',
  'version-last': 'The version had changed while B was reading. So it read again.',
  'version-before-and-after': 'The version showed that A was at work. So B read again.',
};

const TORN: Readonly<Record<string, string>> = {
  'once-told-so': 'A had told B that a pair was complete, and was already writing the next one.',
  'version-last': prose`The version was the same before and after. But A writes it last, and had not
    written it yet.`,
};

export const question: Question = {
  stop: { kind: 'deliver', node: 'server' },

  ask: () => ({
    text: prose`A car and a motorbike must match. A turns both from *tourer* to *roadster*, and B
      reads both. What will B take for a pair?`,
    choices: [
      { text: 'the new pair', because: 'A has changed both by then.' },
      { text: 'the old pair', because: 'B looks before A has begun.' },
      { text: 'an old half and a new one', because: 'B may look in between.' },
    ],
  }),

  tell(run) {
    const belief = run.first({ kind: 'fact', node: 'B', type: 'believes' });
    const [car = '', motorbike = ''] = halvesIn(belief);
    const isTorn = car !== motorbike;
    const right = isTorn ? 2 : car === 'tourer' ? 1 : 0;
    const doubt = run.first({ kind: 'fact', node: 'B', type: 'noticed' });
    const [first, second] = arrivals(run, 'A', 'update');
    const isAround = run.variant === 'naive' && isTorn && car === 'tourer';
    const change = SAFE[run.variant] ? null : isAround ? second : first;
    const [inner, outer] = isAround ? ['A', 'B'] : ['B', 'A'];
    const between = prose`Both calls of ${inner} came between the two of ${outer}. A never wrote
      these two together.`;
    const inTurn = `It read each of them ${right === 0 ? 'after' : 'before'} A had changed it.`;
    return {
      right,
      happened: isTorn
        ? `B took a *${car}* and a *${motorbike}* for a pair.`
        : `B found two ${car}s, and they match.`,
      because: isTorn
        ? (TORN[run.variant] ?? between)
        : (SAFE[run.variant] ?? (doubt ? (AGAIN[run.variant] ?? '') : inTurn)),
      decides: doubt ?? change ?? belief,
      label: doubt
        ? 'B reads again'
        : change
          ? `A writes ${saidIn(change, 'alias')}`
          : 'B has its pair',
      shows: laterOf(belief, change ?? null),
      measure: run.variant === 'naive' ? roomIn(run) : null,
    };
  },

  often: (variant) =>
    variant === 'naive'
      ? {
          ...often,
          by: { title: 'How far two calls of one lie within the two of the other', unit: 'ms' },
        }
      : often,
  next: {
    ask: 'Which one message, moved, would give B two that match?',
    answer: 'A’s first `update`, 3 ms later. Then B reads two tourers.',
    change: { ...drop('A', 'server', 'update'), do: 'delay', by: ms(3) },
  },
};

function halvesIn(belief: TraceEvent | null): readonly string[] {
  const { value = [] } = (belief?.data ?? {}) as { readonly value?: readonly string[] };
  return value;
}

/**
 * By how much both calls of one client came between those of the other; below 0 if they did not.
 *
 *     A ──●───────────●──
 *     B ────●──●─────────    the smaller of the two gaps
 */
function roomIn(run: Played): number | null {
  const [a1, a2] = arrivals(run, 'A', 'update');
  const [b1, b2] = arrivals(run, 'B', 'get');
  if (!a1 || !a2 || !b1 || !b2) return null;
  return Math.max(Math.min(b1.at - a1.at, a2.at - b2.at), Math.min(a1.at - b1.at, b2.at - a2.at));
}
