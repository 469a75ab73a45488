/**
 * Random screens for the legibility measure. The seven kinds take turns, and each screen depends
 * only on the seed and its number. Within a kind, every choice is uniform.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { annotateVerdicts, type DisplayVerdict } from '../../../app/model/text/tone.ts';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { SCENARIOS as MODELS } from '../../../scenarios/models/scenarios.ts';
import { toAlgorithmSource } from '../../../sim-core/lesson/classic-source.ts';
import { loadTrustedScenario } from '../../../sim-core/authoring/source/load-trusted.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { run } from '../../../sim-core/run/run.ts';
import { writeExploreFields, writeLink } from '../../../sim-core/spec/link.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import { ROOT } from '../../tools/command.ts';
import { createPicker, type Picker } from '../../../scenarios/testing/random/pick.ts';
import { listEditEvents, listEvents, listWitness, type RequiredEvent } from './required-events.ts';

export const SCREEN_KINDS = [
  'fixed_variant',
  'other_seed',
  'one_drop',
  'compare',
  'explore',
  'playground',
  'models',
] as const;

export interface Screen {
  readonly kind: (typeof SCREEN_KINDS)[number];
  readonly link: string;
  readonly scenario: Scenario;
  /** The link's run, and then the run that it is compared with. Explore shrinks its run. */
  readonly specs: readonly [RunSpec, ...RunSpec[]];
}

const MAX_RUN_SEED = 10_000;

/** Switches off the sections of Explore that do not lead to the counterexample. */
const ONLY_COUNTEREXAMPLE = {
  'seeds.count': '0',
  'races.pairs': '0',
  'races.curve': '0',
  'coverage.seeds': '1',
};

export function drawScreens(
  seed: number,
  count: number,
  kinds: readonly Screen['kind'][] = SCREEN_KINDS,
): Screen[] {
  return Array.from({ length: count }, (_, number) => {
    const kind = kinds[number % kinds.length]!;
    return { kind, ...DRAW[kind](createPicker(seed, `screen ${number}`)) };
  });
}

export function listRequiredEvents(scenario: Scenario, spec: RunSpec): RequiredEvent[] {
  const { trace, verdicts } = simulate(scenario, spec);
  const witness = listWitness(trace, verdicts);
  if (spec.interventions.length === 0) return witness;
  const unedited = simulate(scenario, { ...spec, interventions: [] }).trace;
  return [...witness, ...listEditEvents(trace, spec.interventions, unedited)];
}

type DrawnScreen = Omit<Screen, 'kind'>;

const DRAW: Readonly<Record<Screen['kind'], (pick: Picker) => DrawnScreen>> = {
  fixed_variant: drawFixedVariant,
  other_seed: (pick) => drawRun(pick(SCENARIOS), pick),
  one_drop: drawDrop,
  compare: drawComparison,
  explore: drawFailure,
  playground: (pick) => drawRun(loadProtocol(pick(listProtocolFiles())), pick),
  models: (pick) => drawRun(pick(MODELS), pick),
};

function drawRun(scenario: Scenario, pick: Picker): DrawnScreen {
  const variant = pick(scenario.lesson.variants).id;
  return toScreen(scenario, createSpec(scenario, variant, 1 + pick.below(MAX_RUN_SEED)));
}

/** A fixed variant has the seed with which its lesson shows it. */
function drawFixedVariant(pick: Picker): DrawnScreen {
  const listFixed = ({ lesson }: Scenario) =>
    lesson.variants.filter(({ kind }) => kind === 'fixed');
  const scenario = pick(SCENARIOS.filter((one) => listFixed(one).length > 0));
  const { id } = pick(listFixed(scenario));
  const { fix, seed } = scenario.lesson;
  return toScreen(
    scenario,
    createSpec(scenario, id, (fix?.variant === id ? fix.seed : null) ?? seed),
  );
}

/** Draws again if the run delivers no message. */
function drawDrop(pick: Picker): DrawnScreen {
  const { scenario, specs } = drawRun(pick(SCENARIOS), pick);
  const { trace } = simulate(scenario, specs[0]);
  const deliveries = listEvents(trace).filter(({ kind, cause }) => {
    return kind === 'deliver' && cause >= 0 && trace.kind(cause) === 'send';
  });
  if (deliveries.length === 0) return drawDrop(pick);
  const { peer: from, node: to, type, n, copy } = pick(deliveries);
  const interventions = [{ do: 'drop', from, to, type, n, copy }] as const;
  return toScreen(scenario, { ...specs[0], interventions });
}

function drawComparison(pick: Picker): DrawnScreen {
  const candidates = SCENARIOS.filter(({ lesson }) => lesson.variants.length > 1);
  const { scenario, specs } = drawRun(pick(candidates), pick);
  const [spec] = specs;
  const variant = pick(scenario.lesson.variants.filter(({ id }) => id !== spec.variant)).id;
  const link = writeLink({ spec, view: { axis: 'story', against: { variant } } });
  return { link, scenario, specs: [spec, { ...spec, variant }] };
}

/** Draws again until a run violates one of its lesson's guarantees. */
function drawFailure(pick: Picker): DrawnScreen {
  const screen = drawRun(pick(SCENARIOS), pick);
  const { scenario, specs } = screen;
  const fails = simulate(scenario, specs[0]).verdicts.some(({ claim, tone }) => {
    return tone === 'violated' && scenario.lesson.claims.some(({ name }) => name === claim);
  });
  if (!fails) return drawFailure(pick);
  const link = screen.link.replace('#/', '#/explore/') + writeExploreFields(ONLY_COUNTEREXAMPLE);
  return { ...screen, link };
}

function createSpec({ lesson: { id, code } }: Scenario, variant: string, seed: number): RunSpec {
  return { scenario: id, ...(code && { code }), variant, seed, parameters: {}, interventions: [] };
}

function toScreen(scenario: Scenario, spec: RunSpec): DrawnScreen {
  return { link: writeLink({ spec, view: {} }), scenario, specs: [spec] };
}

/** Lists the examples, and the protocols of the classics. */
function listProtocolFiles(): string[] {
  const list = (folder: string): string[] =>
    readdirSync(join(ROOT, folder))
      .sort()
      .map((name) => join(ROOT, folder, name));
  const classics = list('scenarios/classics').map((folder) => join(folder, 'protocol.ts'));
  const examples = list('examples').filter((path) => /(?<!\.test)\.ts$/.test(path));
  return [...examples, ...classics.filter((path) => existsSync(path))];
}

function loadProtocol(path: string): Scenario {
  const source = toAlgorithmSource(readFileSync(path, 'utf8'));
  const scenario = loadTrustedScenario(source);
  if (!scenario.ok) throw new Error(`${path} could not be loaded. ${scenario.error}`);
  return scenario.value;
}

function simulate(
  scenario: Scenario,
  spec: RunSpec,
): { readonly trace: Trace; readonly verdicts: readonly DisplayVerdict[] } {
  const { lesson } = scenario;
  const { trace, verdicts } = run(scenario, spec, { record: true, skipsUnreadEvents: false });
  const variant = lesson.variants.find(({ id }) => id === spec.variant);
  assert(trace !== null && variant !== undefined, 'a drawn run must have a trace and a variant');
  const guide = scenario.family?.guide ?? trace.guide;
  return { trace: openTrace(trace), verdicts: annotateVerdicts(verdicts, lesson, variant, guide) };
}
