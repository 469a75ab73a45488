/** Loads code with an old mark a second time, under today's rules. */
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { unpackCode } from '../sim-core/spec/protocol-code.ts';
import { hasOldRules, upgradeCode } from '../sim-core/spec/protocol-link.ts';
import { loadProtocolSource } from './load-source.ts';

/** Adds `today`, which also gives the question's answer key. Other scenarios are unchanged. */
export async function addToday<Loaded extends Scenario>(
  scenario: Loaded,
  isTrusted: boolean,
): Promise<Loaded> {
  const { code = '' } = scenario.lesson;
  if (!hasOldRules(code)) return scenario;
  const source = unpackCode(code);
  const today = source.ok
    ? await loadProtocolSource(source.value, upgradeCode(code), isTrusted)
    : source;
  return { ...scenario, today };
}
