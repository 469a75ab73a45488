/**
 * Tests of the ordering challenges. A correct answer holds in every interleaving. A wrong answer is
 * caught by a seed or by enumerating interleavings.
 */
import { describe, expect, it } from 'vitest';
import { checkInterleavings } from '../../sim-core/explore/exhaustive/check-interleavings.ts';
import { createSeedRunner } from '../../sim-core/run/run.ts';
import { chooseShare } from '../../sim-core/testing/depth.ts';
import { cacheResults } from '../testing/cached-builds.ts';
import { loadAllChallenges } from './load.ts';
import * as keyAndEffect from './order/key-and-effect.ts';
import * as readBackwards from './order/read-backwards.ts';
import * as stateLast from './order/state-last.ts';
import * as tidyUp from './order/tidy-up.ts';
import * as whereTheLockGoes from './order/where-the-lock-goes.ts';

const challenges = await loadAllChallenges();

/** Several tests grade the same answers, and one grade takes up to 2,600 runs. */
const gradeAnswer = cacheResults((id, tiles) => {
  const { grade } = challenges.find(({ card }) => card.id === id);
  return grade({ challenge: id, tiles }).value;
});

function gradeTiles(id, tiles) {
  return gradeAnswer(id, tiles.split(' '));
}

const RIGHT = [
  ['where-the-lock-goes', 'lock get update unlock', '36'],
  ['tidy-up', 'car motorbike newest', '330'],
  ['tidy-up', 'motorbike car newest', '330'],
  ['read-backwards', 'done car motorbike begun', '2002'],
  ['key-and-effect', 'look both answer', '21'],
  ['state-last', 'queue execute state', '61'],
];

it.each(RIGHT)('%s is solved by %s, in all %s interleavings', (name, tiles, orders) => {
  const { solved, points, sentence, idea } = gradeTiles(`order/${name}`, tiles);
  expect({ solved, points }).toEqual({ solved: true, points: 5 });
  expect(sentence).toBe(`200 runs passed, and so did all ${orders} interleavings.`);
  expect(idea).not.toBeNull();
});

it('gives fewer points for an extra step', () => {
  const tiles = 'look lock get update unlock';
  expect(gradeTiles('order/where-the-lock-goes', tiles)).toMatchObject({ solved: true, points: 3 });
});

/**
 * Wrong answers by challenge: the tiles, the number of failing runs out of 200, and part of the
 * hint.
 */
const WRONG = {
  'where-the-lock-goes': [
    ['lock get unlock update', 10, 'new value'],
    ['get update', 90, 'Both may read'],
    ['look get update', 87, 'Both may read'],
    ['get lock update unlock', 165, 'How old'],
    ['lock get update', 200, 'still waiting'],
    ['lock look get update unlock', 200, 'Who would remove'],
    ['unlock lock get update', 116, 'Whose lock'],
    ['update get', 200, 'not read'],
    ['look', 200, 'To add one'],
  ],
  'tidy-up': [
    ['newest car motorbike', 14, 'Stop A'],
    ['newest motorbike car', 38, 'Stop A'],
    ['car motorbike newest tidy', 8, 'old number'],
    ['car newest motorbike tidy', 1, 'Stop A'],
    ['car motorbike tidy newest', 65, 'old number'],
    ['car motorbike', 200, 'find out'],
    ['newest', 90, 'Which two'],
  ],
  'read-backwards': [
    ['begun car motorbike done', 3, 'already stale'],
    ['done motorbike begun car', 6, 'before the first number'],
  ],
  'key-and-effect': [
    ['look work key answer', 59, 'after the payment'],
    ['look key work answer', 59, 'writes the key'],
    ['look answer both', 55, 'gets its reply'],
    ['work answer', 69, 'a second time'],
    ['look both', 200, 'waiting for'],
    ['look answer', 200, 'payment made'],
  ],
  'state-last': [
    ['state queue execute', 24, 'after one step'],
    ['execute state queue', 3, 'at that moment'],
    ['queue state execute', 10, 'is due to run'],
    ['queue execute', 200, 'no state'],
    ['state', 200, 'Which transitions'],
  ],
};

describe.each(Object.entries(WRONG))('%s', (name, rows) => {
  it.each(rows)('rejects %s, which fails in %i of 200 runs', (tiles, runs, hint) => {
    const result = gradeTiles(`order/${name}`, tiles);
    expect(result).toMatchObject({ solved: false, points: 0, idea: null });
    const [, wrong = ''] = /^(?:All )?(\d+) (?:of 200 )?runs failed\./.exec(result.sentence);
    expect(Number(wrong)).toBe(runs);
    expect(result.hint).toContain(hint);
    expect(result.shownBy.spec.scenario).toBe(`order/${name}`);
  });
});

