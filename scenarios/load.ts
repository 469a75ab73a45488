/**
 * Lazy loading of scenarios, one family at a time. All code is loaded before a run starts, never
 * during it.
 */
import type { Family } from '../sim-core/lesson/family.ts';
import type { Lesson } from '../sim-core/lesson/lesson.ts';
import { isLiveId } from '../sim-core/lesson/live.ts';
import { isModelId } from '../sim-core/spec/model-id.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import type { Settings } from '../sim-core/spec/spec.ts';
import type { LiveSystem } from './shared/live/system.ts';
import { SYSTEMS } from './systems.ts';
import { getOrAdd } from '../sim-core/base/get-or-add.ts';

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
  const [family, name] = id.split('/');
  if (isLiveId(id)) {
    const loading = findSystem(name)?.live?.(parameters);
    const found = loading ? [await toLiveScenario(loading)] : [];
    return found[0]?.lesson.id === id ? found : loadLiveScenarios();
  }
  const { SCENARIOS = [] } = (await findSystem(family)?.scenarios()) ?? {};
  return SCENARIOS.some(({ lesson }) => lesson.id === id) ? SCENARIOS : loadAvailable();
}

/** Loads every family's texts, without state machines. */
export async function loadFamilies(): Promise<readonly Family[]> {
  const loaded = await Promise.all(Object.values(SYSTEMS).map((system) => system.family()));
  return loaded.map(({ FAMILY }) => FAMILY);
}

export async function loadLessons(): Promise<readonly Lesson[]> {
  return (await loadFamilies()).flatMap(({ lessons }) => lessons);
}

/** Loads every lesson's scenario, in catalogue order. */
export async function loadAllScenarios(): Promise<readonly Scenario[]> {
  const families = await Promise.all(Object.values(SYSTEMS).map((system) => system.scenarios()));
  return families.flatMap(({ SCENARIOS }) => SCENARIOS);
}

/** Loads the standalone models, which no list of lessons contains. */
export async function loadModelScenarios(): Promise<readonly Scenario[]> {
  return (await import('./models/scenarios.ts')).SCENARIOS;
}

/** Loads the live clusters, which no list of lessons contains either. */
export async function loadLiveScenarios(): Promise<readonly Scenario[]> {
  const loading = Object.values(SYSTEMS).flatMap((system) => system.live?.() ?? []);
  return Promise.all(loading.map(toLiveScenario));
}

function findSystem(name = ''): (typeof SYSTEMS)[string] | undefined {
  return Object.hasOwn(SYSTEMS, name) ? SYSTEMS[name] : undefined;
}

async function loadAvailable(): Promise<readonly Scenario[]> {
  const families = await Promise.allSettled(Object.values(SYSTEMS).map((one) => one.scenarios()));
  return families.flatMap((family) =>
    family.status === 'fulfilled' ? family.value.SCENARIOS : [],
  );
}

/** A live server continues a run only for the same scenario object. */
const liveScenarios = new Map<LiveSystem, Scenario>();

async function toLiveScenario(loading: Promise<LiveSystem>): Promise<Scenario> {
  const [system, { toScenario }] = await Promise.all([loading, import('./shared/live/system.ts')]);
  return getOrAdd(liveScenarios, system, () => toScenario(system));
}
