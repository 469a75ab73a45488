/** Lazy loading of one live cluster, so that a visit fetches no other system's code. */
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { LiveSystem } from './system.ts';

const LOADERS = new Map<string, () => Promise<LiveSystem>>([
  ['live/raft', async () => (await import('./raft.ts')).raft],
  ['live/store', async () => (await import('./store.ts')).store],
  ['live/kvs', async () => (await import('./kvs.ts')).kvs],
  ['live/rpc', async () => (await import('./rpc.ts')).rpc],
  ['live/ring', async () => (await import('./ring/system.ts')).ring],
]);

/** A live server continues a run only for the same scenario object. */
const scenarios = new Map<LiveSystem, Scenario>();

/** If the id is unknown, loads every cluster, so that the error message can suggest names. */
export async function loadLiveScenariosFor(id: string): Promise<readonly Scenario[]> {
  const [system, { toScenario }] = await Promise.all([LOADERS.get(id)?.(), import('./system.ts')]);
  if (!system) return (await import('./scenarios.ts')).SCENARIOS;
  const scenario = scenarios.get(system) ?? toScenario(system);
  scenarios.set(system, scenario);
  return [scenario];
}
