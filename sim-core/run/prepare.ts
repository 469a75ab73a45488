/**
 * Run preparation. Validates an untrusted spec against its scenario, fills in defaults and builds
 * the cluster.
 */
import { ok, err, type Result } from '../base/result.ts';
import { checkInterventions, checkScript } from './check-script.ts';
import { findLesson, resolveSpec } from '../lesson/resolve.ts';
import { buildCluster, getFixedParameters, getModelOfRun, getParameters, getTexts } from './run.ts';
import {
  getLivenessModel,
  type Cluster,
  type MinimalModel,
  type Scenario,
} from '../lesson/scenario.ts';
import type { PartialSpec } from '../spec/schema.ts';
import type { Intervention, RunSpec } from '../spec/spec.ts';
import { applyNoFaults } from './own-faults.ts';
import { findStaleEdits, type SkippedEdit } from './stale-edits.ts';
import { findSteps } from '../spec/steps.ts';

export interface PreparedRun {
  readonly scenario: Scenario;
  readonly spec: RunSpec;
  readonly cluster: Cluster;
  /** Edits of a released link that no longer apply. `spec` does not contain them. */
  readonly skipped: readonly SkippedEdit[];
}

export function prepareRun(
  scenarios: readonly Scenario[],
  requested: PartialSpec,
): Result<PreparedRun> {
  const scenario = findScenario(requested.scenario, scenarios);
  if (!scenario.ok) return scenario;
  const spec = resolveSpec(requested, scenario.value.lesson);
  if (!spec.ok) return spec;
  const { scenario: id, variant } = spec.value;
  const steps = findSteps(spec.value);
  if (steps?.smallest) {
    const fixed = getFixedParameters(spec.value);
    const built = fixed && scenario.value.withParameters?.(fixed);
    if (built && !built.ok) return built;
    const model = getModelOfRun(scenario.value, spec.value);
    const none = `the variant “${variant}” of ${id} has none`;
    if (!model) return err(`These steps require a minimal model, but ${none}.`);
    const livenessModel = steps.loop === undefined ? null : getLivenessModel(model);
    if (livenessModel && !livenessModel.ok) return livenessModel;
  }
  const numbers = getParameters(scenario.value, spec.value);
  const error = scenario.value.findError?.(variant, numbers, getTexts(scenario.value, spec.value));
  if (error) return err(error);
  const cluster = buildCluster(scenario.value, spec.value);
  const script = checkScript(cluster.script, cluster.nodes);
  if (!script.ok) return script;
  const skipped = findStaleEdits(scenario.value, spec.value, cluster);
  const remaining = spec.value.interventions.filter((one) => {
    return !skipped.some(({ intervention }) => intervention === one);
  });
  const interventions = checkEdits(remaining, cluster);
  if (!interventions.ok) return interventions;
  return ok({
    scenario: scenario.value,
    spec: { ...spec.value, interventions: remaining },
    cluster,
    skipped,
  });
}

/** Checks that interventions fit a cluster and its script. */
export function checkEdits(
  edits: readonly Intervention[],
  cluster: Cluster,
): Result<readonly Intervention[]> {
  const { nodes, script, mayStop = [] } = applyNoFaults(cluster, edits);
  const mayExit = nodes.filter(({ parts }) => parts.some((one) => one.exits));
  return checkInterventions(edits, nodes, script, {
    mayStop,
    mayExit: mayExit.map(({ name }) => name),
  });
}

export function findScenario(id: string, scenarios: readonly Scenario[]): Result<Scenario> {
  const found = scenarios.find(({ lesson }) => lesson.id === id);
  if (found) return ok(found);
  const lesson = findLesson(
    id,
    scenarios.map((known) => known.lesson),
  );
  return lesson.ok ? err(`Unknown lesson ${id}.`) : lesson;
}

/** The configuration that a search of a variant uses. */
export interface Configuration {
  readonly config: MinimalModel;
  /** False if the variant has no minimal model. Its state space is then unlikely to be finite. */
  readonly isMinimalModel: boolean;
}

/**
 * Returns the variant's minimal model, or else the lesson's own cluster. A scripted fault may then
 * occur at any time after its trigger.
 */
export function getConfiguration(
  scenario: Scenario,
  { variant, parameters }: Pick<RunSpec, 'variant' | 'parameters'>,
): Configuration {
  const model = scenario.minimalModel?.(variant, getParameters(scenario, { variant, parameters }));
  if (model) return { config: model, isMinimalModel: true };
  const config = { ...buildCluster(scenario, { variant, parameters }), disabled: [] };
  return { config, isMinimalModel: false };
}
