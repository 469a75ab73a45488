/**
 * The list of systems, in teaching order. Each folder loads on demand, so that a run fetches only
 * its own system's code.
 */
import type { Family } from '../sim-core/lesson/family.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import type { Settings } from '../sim-core/spec/spec.ts';
import type { LiveSystem } from './shared/live/system.ts';

interface System {
  /** The lessons' texts, without state machines. */
  family(): Promise<{ readonly FAMILY: Family }>;
  scenarios(): Promise<{ readonly SCENARIOS: readonly Scenario[] }>;
  /** @param parameters if given, the cluster may lack code that a run with them does not need */
  live?(parameters?: Settings): Promise<LiveSystem>;
}

/** By folder, which is also the first part of each lesson's id. */
export const SYSTEMS: Readonly<Record<string, System>> = {
  store: {
    family: () => import('./store/family.ts'),
    scenarios: () => import('./store/scenarios.ts'),
    live: async () => (await import('./store/live/system.ts')).store,
  },
  kvs: {
    family: () => import('./kvs/family.ts'),
    scenarios: () => import('./kvs/scenarios.ts'),
    live: async () => (await import('./kvs/live/system.ts')).kvs,
  },
  raft: {
    family: () => import('./raft/family.ts'),
    scenarios: () => import('./raft/scenarios.ts'),
    // The code that reads given logs has 9 kB, which most visits do not need.
    live: async (parameters) =>
      parameters && !parameters['logs']
        ? (await import('./raft/live/system.ts')).raft
        : (await import('./raft/live/from-logs.ts')).raftFromLogs,
  },
  rpc: {
    family: () => import('./rpc/family.ts'),
    scenarios: () => import('./rpc/scenarios.ts'),
    live: async () => (await import('./rpc/live/system.ts')).rpc,
  },
  pubsub: {
    family: () => import('./pubsub/family.ts'),
    scenarios: () => import('./pubsub/scenarios.ts'),
  },
  ring: {
    family: () => import('./ring/family.ts'),
    scenarios: () => import('./ring/scenarios.ts'),
    live: async () => (await import('./ring/live/system.ts')).ring,
  },
  locks: {
    family: () => import('./locks/family.ts'),
    scenarios: () => import('./locks/scenarios.ts'),
  },
  queries: {
    family: () => import('./queries/family.ts'),
    scenarios: () => import('./queries/scenarios.ts'),
  },
  proxy: {
    family: () => import('./proxy/family.ts'),
    scenarios: () => import('./proxy/scenarios.ts'),
  },
  classics: {
    family: () => import('./classics/family.ts'),
    scenarios: () => import('./classics/scenarios.ts'),
  },
};
