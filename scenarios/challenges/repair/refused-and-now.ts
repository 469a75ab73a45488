/**
 * Repair challenge. After a failed compare-and-swap, the player chooses what the retry expects and
 * writes.
 */
import { seconds } from '../../../sim-core/base/time.ts';
import type { Part } from '../../../sim-core/kernel/parts/part.ts';
import { asks, programPart, waits, type Path } from '../../shared/program/index.ts';
import { storeClient, storeServer } from '../../store/protocol/index.ts';
import type { StoreResult } from '../../store/protocol/nodes/messages.ts';
import { invoke, isOk } from '../../store/protocol/programs/calls.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createSwitchChallenge } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../store/family.ts';
import { reliableNetwork, prose, within } from '../../shared/vocabulary.ts';
import {
  CLIENTS,
  CONTENTS,
  COUNTER,
  countingStory,
  endsAtTwelve,
  MANUAL,
} from '../shared/counting.ts';
import { createTrial } from '../shared/player-scenario.ts';
import { REFUSED_AND_NOW as card } from './cards.ts';

export const challenge = createSwitchChallenge(card, ({ does = '' }) =>
  gradeRule(card, { answer: does, steps: 1 }, trial(does), feedback),
);

type Memory = {
  /** The value that the client expects, and the value that it would write. */
  readonly expects: string;
  readonly writes: string;
};

type Next = Path<Memory, StoreResult>;

/**
 * Behaviour after a rejection, by option: how the client uses the returned value, and its next
 * state.
 */
const NEXT: Readonly<Record<string, Next>> = {
  same: { go: 'swapping' },
  update: { go: 'updating' },
  expects: { learns: (_, { content }) => ({ expects: content ?? '' }), go: 'swapping' },
  writes: { learns: (_, { content }) => ({ writes: increment(content) }), go: 'swapping' },
  both: { learns: rememberValue, go: 'swapping' },
  again: { go: 'reading' },
};

function counterProgram(next: Next): Part {
  const get = () => invoke({ type: 'get', alias: COUNTER });
  const update = ({ writes }: Memory) =>
    invoke({ type: 'update', alias: COUNTER, content: writes });
  const swap = ({ expects, writes }: Memory) =>
    invoke({ type: 'compare_and_swap', alias: COUNTER, content: writes, comparand: expects });

  return programPart<Memory, StoreResult>({
    memory: { expects: '', writes: '' },
    begins: 'thinking',
    timers: { think: within(0, 60) },
    states: {
      thinking: waits('think', 'reading'),
      reading: asks(get, { learns: rememberValue, go: 'swapping' }),
      swapping: asks(swap, { if: isOk, go: 'done' }, next),
      updating: asks(update, 'done'),
      done: {},
    },
  });
}

function rememberValue(_memory: Memory, { content }: StoreResult): Memory {
  return { expects: content ?? '', writes: increment(content) };
}

function increment(content: string | null): string {
  return String(Number(content) + 1);
}

export function trial(does: string): Trial {
  const program = counterProgram(NEXT[does] ?? { go: 'done' });
  const [first = '', second = ''] = CLIENTS;
  return createTrial({
    card,
    family: FAMILY,
    source: MANUAL,
    claims: [endsAtTwelve()],
    story: [
      ...countingStory,
      {
        when: { kind: 'end', type: 'compare_and_swap', why: 'fail' },
        text: '{node}’s swap is rejected. The reply contains the current value, {value}.',
      },
    ],
    build: () => ({
      nodes: [
        storeClient(first, 'server', [program]),
        storeServer('server', CONTENTS),
        storeClient(second, 'server', [program]),
      ],
      network: reliableNetwork,
      script: [],
      // A client that is always rejected would retry forever.
      ends: seconds(1),
    }),
    search: { disabled: ['store/timeout'] },
  });
}

const feedback: Feedback<string> = {
  known: [
    {
      like: (does) => does === 'same' || does === 'writes',
      hint:
        'The store compares the counter with 10. What value would the counter need to hold for ' +
        'the store to accept the request?',
    },
    {
      like: (does) => does === 'expects',
      hint: 'You expect 11 and write 11. Where is your increment?',
    },
    {
      like: (does) => does === 'update',
      hint: 'The stored 11 is the other client’s increment. What happens to it?',
    },
  ],
  hint: 'The store has just returned the current value. How should the retry use that value?',
  idea: prose`A compare-and-swap checks the value that you expect, not the value that you computed
    from it. If you expect a new value, recompute what to write.`,
};
