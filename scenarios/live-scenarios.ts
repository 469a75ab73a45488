/** The live clusters as scenarios. They are not in the lists of lessons, and load on demand. */
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { kvs } from './kvs/live/system.ts';
import { raftFromLogs } from './raft/live/from-logs.ts';
import { ring } from './ring/live/system.ts';
import { rpc } from './rpc/live/system.ts';
import { store } from './store/live/system.ts';
import { toScenario } from './shared/live/system.ts';

export const SCENARIOS: readonly Scenario[] = [raftFromLogs, store, kvs, rpc, ring].map(toScenario);
