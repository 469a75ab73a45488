/**
 * Lazy loading of scenarios, one family at a time. Only the files named `load.ts` are
 * asynchronous. All code is loaded before a run starts, never during it.
 */
import { isLiveId } from '../sim-core/lesson/live.ts';
import { isModelId } from '../sim-core/spec/model-id.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import type { Settings } from '../sim-core/spec/spec.ts';
import { loadLiveScenariosFor } from './load-live.ts';
import { LOADERS } from './loaders.ts';

/**
 * Loads the family that contains a scenario. If the id is unknown, loads every family that can be
 * loaded, so that the error message can suggest names.
 * @param parameters if given, the scenario may lack code that a run with them does not need
 */
export async function loadScenariosFor(
  id: string,
  parameters?: Settings,
): Promise<readonly Scenario[]> {
  if (isModelId(id)) return loadModelScenarios();
  if (isLiveId(id)) return loadLiveScenariosFor(id, parameters);
  const family = id.slice(0, Math.max(0, id.indexOf('/')));
  const load = Object.entries(LOADERS).find(([name]) => name === family)?.[1];
  const { SCENARIOS = [] } = (await load?.()) ?? {};
  return SCENARIOS.some(({ lesson }) => lesson.id === id) ? SCENARIOS : loadAvailable();
}

/** Loads the standalone models, which no list of lessons contains. */
export async function loadModelScenarios(): Promise<readonly Scenario[]> {
  return (await import('./models/scenarios.ts')).SCENARIOS;
}

/** Loads the live clusters, which no list of lessons contains either. */
export async function loadLiveScenarios(): Promise<readonly Scenario[]> {
  return (await import('./live-scenarios.ts')).SCENARIOS;
}

async function loadAvailable(): Promise<readonly Scenario[]> {
  const families = await Promise.allSettled(Object.values(LOADERS).map((load) => load()));
  return families.flatMap((family) =>
    family.status === 'fulfilled' ? family.value.SCENARIOS : [],
  );
}

/** Loads every lesson's scenario, in catalogue order. */
export async function loadAllScenarios(): Promise<readonly Scenario[]> {
  const families = await Promise.all(Object.values(LOADERS).map((load) => load()));
  return families.flatMap(({ SCENARIOS }) => SCENARIOS);
}
