/** The live clusters as scenarios. They are not in the lists of lessons, and load on demand. */
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { kvs } from './kvs.ts';
import { raft } from './raft.ts';
import { ring } from './ring/system.ts';
import { rpc } from './rpc.ts';
import { store } from './store.ts';
import { toScenario } from './system.ts';

export const SCENARIOS: readonly Scenario[] = [raft, store, kvs, rpc, ring].map(toScenario);
