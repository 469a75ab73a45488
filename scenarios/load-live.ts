/** Lazy loading of one live cluster, so that a visit fetches no other system's code. */
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import type { Settings } from '../sim-core/spec/spec.ts';
import type { LiveSystem } from './shared/live/system.ts';

const LOADERS = new Map<string, (parameters?: Settings) => Promise<LiveSystem>>([
  ['live/raft', loadRaft],
  ['live/store', async () => (await import('./store/live/system.ts')).store],
  ['live/kvs', async () => (await import('./kvs/live/system.ts')).kvs],
  ['live/rpc', async () => (await import('./rpc/live/system.ts')).rpc],
  ['live/ring', async () => (await import('./ring/live/system.ts')).ring],
]);

/** A live server continues a run only for the same scenario object. */
const scenarios = new Map<LiveSystem, Scenario>();

/** If the id is unknown, loads every cluster, so that the error message can suggest names. */
export async function loadLiveScenariosFor(
  id: string,
  parameters?: Settings,
): Promise<readonly Scenario[]> {
  const [system, { toScenario }] = await Promise.all([
    LOADERS.get(id)?.(parameters),
    import('./shared/live/system.ts'),
  ]);
  if (!system) return (await import('./live-scenarios.ts')).SCENARIOS;
  const scenario = scenarios.get(system) ?? toScenario(system);
  scenarios.set(system, scenario);
  return [scenario];
}

/** The code that reads given logs has 9 kB, which most visits do not need. */
async function loadRaft(parameters?: Settings): Promise<LiveSystem> {
  if (parameters && !parameters['logs']) return (await import('./raft/live/system.ts')).raft;
  return (await import('./raft/live/from-logs.ts')).raftFromLogs;
}
