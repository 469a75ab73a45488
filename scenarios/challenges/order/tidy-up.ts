/** Ordering challenge. A writer publishes new pairs while a reader looks up the newest one. */
import { holds, violated, type Claim, type Judgement } from '../../../sim-core/checkers/claim.ts';
import { stated } from '../../../sim-core/checkers/stated.ts';
import { storeClient, storeServer } from '../../../sim-core/protocols/store/index.ts';
import { takeSteps, type Step } from '../../../sim-core/protocols/store/programs/steps.ts';
import { gradeRule, type Trial, type Words } from '../../../sim-core/teaching/grade-rule.ts';
import { byTiles } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../store/family.ts';
import { prose } from '../../vocabulary.ts';
import { trialOf } from '../made.ts';
import { TIDY_UP as card } from './cards.ts';
import { connections, PAIRS, paceOf } from './pairs.ts';
import { comesBefore, nothingLaid, stepsOf } from './tiles.ts';

export const challenge = byTiles(card, (tiles) =>
  tiles.length === 0
    ? nothingLaid
    : gradeRule(card, { answer: tiles, steps: tiles.length }, trial(tiles), words),
);

const ROUNDS = [1, 2];

function stepsFor(round: number): Readonly<Record<string, readonly Step[]>> {
  const put = (half: string): Step => ({
    request: () => ({ type: 'put', alias: `${half} ${round}`, content: `${half} ${round}` }),
  });
  const remove = (half: string): Step => ({
    request: () => ({ type: 'remove', alias: `${half} ${round - 1}` }),
  });
  return {
    car: [put('car')],
    motorbike: [put('motorbike')],
    newest: [{ request: () => ({ type: 'update', alias: 'newest', content: String(round) }) }],
    tidy: [remove('car'), remove('motorbike')],
  };
}

const READS: readonly Step[] = [
  { request: () => ({ type: 'get', alias: 'newest' }) },
  { request: ({ newest = '' }) => ({ type: 'get', alias: `car ${newest}` }) },
  { request: ({ newest = '' }) => ({ type: 'get', alias: `motorbike ${newest}` }) },
];

const CONTENTS = { newest: '0', 'car 0': 'car 0', 'motorbike 0': 'motorbike 0' };

export function trial(tiles: readonly string[]): Trial {
  const writes = ROUNDS.flatMap((round) => stepsOf(stepsFor(round), tiles).flat());
  return trialOf({
    card,
    family: FAMILY,
    source: PAIRS,
    claims: [findsBoth(), newestIsTold()],
    story: [
      {
        when: { kind: 'end', node: 'B', type: 'get' },
        text: 'B knows which pair is the newest and requests its two halves.',
      },
      { when: { violated: 'the-reader-finds-both-halves' }, text: 'One half is missing.' },
    ],
    build: (how) => ({
      nodes: [
        storeClient('A', 'server', [takeSteps(writes, paceOf(how))]),
        storeServer('server', CONTENTS),
        storeClient('B', 'server', [takeSteps(READS, paceOf(how))]),
      ],
      network: connections(how),
      script: [],
    }),
    search: { disabled: ['store/timeout'], eager: ['server>A', 'server>B'] },
  });
}

/**
 * The halves have the pair's number in their keys, so a reader that finds both has a matching pair.
 */
function findsBoth(): Claim {
  return {
    name: 'the-reader-finds-both-halves',
    kind: 'always',
    sentence: 'The reader finds both halves of the pair that it looks up.',
    source: 'the goal of the challenge',
    monitor() {
      let asked = '';
      let found = 0;
      let missing: Judgement | null = null;
      return {
        see({ kind, node, index, why, data }) {
          if (node !== 'B') return;
          if (kind === 'begin') asked = (data as { readonly key: string }).key;
          if (kind !== 'end') return;
          if (why === 'ok') found++;
          else missing ??= violated(`B looked up ${asked}, which did not exist.`, [index]);
        },
        verdict: () => missing ?? holds('B found both halves.', found),
      };
    },
  };
}

/** A writer that never updates `newest` would leave its readers with the old pair. */
function newestIsTold(): Claim {
  const last = String(ROUNDS.at(-1));
  return {
    name: 'readers-are-told-of-the-newest-pair',
    kind: 'eventually',
    sentence: 'The entry *newest* eventually holds the number of the last pair.',
    source: 'the goal of the challenge',
    monitor() {
      let told = -1;
      return {
        see(event) {
          const committed = stated(event, 'committed');
          if (committed?.key === 'newest' && committed.value === last) told = event.index;
        },
        verdict: ({ events }) =>
          told < 0
            ? violated('The new pairs are never announced to readers.', [Math.max(0, events - 1)])
            : holds(`Pair ${last} is announced to readers.`, 1, [told]),
      };
    },
  };
}

const words: Words<readonly string[]> = {
  known: [
    {
      like: (tiles) => !tiles.includes('newest'),
      hint: 'The new pair may exist, but how would B find out?',
    },
    {
      like: (tiles) => !tiles.includes('car') || !tiles.includes('motorbike'),
      hint: 'Which two entries does B look up once it knows the number?',
    },
    {
      like: (tiles) =>
        comesBefore('newest', 'car')(tiles) || comesBefore('newest', 'motorbike')(tiles),
      hint: 'Stop A right after it updates *newest*. What does not exist yet?',
    },
    {
      like: (tiles) => tiles.includes('tidy'),
      hint: 'B has just read the old number. What does it look up next?',
    },
  ],
  hint: 'Stop A after each of its steps. Would B find everything?',
  idea: prose`Write the value that others check last. Removing the old pair is also a write, and a
    reader may still need that pair. With *newest* in the middle, 200 runs pass, but the order is
    still wrong.`,
};
