/**
 * Ordering challenge. A reader trusts a pair if two version numbers are equal, which is safe only
 * for some read orders.
 */
import { storeClient, storeServer } from '../../store/protocol/index.ts';
import { tornPairAccepted } from '../../store/protocol/claims/pair-claims.ts';
import { THE_PAIR } from '../../store/protocol/programs/read-pair.ts';
import { takeSteps, type ReadValues, type Step } from '../../store/protocol/programs/steps.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createTileChallenge, gradeUnsolved } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../store/family.ts';
import { prose } from '../../shared/vocabulary.ts';
import { createTrial } from '../shared/player-scenario.ts';
import { READ_BACKWARDS as card } from './cards.ts';
import { getNetwork, PAIRS, getStepTiming } from './pairs.ts';

/** The entries, in the order in which the writer updates them. */
const ENTRIES = ['begun', 'car', 'motorbike', 'done'] as const;

/** The value of both halves of the pair (car and motorbike), initially and after each round. */
const CONTENTS = ['tourer', 'roadster', 'racer', 'cruiser'] as const;

const tooFew = gradeUnsolved(
  'B cannot tell whether it has a pair. It needs both numbers, the car and the motorbike.',
  'Add all four steps first. Then consider what may change while B is reading.',
);

export const challenge = createTileChallenge(card, (tiles) =>
  tiles.length < ENTRIES.length
    ? tooFew
    : gradeRule(card, { answer: tiles, steps: tiles.length }, trial(tiles), feedback),
);

export function trial(tiles: readonly string[]): Trial {
  const reads = tiles.map((alias): Step => ({ request: () => ({ type: 'get', alias }) }));
  return createTrial({
    card,
    family: FAMILY,
    source: PAIRS,
    claims: [tornPairAccepted()],
    story: [
      {
        when: { violated: 'torn-pair-accepted' },
        text:
          'The two numbers are equal, so B trusts the car and the motorbike. But they belong to ' +
          'different pairs.',
      },
    ],
    build: (mode) => ({
      nodes: [
        storeClient('A', 'server', [
          takeSteps(writes(mode === 'smallest' ? 2 : 3), getStepTiming(mode)),
        ]),
        storeServer(
          'server',
          Object.fromEntries(ENTRIES.map((alias) => [alias, getContent(alias, 0)])),
        ),
        storeClient('B', 'server', [takeSteps(reads, getStepTiming(mode), conclude)]),
      ],
      network: getNetwork(mode),
      script: [],
    }),
    search: { disabled: ['store/timeout'], eager: ['server>A', 'server>B'] },
  });
}

function writes(rounds: number): readonly Step[] {
  return CONTENTS.slice(1, rounds + 1).flatMap((_, index) =>
    ENTRIES.map((alias): Step => {
      return { request: () => ({ type: 'update', alias, content: getContent(alias, index + 1) }) };
    }),
  );
}

function getContent(alias: string, round: number): string {
  return alias === 'begun' || alias === 'done' ? String(round) : (CONTENTS[round] ?? '');
}

function conclude({ begun, done, car = '', motorbike = '' }: ReadValues): readonly Fact[] {
  const isTrusted = begun === done;
  return [
    isTrusted
      ? { fact: 'believes', about: THE_PAIR, value: [car, motorbike] }
      : { fact: 'noticed', about: THE_PAIR, value: [car, motorbike] },
  ];
}

const feedback: Feedback<readonly string[]> = {
  known: [
    {
      like: ([first]) => first === 'begun',
      hint:
        'The number in *begun* is already stale when B reads *done*. Which pair may A have ' +
        'started in the meantime?',
    },
    {
      like: ([first, ...rest]) => first !== 'done' || rest.at(-1) !== 'begun',
      hint:
        'B reads the car or the motorbike before the first number or after the last number. ' +
        'Could that entry have changed?',
    },
  ],
  hint: 'Which number shows that a pair is complete, and which shows that no new pair has started?',
  idea: prose`Read in the reverse of the writer’s order. The number in *done* shows that the whole
    pair had been written. The number in *begun*, read afterwards, shows that the next pair had not
    been started. Many other orders pass 200 runs and are still wrong.`,
};
