/**
 * The detection suite of a system: one fixed list of `explore` and `check` commands, broadest
 * and cheapest first. It is derived from the system's wide models and lessons, and knows nothing
 * about mutants.
 */
import { SCENARIOS } from '../../scenarios/all.ts';
import { findWideModels } from '../../scenarios/models/wide/all.ts';
import { COMBINATIONS } from '../../scenarios/models/wide/raft-features.ts';
import type { Model } from '../../scenarios/models/define/model.ts';
import { isObservation } from '../../sim-core/lesson/observation.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';

export const SYSTEMS = ['raft', 'ring', 'locks'] as const;

export type System = (typeof SYSTEMS)[number];

export interface SuiteCommand {
  /** The arguments of `lightcone`. */
  readonly args: readonly string[];
  /** The safety claims of the lesson or model. A violation of another claim is not a catch. */
  readonly safetyClaims: readonly string[];
}

/** A model with random faults first runs a few seeds, which find most bugs, and later many. */
const FEW_SEEDS = 40;
const MANY_SEEDS = 400;

/** Enough for every combination of Raft's features, twice. */
const BROADEST_SEEDS = 2 * COMBINATIONS;

/** These are of kind *never* or *always*, but are about progress. They are no safety claims. */
const ABOUT_PROGRESS: ReadonlySet<string> = new Set([
  'dead-owner-blocks',
  'healthy-leader-deposed',
  'its-client-is-told-nothing',
  'leads-for-ever-without-a-majority',
  'living-member-dropped',
  'master-believes-all-is-well',
  'member-stands-for-ever',
  'no-leader',
  'no-leader-for-long',
  'no-leader-lasts',
  'nothing-commits-meanwhile',
  'others-wait-for-ever',
  'ring-stopped-for-ever',
  'split-vote',
  'job-never-run',
]);

export function listSuite(system: System): SuiteCommand[] {
  const models = findWideModels(system);
  const sampled = models.filter(({ isSampled }) => isSampled);
  const lessons = SCENARIOS.filter(({ family }) => family?.id === system);
  return [
    ...sampled.flatMap((one) => forBroadest(one, BROADEST_SEEDS)),
    ...sampled.flatMap((one) => forModel(one, 'check', '--seeds', String(FEW_SEEDS))),
    ...models.filter(({ isSampled }) => !isSampled).flatMap((one) => forModel(one, 'explore')),
    ...lessons.flatMap((one) =>
      listCorrectVariants(one).map((variant) => forLesson(one, 'explore', '--variant', variant)),
    ),
    ...sampled.flatMap((one) => forModel(one, 'check', '--seeds', String(MANY_SEEDS))),
    ...lessons.map((one) => forLesson(one, 'check')),
  ];
}

/** Returns the system of a list of mutants, such as `raft-reads`. */
export function findSystem(list: string): System | undefined {
  return SYSTEMS.find((system) => list === system || list.startsWith(`${system}-`));
}

/** Moves the commands that contain the hint to the front. Every command stays in the suite. */
export function orderByHint(suite: readonly SuiteCommand[], hint: string): SuiteCommand[] {
  const isHinted = ({ args }: SuiteCommand): boolean => args.join(' ').includes(hint);
  return [...suite.filter(isHinted), ...suite.filter((one) => !isHinted(one))];
}

function forModel(model: Model, command: string, ...flags: readonly string[]): SuiteCommand[] {
  return model.variants.map(({ id }) => ({
    args: [command, model.id, '--variant', id, ...flags],
    safetyClaims: model
      .build(id)
      .claims.filter(({ kind }) => kind !== 'eventually')
      .map(({ name }) => name),
  }));
}

/** The broadest variants are those that draw their features for each seed. */
function forBroadest(model: Model, seeds: number): SuiteCommand[] {
  const drawn = model.variants.filter(({ id }) => model.build(id).forSeed);
  return drawn.flatMap((one) =>
    forModel({ ...model, variants: [one] }, 'check', '--seeds', String(seeds)),
  );
}

function forLesson({ lesson }: Scenario, command: string, ...flags: string[]): SuiteCommand {
  const safetyClaims = lesson.claims
    .filter(({ kind, name }) => kind !== 'eventually' && !ABOUT_PROGRESS.has(name))
    .map(({ name }) => name);
  return { args: [command, lesson.id, ...flags], safetyClaims };
}

/** Returns the variants whose minimal models should violate no claim. */
function listCorrectVariants(scenario: Scenario): string[] {
  const { lesson, searched = {} } = scenario;
  const isCorrect = ({ id, expect }: (typeof lesson.variants)[number]): boolean => {
    const claims = scenario.minimalModel?.(id)?.claims ?? [];
    const isFine = (name: string): boolean =>
      expect[name]?.is === 'holds' || isObservation(lesson, id, name);
    return id in searched && claims.length > 0 && claims.every(({ name }) => isFine(name));
  };
  return lesson.variants.filter(isCorrect).map(({ id }) => id);
}
