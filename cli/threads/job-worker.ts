/** The commands' worker thread. It runs tasks about a user's protocol, or about any lesson. */
import { assert } from '../../sim-core/base/assert.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { guardFamily } from '../input/family-guard.ts';
import { getFamilyFolder, loadMatchingScenarios } from '../input/library.ts';
import { loadProtocolScenario, type ProtocolOrigin } from '../protocol/load.ts';
import { serveTasks } from './serve-tasks.ts';

/** The tasks of one protocol arrive together, so only the latest protocol is kept. */
let latest: { readonly origin: ProtocolOrigin; readonly scenario: Scenario } | undefined;

serveTasks(load, getFamilyFolder() === undefined ? undefined : guardFamily);

async function load(lesson: string, origin: ProtocolOrigin | null): Promise<readonly Scenario[]> {
  if (!origin) return loadMatchingScenarios(lesson);
  if (latest?.origin.code !== origin.code || latest.origin.isTrusted !== origin.isTrusted) {
    const loaded = await loadProtocolScenario(origin);
    assert(loaded.ok, 'a protocol that the command has loaded also loads in a worker');
    latest = { origin, scenario: loaded.value };
  }
  return [latest.scenario];
}
