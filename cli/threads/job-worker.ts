/** The commands' worker thread. It runs tasks about a user's protocol, or about any lesson. */
import { workerData } from 'node:worker_threads';
import { assert } from '../../sim-core/base/assert.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { guardFamily } from '../family-guard.ts';
import { getFamilyFolder, loadMatchingScenarios } from '../library.ts';
import { loadProtocolScenario, type ProtocolOrigin } from '../protocol/load.ts';
import { serveTasks } from './serve-tasks.ts';

// `ThreadPool` sets this.
const origin = workerData as ProtocolOrigin | null | undefined;
const protocol = origin && loadProtocolScenario(origin);

serveTasks(load, getFamilyFolder() === undefined ? undefined : guardFamily);

async function load(lesson: string): Promise<readonly Scenario[]> {
  if (!protocol) return loadMatchingScenarios(lesson);
  const loaded = await protocol;
  assert(loaded.ok, 'a protocol that the command has loaded also loads in a worker');
  return [loaded.value];
}
