/** Question: one call changes many entries. Is the change atomic? */
import { ms } from '../../../sim-core/base/time.ts';
import { formatGap } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { drop, prose, type Question } from '../../vocabulary.ts';
import { laterEvent } from '../arrivals.ts';

const PROMPTS: Readonly<Record<string, string>> = {
  'remove-all': prose`A removes all entries with one call, \`remove_all\`. Will B ever find one
    entry gone and then another still there?`,
  batch: prose`A paints the fleet blue with one call, a batch. Will B ever see a blue vehicle and
    then one that is still red?`,
  'one-entry': prose`The fleet is one entry, and A paints it blue with one call. Will B ever see a
    fleet that is only half blue?`,
};

export const question: Question = {
  // Stops at the crash if that comes before A's call, so that the crash is not shown yet.
  stop: (run) => {
    const isFirst = ({ kind, node }: TraceEvent) => {
      return kind === 'crash' || (kind === 'begin' && node === 'A');
    };
    return run.events.find(isFirst) ?? null;
  },

  ask: ({ variant }) => ({
    text: PROMPTS[variant] ?? '',
    choices: [
      { text: 'no', because: 'One call is one change.' },
      { text: 'yes, for a moment', because: 'The change takes time to complete.' },
      { text: 'yes, permanently', because: 'The call may not reach every node.' },
    ],
  }),

  tell(run) {
    const violations = run.verdicts.filter(({ outcome }) => outcome === 'violated');
    const isEntryLeft = violations.some(({ claim }) => claim === 'ok-and-not-done');
    const isHalf = violations.some(({ claim }) => claim === 'half-done');
    const changed = run.last({ kind: 'fact', type: 'committed', data: { key: 'bike' } });
    const old = run.first({ kind: 'end', node: 'B', data: { value: 'red' }, after: BLUE_CAR });
    if (isEntryLeft) {
      return {
        right: 2,
        happened: 'Yes, permanently. The `bike` is still there.',
        because: prose`N3 was down when the call went round the ring, and restarted with its
          \`bike\`. A got ok anyway.`,
        decides: run.first({ kind: 'crash' }),
        label: 'N3 is down',
        shows: run.last({ kind: 'end', node: 'B', data: { value: 'red' } }),
      };
    }
    if (isHalf) {
      return {
        right: 1,
        happened: 'Yes, for a moment: a blue `car` and a red `bike`.',
        because: prose`A batch executes one operation at a time. This batch reached the \`bike\`
          ${formatGap(old, changed)} after B’s read.`,
        decides: run.first({ kind: 'fact', type: 'committed' }),
        label: 'only the car is blue',
        shows: old,
      };
    }
    const done = run.first({ kind: 'end', node: 'A' });
    return {
      right: 0,
      happened: 'No, B never saw a partial change.',
      because: WHY_NOT[run.variant] ?? '',
      decides: done,
      label: 'the call is complete',
      shows: laterEvent(run.last({ kind: 'end', node: 'B' }), done),
    };
  },

  often: (variant) =>
    variant === 'one-entry'
      ? null
      : {
          ask: 'In how many of 100 runs does B see a partial change?',
          counts: [1, 2],
          yes: 'showed a partial change',
          no: 'showed no partial change',
        },
  next: {
    ask: 'Which single message could you delay so that the `bike` is removed too?',
    answer: 'A’s `remove_all`, by 20 ms. It then reaches N3 after the restart.',
    change: { ...drop('A', 'N1', 'remove_all'), do: 'delay', by: ms(20) },
  },
};

const BLUE_CAR = { kind: 'end', node: 'B', data: { value: 'blue' } } as const;

const WHY_NOT: Readonly<Record<string, string>> = {
  'remove-all': 'In this run N3 was up when the call went round the ring.',
  batch: 'In this run B did not read between the first change and the last.',
  'one-entry': 'A single entry is on one node and changes in one step.',
};
