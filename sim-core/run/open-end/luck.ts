/**
 * The best case of a declared network. A claim may need a long streak of prompt replies, which even
 * a long run is too short to draw.
 */
import { rulesChanged } from '../../kernel/transport.ts';
import type { World } from '../../kernel/world.ts';
import type { Rule } from '../../network/rules.ts';

/** From now on, no message is lost by chance, and each takes the least time. */
export function makeNetworkLucky(world: World): void {
  world.rules = world.rules.flatMap(toBestCase);
  rulesChanged(world);
}

function toBestCase(rule: Rule): Rule[] {
  if (rule.type === 'loss') return rule.chance.num < rule.chance.of ? [] : [rule];
  if (rule.type !== 'latency') return [rule];
  const { latency } = rule;
  if (latency.shape !== 'uniform' && latency.shape !== 'bimodal') return [rule];
  const { low } = latency.shape === 'uniform' ? latency : latency.usual;
  return [{ ...rule, latency: { shape: 'fixed', micros: low } }];
}
