/** Question: one call changes many entries. Is the change atomic? */
import { ms } from '../../../../sim-core/base/time.ts';
import { formatGap } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { drop, prose, type Question } from '../../../shared/vocabulary.ts';
import { laterEvent } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const PROMPTS: Readonly<Record<string, string>> = {
  'remove-all': prose`A deletes every entry at about the time when N3 goes down briefly. B reads
    \`car\` on N1 and \`bike\` on N3 in turn. It sees a partial change if it finds \`car\` gone
    and then \`bike\` still there.`,
  batch: prose`A paints four red vehicles blue, from \`car\` to \`bike\`. B reads those two in
    turn. It sees a partial change if it finds \`car\` blue and then \`bike\` still red.`,
  'one-entry': 'A paints the red fleet blue, and B reads it four times.',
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
      { text: 'B never sees a partial change', because: 'One call is one change.' },
      {
        text: 'B sees a partial change, which the call then completes',
        because: 'The change takes time to reach every node.',
      },
      {
        text: 'B sees a partial change, which is never completed',
        because: 'The call does not reach every node.',
        whyNot: 'No node fails, so the batch always reaches its last entry.',
        violates: 'ok-and-not-done',
      },
      {
        text: 'B sees a partial change, which is then rolled back',
        because: 'A call that cannot finish is undone.',
        whyNot: 'The store has no transactions, so nothing undoes a change that a node has made.',
      },
    ],
  }),
  // `remove_all` is so quick that B hardly ever reads while it is under way.
  order: (variant) => (variant === 'remove-all' ? [0, 3, 2] : [0, 3, 1, 2]),
  sampled,

  tell(run) {
    const violations = run.verdicts.filter(({ outcome }) => outcome === 'violated');
    const isEntryLeft = violations.some(({ claim }) => claim === 'ok-and-not-done');
    const isHalf = violations.some(({ claim }) => claim === 'half-done');
    const changed = run.last({ kind: 'fact', type: 'committed', data: { key: 'bike' } });
    const old = run.first({ kind: 'end', node: 'B', data: { value: 'red' }, after: BLUE_CAR });
    if (isEntryLeft) {
      return {
        right: 2,
        happened: 'The `car` was removed, but the `bike` stayed for good.',
        because: prose`N3 was down when the call went from node to node, and restarted with its
          \`bike\`. A got ok anyway.`,
        decides: run.first({ kind: 'crash' }),
        label: 'N3 is down',
        shows: run.last({ kind: 'end', node: 'B', data: { value: 'red' } }),
      };
    }
    if (isHalf && run.variant === 'remove-all') {
      return {
        right: 1,
        happened: 'B found the `car` gone and the `bike` still there.',
        because: 'The call had cleared N1, but not N3, when B’s read arrived there.',
        decides: run.first({ kind: 'deliver', node: 'N1', type: 'remove_all' }),
        label: 'N1 is cleared first',
        shows: run.last({ kind: 'end', node: 'B', data: { value: 'red' } }),
      };
    }
    if (isHalf) {
      return {
        right: 1,
        happened: 'B saw a blue `car` and then, for a moment, a red `bike`.',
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
      happened: 'B never saw a partial change.',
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
  'remove-all': 'None of B’s reads found the `bike` after the `car` was gone.',
  batch: 'B did not read between the first change and the last.',
  'one-entry': 'A single entry is on one node and changes in one step.',
};
