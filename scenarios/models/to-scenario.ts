/**
 * Conversion of a model to a scenario, so that every command and the page treat it like a lesson.
 * A timed run and the model checker use the same nodes. A model's size is the parameter `size`.
 */
import { ms } from '../../sim-core/base/time.ts';
import { toClaimInfo, type Claim, type ClaimInfo } from '../../sim-core/checkers/claims/claim.ts';
import type { Family } from '../../sim-core/lesson/family.ts';
import type { Lesson, Parameter, Variant } from '../../sim-core/lesson/lesson.ts';
import { MODELS_ID } from '../../sim-core/spec/model-id.ts';
import type { MinimalModel, Parameters, Scenario } from '../../sim-core/lesson/scenario.ts';
import { FAMILY as locks } from '../locks/family.ts';
import { FAMILY as raft } from '../raft/family.ts';
import { FAMILY as ring } from '../ring/family.ts';
import { holds, sometimes, TOO_RARE_FOR_SEEDS } from '../shared/vocabulary.ts';
import { MAX_SIZE, type Model, type ModelVariant } from './define/model.ts';
import { CORRECTIONS } from './corrections.ts';

export function toScenario(model: Model): Scenario {
  const build = (variant: string, { size }: Parameters = {}): MinimalModel =>
    model.build(variant, size);
  const lesson = toLesson(model);
  return {
    lesson,
    family: toFamily(model, lesson),
    build(variant, parameters) {
      const cluster = build(variant, parameters);
      return { ...cluster, ends: model.timedEnd ?? cluster.ends ?? DEFAULT_END };
    },
    ...(model.isSampled ? { whyNoModel: ONLY_SAMPLED } : { minimalModel: build }),
    ...(model.published && { published: model.published }),
  };
}

const ONLY_SAMPLED = 'Its long runs with random faults are made for “lightcone check”.';

/** The end of a timed run, for a model that sets none. Its timers may repeat forever. */
const DEFAULT_END = ms(10_000);

function toLesson(model: Model): Lesson {
  const { id, about, source, size } = model;
  const built = model.variants.map((variant) => ({ variant, ...model.build(variant.id) }));
  const claims = new Map(built.flatMap((one) => one.claims).map((one) => [one.name, one]));
  const title = model.title ?? toWords(id.slice(MODELS_ID.length + 1));
  return {
    id,
    title: title.charAt(0).toUpperCase() + title.slice(1),
    theme: MODELS_ID,
    setting: about,
    question: about,
    source: { document: source, where: '' },
    text: [],
    advice: '',
    challenge: '',
    goal: null,
    seed: model.seed ?? 1,
    variants: built.map((one) => toVariant(one.variant, one.claims)),
    parameters: size ? [toSizeParameter(size)] : [],
    ...(model.faultModel && { faultModel: model.faultModel }),
    ...(model.picture && { picture: model.picture }),
    claims: [...claims.values()].map(toClaimInfo),
  };
}

function toVariant(variant: ModelVariant, claims: readonly Claim[]): Variant {
  const { id, about, violates, percent } = variant;
  const common = { id, title: toWords(id), rule: about, story: [] };
  if (violates === undefined) {
    const expect = Object.fromEntries(claims.map(({ name }) => [name, holds]));
    return { ...common, kind: 'correct', ends: 'holds', expect };
  }
  const expected = percent === undefined ? TOO_RARE_FOR_SEEDS : sometimes(percent);
  const expect = { [violates]: expected };
  return { ...common, kind: 'buggy', ends: 'violated', expect };
}

function toSizeParameter({ of, usual }: NonNullable<Model['size']>): Parameter {
  return { name: 'size', title: `Number of ${of}`, unit: '', least: 1, most: MAX_SIZE, usual };
}

/** A model borrows the display names of the family that its id names, or whose claims it has. */
function toFamily(model: Model, lesson: Lesson): Family {
  const countShared = ({ lessons }: Family): number => {
    const known = new Set(lessons.flatMap(({ claims }) => claims.map(identify)));
    return lesson.claims.filter((claim) => known.has(identify(claim))).length;
  };
  const families = [raft, ring, locks];
  const [related] = [
    ...families.filter(({ id }) => model.id.startsWith(`${MODELS_ID}/${id}-`)),
    ...families
      .filter((one) => countShared(one) > 0)
      .sort((a, b) => countShared(b) - countShared(a)),
  ];
  return {
    id: MODELS_ID,
    title: 'Models',
    about: 'Small protocols without a lesson, written for model checking.',
    declaresEvents: true,
    hasStrictRates: true,
    documents: [model.source],
    lessons: [lesson],
    protocols: related?.protocols ?? [],
    corrections: CORRECTIONS,
    guide: model.guide ?? related?.guide ?? {},
  };
}

function identify({ name, sentence, source }: ClaimInfo): string {
  return [name, sentence, source].join('\n');
}

function toWords(id: string): string {
  return id.replaceAll(/[-/]/g, ' ');
}
