/** A compare-and-swap was refused: what the next try expects, and what it writes. */
import { seconds } from '../../../sim-core/base/time.ts';
import type { Part } from '../../../sim-core/kernel/part.ts';
import { asks, programPart, waits, type Path } from '../../../sim-core/protocols/program/index.ts';
import { storeClient, storeServer } from '../../../sim-core/protocols/store/index.ts';
import type { StoreResult } from '../../../sim-core/protocols/store/messages.ts';
import { invoke, isOk } from '../../../sim-core/protocols/store/programs/asking.ts';
import { gradeRule, type Trial, type Words } from '../../../sim-core/teaching/grade-rule.ts';
import { bySwitches } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../store/family.ts';
import { calmConnections, prose, within } from '../../vocabulary.ts';
import { CLIENTS, CONTENTS, COUNTER, countingStory, endsAtTwelve, MANUAL } from '../counting.ts';
import { trialOf } from '../made.ts';
import { REFUSED_AND_NOW as card } from './cards.ts';

export const challenge = bySwitches(card, ({ does = '' }) =>
  gradeRule(card, { answer: does, steps: 1 }, trial(does), words),
);

type Memory = {
  /** What it takes to be there, and what it would write. */
  readonly expects: string;
  readonly writes: string;
};

type Next = Path<Memory, StoreResult>;

/** After a refusal: what it makes of the content that came back, and where it goes on. */
const NEXT: Readonly<Record<string, Next>> = {
  same: { go: 'swapping' },
  update: { go: 'updating' },
  expects: { learns: (_, { content }) => ({ expects: content ?? '' }), go: 'swapping' },
  writes: { learns: (_, { content }) => ({ writes: oneMore(content) }), go: 'swapping' },
  both: { learns: saw, go: 'swapping' },
  again: { go: 'reading' },
};

function counting(next: Next): Part {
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
      reading: asks(get, { learns: saw, go: 'swapping' }),
      swapping: asks(swap, { if: isOk, go: 'done' }, next),
      updating: asks(update, 'done'),
      done: {},
    },
  });
}

function saw(_memory: Memory, { content }: StoreResult): Memory {
  return { expects: content ?? '', writes: oneMore(content) };
}

function oneMore(content: string | null): string {
  return String(Number(content) + 1);
}

export function trial(does: string): Trial {
  const program = counting(NEXT[does] ?? { go: 'done' });
  const [first = '', second = ''] = CLIENTS;
  return trialOf({
    card,
    family: FAMILY,
    source: MANUAL,
    claims: [endsAtTwelve()],
    story: [
      ...countingStory,
      {
        when: { kind: 'end', type: 'compare_and_swap', why: 'fail' },
        text: 'Refused. The answer brings the 11 that is there.',
      },
    ],
    build: () => ({
      nodes: [
        storeClient(first, 'server', [program]),
        storeServer('server', CONTENTS),
        storeClient(second, 'server', [program]),
      ],
      network: calmConnections,
      script: [],
      // A client that is always refused would ask for ever.
      ends: seconds(1),
    }),
    search: { endless: ['store/timeout'] },
  });
}

const words: Words<string> = {
  known: [
    {
      like: (does) => does === 'same' || does === 'writes',
      hint: 'The store compares with 10. What would have to be there for it to say yes?',
    },
    {
      like: (does) => does === 'expects',
      hint: 'You expect 11 and write 11. Who has added something?',
    },
    {
      like: (does) => does === 'update',
      hint: 'The 11 that is there is the other client’s. What becomes of it?',
    },
  ],
  hint: 'The store has just said what is there now. What does the next try make of that?',
  idea: prose`A compare-and-swap protects what you expect, and not what you worked out from it. If
    you expect something new, work out anew what to write.`,
};