it.each([
  ['tidy-up', 'car newest motorbike', 30],
  ['read-backwards', 'done car begun motorbike', 48],
  ['read-backwards', 'car done motorbike begun', 59],
])('%s: %s passes 200 runs but fails one interleaving in %i', (name, tiles, oneIn) => {
  const { solved, sentence, shownBy } = gradeTiles(`order/${name}`, tiles);
  expect(solved).toBe(false);
  const beginning = `200 runs passed. One interleaving in ${oneIn} fails. B `;
  expect(sentence.slice(0, beginning.length)).toBe(beginning);
  expect(shownBy.spec.variant).toBe('late');
});

it('reports an answer with too few steps to run', () => {
  const { grade } = challenges.find(({ card }) => card.id === 'order/tidy-up');
  const { value } = grade({ challenge: 'order/tidy-up', tiles: [] });
  expect(value).toMatchObject({ solved: false, shownBy: null });
  expect(value.sentence).toBe('There are no steps yet, so nothing happens.');
  expect(gradeTiles('order/read-backwards', 'done car').sentence).toMatch(/^B cannot tell/);
});

/**
 * Wrong answers with their failing and total interleavings. A search that never found a bug would
 * prove nothing.
 */
const INTERLEAVING_COUNTS = [
  [keyAndEffect, 'look work key answer', 2, 23],
  [stateLast, 'execute state queue', 2, 59],
  [tidyUp, 'newest car motorbike', 56, 330],
  [tidyUp, 'newest motorbike car', 97, 330],
  [tidyUp, 'car newest motorbike', 11, 330],
  [tidyUp, 'car motorbike newest tidy', 695, 1365],
  [tidyUp, 'car newest motorbike tidy', 543, 1365],
  [tidyUp, 'car motorbike tidy newest', 1177, 1365],
  [readBackwards, 'begun car motorbike done', 203, 2002],
  [readBackwards, 'done motorbike begun car', 53, 2002],
  [readBackwards, 'done car begun motorbike', 42, 2002],
  [readBackwards, 'car done motorbike begun', 34, 2002],
].map(([{ trial }, tiles, wrong, orders]) => ({ trial, tiles, wrong, orders }));

it.each(chooseShare('interleavings', INTERLEAVING_COUNTS))(
  '$tiles fails in $wrong of $orders interleavings',
  ({ trial, tiles, wrong, orders }) => {
    const { scenario, variant } = trial(tiles.split(' '));
    const result = checkInterleavings(scenario, variant, 3000);
    expect(result).toMatchObject({ wrong, orders, complete: true });
  },
);

const MODULES = [whereTheLockGoes, tidyUp, readBackwards, keyAndEffect, stateLast];

it('lists every ordering challenge in MODULES', () => {
  const orderChallenges = challenges.filter(({ card }) => card.kind === 'order');
  expect(new Set(MODULES.map(({ challenge }) => challenge))).toEqual(new Set(orderChallenges));
});

it.each(
  chooseShare('tile challenges', MODULES).map(({ challenge, trial }) => [challenge.card, trial]),
)(
  'has a failing run for each wrong answer to $title, and par is minimal',
  ({ id: challenge, play, par }, trial) => {
    const answers = arrangements(play.tiles.map(({ id }) => id)).filter((tiles) => {
      return tiles.length === 0 || !failsOnSomeSeed(trial(tiles));
    });
    const grades = answers.map((tiles) => gradeAnswer(challenge, tiles));
    const wrong = grades.filter(({ solved, sentence }) => !solved && sentence.includes(' runs '));
    expect(wrong.filter(({ shownBy }) => shownBy === null)).toEqual([]);
    const right = answers.filter((_, index) => grades[index].solved);
    expect(Math.min(...right.map(({ length }) => length))).toBe(par);
  },
);

/**
 * True if any of seeds 1 to 200 fails. Stops at the first failure. The grader always runs all 200
 * seeds, which would take ten minutes for all arrangements.
 */
function failsOnSomeSeed({ scenario, variant }) {
  const spec = { scenario: scenario.lesson.id, variant, parameters: {}, interventions: [] };
  const runSeed = createSeedRunner(scenario, { ...spec, seed: 1 }, { skipFingerprint: true });
  const seeds = Array.from({ length: 200 }, (_, index) => index + 1);
  return seeds.some((seed) => runSeed(seed).verdicts.some(({ outcome }) => outcome !== 'holds'));
}

/** Returns every permutation of every subset of the tiles. */
function arrangements(tiles) {
  return [
    [],
    ...tiles.flatMap((first) =>
      arrangements(tiles.filter((tile) => tile !== first)).map((rest) => [first, ...rest]),
    ),
  ];
}
