/** Ordering challenge. A writer publishes new pairs while a reader looks up the newest one. */
import {
  holds,
  violated,
  type Claim,
  type Judgement,
} from '../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import { storeClient, storeServer } from '../../store/protocol/index.ts';
import { takeSteps, type Step } from '../../store/protocol/programs/steps.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createTileChallenge } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../store/family.ts';
import { prose } from '../../shared/vocabulary.ts';
import { createTrial } from '../shared/player-scenario.ts';
import { TIDY_UP as card } from './cards.ts';
import { getNetwork, PAIRS, getStepTiming } from './pairs.ts';
import { comesBefore, noSteps, tilesToSteps } from './tiles.ts';

export const challenge = createTileChallenge(card, (tiles) =>
  tiles.length === 0
    ? noSteps
    : gradeRule(card, { answer: tiles, steps: tiles.length }, trial(tiles), feedback),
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
  const writes = ROUNDS.flatMap((round) => tilesToSteps(stepsFor(round), tiles).flat());
  return createTrial({
    card,
    family: FAMILY,
    source: PAIRS,
    claims: [findsBoth(), newestIsAnnounced()],
    story: [
      {
        when: { kind: 'end', node: 'B', type: 'get' },
        text:
          'B knows which pair is the newest and requests its two halves, the car and the ' +
          'motorbike.',
      },
      {
        when: { violated: 'the-reader-finds-both-halves' },
        text: 'One half of the pair is missing.',
      },
    ],
    build: (mode) => ({
      nodes: [
        storeClient('A', 'server', [takeSteps(writes, getStepTiming(mode))]),
        storeServer('server', CONTENTS),
        storeClient('B', 'server', [takeSteps(READS, getStepTiming(mode))]),
      ],
      network: getNetwork(mode),
      script: [],
    }),
    search: { disabled: ['store/timeout'], eager: ['server>A', 'server>B'] },
  });
}

/**
 * Violated if the reader looks up an entry that does not exist. The key of each half contains the
 * pair's number, so a reader that finds both halves has a matching pair.
 */
function findsBoth(): Claim {
  return {
    name: 'the-reader-finds-both-halves',
    kind: 'always',
    sentence: 'The reader finds both halves of the pair that it looks up.',
    source: 'the goal of the challenge',
    monitor() {
      let requestedKey = '';
      let found = 0;
      let missing: Judgement | null = null;
      return {
        see({ kind, node, index, why, data }) {
          if (node !== 'B') return;
          if (kind === 'begin') requestedKey = (data as { readonly key: string }).key;
          if (kind !== 'end') return;
          if (why === 'ok') found++;
          else missing ??= violated(`B looked up ${requestedKey}, which did not exist.`, [index]);
        },
        verdict: () => missing ?? holds('B found both halves.', found),
      };
    },
  };
}

/**
 * Violated if `newest` is never set to the last pair's number, which would leave readers with an
 * old pair.
 */
function newestIsAnnounced(): Claim {
  const last = String(ROUNDS.at(-1));
  return {
    name: 'readers-are-told-of-the-newest-pair',
    kind: 'eventually',
    sentence: 'The entry *newest* eventually holds the number of the last pair.',
    source: 'the goal of the challenge',
    monitor() {
      let announcedAt = -1;
      return {
        see(event) {
          const committed = readFact(event, 'committed');
          if (committed?.key === 'newest' && committed.value === last) announcedAt = event.index;
        },
        verdict: ({ events }) =>
          announcedAt < 0
            ? violated('The new pairs are never announced to readers.', [Math.max(0, events - 1)])
            : holds(`Pair ${last} is announced to readers.`, 1, [announcedAt]),
      };
    },
  };
}

const feedback: Feedback<readonly string[]> = {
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
  idea: prose`Write last the value that readers check. Removing the old pair is also a write, and a
    reader may still need that pair. If A updates *newest* between the two puts, 200 runs pass, but
    the order is still wrong.`,
};
