/** The scenario of a program. It needs no search, so a classic lesson loads none. */
import { canonical } from '../../base/json.ts';
import { err, ok, ProblemError, type Result } from '../../base/result.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import {
  withoutRestClaims,
  type Cluster,
  type Parameters,
  type Scenario,
} from '../../lesson/scenario.ts';
import { buildCluster, getFixedParameters, getParameters } from '../../run/run.ts';
import { findSteps } from '../../spec/steps.ts';
import { mayMatch } from '../../spec/protocol-code.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { Declaration } from '../program/declaration.ts';
import { describeError, UsageError } from '../program/errors.ts';
import type { Build, Program, Setup } from '../program/program.ts';
import type { Tokens } from '../program/tokens.ts';
import { createClaims } from './claims/claims.ts';
import { createCluster, type LineTracer } from './cluster/cluster.ts';
import { findUnusedHandlers } from './model/handler-usage.ts';
import { readInputs } from './inputs.ts';
import { createFamily, createLesson, type BuiltVariant } from './cluster/lesson.ts';
import { createModel } from './model/model.ts';
import { watchOperations } from './claims/operations-return.ts';
import { listsKeys } from './faithful/lists-keys.ts';
import { findSourceLines } from './source-lines.ts';
import { readTokens } from './source-tokens.ts';
import { findStall } from './stalls.ts';
import { cacheKeys, createQuestion } from './teaching/question.ts';
import type { BuildSource, KeyFinder } from './teaching/question.ts';
import { reviewLesson } from './teaching/review.ts';
import { chooseSeed } from './teaching/sample.ts';
import { addTexts, findDeclaredLesson, listAsked } from './teaching/texts.ts';
import { checkTiming } from './timing/check-timing.ts';
import { checkLongTimers } from './timing/long-timers.ts';
import { findUndoneChange } from './undone-changes.ts';
import { findWarnings } from './warnings.ts';

const ONLY_IN_MODEL = 'This happens when the parameters have their “explore” values.';

const ONLY_FOR_LIVENESS = 'This happens when the parameters have their “liveness” values.';

const MAX_VARIANTS = 32;

/** The cache of builds is emptied at this size. It holds two builds of each variant. */
const MAX_CACHED_BUILDS = 100;

/**
 * @param code the packed source for links, or null if the source is not known
 * @param findKey works out which outcomes of the question can happen
 * @param fixed the values that every run and model has
 */
export function assembleScenario(
  program: Program,
  code: string | null,
  findKey?: KeyFinder,
  fixed?: Parameters,
): Result<Scenario> {
  try {
    const withParameters = (values: Parameters) => assembleScenario(program, code, findKey, values);
    return ok({ ...assemble(program, code, findKey, fixed), withParameters });
  } catch (error) {
    if (error instanceof ProblemError) return error.result;
    if (!(error instanceof UsageError)) throw error;
    return err(describeError(error, ''));
  }
}

type BuildFinder = (
  variant: string,
  parameters: Setup['parameters'],
  fixed?: Parameters,
) => Result<Build>;

function buildVariants(
  program: Program,
  code: string | null,
  always?: Parameters,
): { built: BuiltVariant[]; find: BuildFinder } {
  const builds = new Map<string, Result<Build>>();
  const keys = { listsKeys: listsKeys(readTokens(code)) };
  const tryBuild = (setup: Setup): Result<Build> => {
    const key = toBuildKey(setup);
    if (builds.size >= MAX_CACHED_BUILDS) builds.clear();
    const build = builds.get(key) ?? program.build({ ...setup, ...keys });
    builds.set(key, build);
    if (build.ok && typeof setup.parameters === 'object') {
      // A run names every parameter. It can share this build, and what is known about its end.
      const values = build.value.declaration.parameters.map(({ id, value }) => [id, value]);
      const named = toBuildKey({ ...setup, parameters: Object.fromEntries(values) });
      if (!builds.has(named)) builds.set(named, build);
    }
    return build;
  };
  const { variants } = unwrap(tryBuild({ variant: null, parameters: {} })).declaration;
  if (variants.length > MAX_VARIANTS) {
    throw new UsageError(
      `A protocol can have at most ${MAX_VARIANTS} variants.`,
      variants.at(-1)?.line,
    );
  }
  const find: BuildFinder = (id, parameters, fixed = always) =>
    tryBuild({ variant: id === variants[0]?.id ? null : id, parameters, ...(fixed && { fixed }) });
  const built = variants.map((variant): BuiltVariant => {
    const build = unwrap(find(variant.id, {}));
    const model = find(variant.id, 'explore');
    if (!model.ok) throw new ProblemError(`${model.error} ${ONLY_IN_MODEL}`, model);
    return { variant, declaration: build.declaration, claims: createClaims(build) };
  });
  return { built, find };
}

function toBuildKey({ variant, parameters, fixed }: Setup): string {
  return canonical([variant, parameters, fixed ?? null]);
}

/** Returns the lesson with its texts, and the question if the protocol has one. */
function addTeaching(
  bare: Lesson,
  built: readonly BuiltVariant[],
  getBuild: BuildSource,
  findKey?: KeyFinder,
): Pick<Scenario, 'lesson' | 'question'> {
  const described = addTexts(bare, built);
  const asked = listAsked(built);
  const declared = findDeclaredLesson(built);
  const first = described.variants[0];
  if (!first || (asked.length === 0 && !declared)) return { lesson: described };
  const seed = chooseSeed(described, getBuild(first.id, {}), declared?.seed);
  if (asked.length === 0) return { lesson: { ...described, seed } };
  const keys = findKey && { findKey: cacheKeys(findKey, getBuild, seed) };
  return {
    lesson: { ...described, seed },
    question: { ...createQuestion(asked, getBuild), ...keys },
  };
}

