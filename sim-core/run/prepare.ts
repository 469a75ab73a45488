/**
 * Run preparation. Validates an untrusted spec against its scenario, fills in defaults and builds
 * the cluster.
 */
import { ok, wrong, type Result } from '../base/result.ts';
import { checkInterventions, checkScript } from './check-script.ts';
import { findLesson, resolveSpec } from './resolve.ts';
import { builtOf } from './run.ts';
import type { Built, Scenario } from './scenario.ts';
import type { LooseSpec } from './schema.ts';
import type { RunSpec } from './spec.ts';
import { findStaleEdits, type SkippedEdit } from './stale-edits.ts';
import { stepsOf } from './steps.ts';

export interface Prepared {
  readonly scenario: Scenario;
  readonly spec: RunSpec;
  readonly built: Built;
  /** Edits of a released link that no longer apply. `spec` does not contain them. */
  readonly skipped: readonly SkippedEdit[];
}

export function prepareRun(scenarios: readonly Scenario[], asked: LooseSpec): Result<Prepared> {
  const scenario = findScenario(asked.scenario, scenarios);
  if (!scenario.ok) return scenario;
  const spec = resolveSpec(asked, scenario.value.lesson);
  if (!spec.ok) return spec;
  const { scenario: id, variant } = spec.value;
  if (stepsOf(spec.value)?.smallest && !scenario.value.smallest?.(variant)) {
    const none = `the variant “${variant}” of ${id} has none`;
    return wrong(`These steps require a minimal model, but ${none}.`);
  }
  const built = builtOf(scenario.value, spec.value);
  const script = checkScript(built.script, built.nodes);
  if (!script.ok) return script;
  const skipped = findStaleEdits(spec.value, built);
  const remaining = spec.value.interventions.filter((one) => {
    return !skipped.some(({ intervention }) => intervention === one);
  });
  const interventions = checkInterventions(remaining, built.nodes, built.script);
  if (!interventions.ok) return interventions;
  return ok({
    scenario: scenario.value,
    spec: { ...spec.value, interventions: remaining },
    built,
    skipped,
  });
}

export function findScenario(id: string, scenarios: readonly Scenario[]): Result<Scenario> {
  const found = scenarios.find(({ lesson }) => lesson.id === id);
  if (found) return ok(found);
  const lesson = findLesson(
    id,
    scenarios.map((known) => known.lesson),
  );
  return lesson.ok ? wrong(`Unknown lesson ${id}.`) : lesson;
}