function assemble(
  program: Program,
  code: string | null,
  findKey?: KeyFinder,
  always?: Parameters,
): Scenario {
  const { built, find } = buildVariants(program, code, always);
  const getBuild: BuildSource = (...setup) => unwrap(find(...setup));
  const bare = createLesson(program.title, built, code);
  const teaching = addTeaching(bare, built, getBuild, findKey);
  const { lesson } = teaching;
  const withTracer = (tracer: LineTracer | null, wrap = (build: Build) => build): Scenario => ({
    lesson,
    build: (variant, parameters) => createCluster(wrap(unwrap(find(variant, parameters))), tracer),
    ...(always && { fixed: always }),
    minimalModel: (variant, _, fixed = always) => ({
      ...createModel(wrap(unwrap(find(variant, 'explore', fixed))), tracer),
      ...(fixed && { fixed }),
      forSeeds: () => createModel(wrap(unwrap(find(variant, {}, fixed))), tracer),
      forLiveness() {
        const build = find(variant, 'liveness', fixed);
        if (!build.ok) return err(`${build.error} ${ONLY_FOR_LIVENESS}`, build);
        const model = withoutRestClaims(createModel(withoutTiming(build.value), tracer));
        const usual = unwrap(find(variant, 'explore', fixed));
        // A limit that the protocol has lifted stands for infinity.
        const lifted = liftsLimit(build.value, usual) && { watchGrowth: undefined };
        return ok({ ...model, ...lifted, ...(fixed && { fixed }) });
      },
    }),
  });
  const getDeclaration = (spec: RunSpec): Declaration => {
    const isModel = findSteps(spec)?.smallest;
    const parameters = isModel ? 'explore' : getParameters(withTracer(null), spec);
    return unwrap(find(spec.variant, parameters, getFixedParameters(spec))).declaration;
  };
  let tokens: Tokens | null | undefined;
  const scenario: Scenario = {
    ...withTracer(null),
    ...teaching,
    ...(lesson !== bare && {
      reviewLesson: (variant) => reviewLesson(teaching, getBuild, variant),
    }),
    family: createFamily(lesson, built),
    findError(variant, parameters) {
      const build = find(variant, parameters);
      return build.ok ? null : build;
    },
    findWarnings: (variant, seeds) => findWarnings(unwrap(find(variant, {})), seeds),
    findUnusedHandlers: (variant, ...runs) => findUnusedHandlers(getBuild(variant, {}), ...runs),
    findUndoneChange: (variant, seeds) => findUndoneChange(unwrap(find(variant, {})), seeds),
    findStall: (variant, seeds) => findStall(unwrap(find(variant, {})), seeds),
    ...(program.withoutTotal && { withoutTotal: program.withoutTotal }),
    findSourceLines: (spec) =>
      findSourceLines((tracer) => buildCluster(withTracer(tracer), spec), spec),
    readInputs: (spec) => (tokens ??= readTokens(code)) && readInputs(getDeclaration(spec), tokens),
    checkLongTimers: (variant) => checkLongTimers(unwrap(find(variant, 'explore'))),
    checkTiming(spec, claim) {
      const toCluster = (tracer: LineTracer) => buildCluster(withTracer(tracer), spec);
      return checkTiming(getDeclaration(spec), toCluster, { spec, claim });
    },
  };
  const watched = withOperationsClaim(scenario, (...setup) => unwrap(find(...setup)));
  return { ...scenario, watchOperations: () => watched };
}

function withOperationsClaim(
  scenario: Scenario,
  getBuild: (variant: string, parameters: Setup['parameters']) => Build,
): Scenario {
  let mayInvoke: boolean | undefined;
  const watch = <Watched extends Cluster>(cluster: Watched, build: Build): Watched => {
    mayInvoke ??= mayMatch(scenario.lesson.code ?? null, [/\binvoke\b/]);
    return mayInvoke ? watchOperations(cluster, build) : cluster;
  };
  return {
    ...scenario,
    build: (variant, parameters, texts) =>
      watch(scenario.build(variant, parameters, texts), getBuild(variant, parameters)),
    minimalModel(variant) {
      const model = scenario.minimalModel?.(variant) ?? null;
      return model && watch(model, getBuild(variant, 'explore'));
    },
  };
}

function liftsLimit({ declaration }: Build, usual: Build): boolean {
  const values = new Map(usual.declaration.parameters.map(({ id, value }) => [id, value]));
  return declaration.parameters.some(({ id, value }) => value > (values.get(id) ?? value));
}

/** The liveness search asks whether a claim is ever met, so it also takes those with a deadline. */
function withoutTiming(build: Build): Build {
  const claims = build.declaration.claims.map((claim) =>
    claim.kind === 'atEnd' ? { ...claim, isTimed: false } : claim,
  );
  return { ...build, declaration: { ...build.declaration, claims } };
}

function unwrap(build: Result<Build>): Build {
  if (build.ok) return build.value;
  throw new ProblemError(build.error, build);
}
