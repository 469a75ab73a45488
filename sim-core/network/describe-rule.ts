/** Text descriptions of network rules. */
import { unreachable } from '../base/assert.ts';
import type { Range, Ratio } from '../base/random/integers.ts';
import { formatTime } from '../base/time.ts';
import type { LinkFilter, Latency, Rule } from './rules.ts';

/** More links with the same rule are counted instead of named. */
const MAX_NAMED_LINKS = 2;

/** "loss 1 in 50 from A to B, duplication 1 in 10 on 6 links" */
export function describeRules(rules: readonly Rule[]): string {
  const effects = [...new Set(rules.map(describeEffect))];
  const phrases = effects.flatMap((effect) => {
    const alike = rules.filter((rule) => describeEffect(rule) === effect);
    const scopes = [...new Set(alike.map(describeScope))];
    const areLinks = alike.every(({ from, to }) => from !== undefined && to !== undefined);
    const isCounted = areLinks && scopes.length > MAX_NAMED_LINKS;
    return (isCounted ? [` on ${scopes.length} links`] : scopes).map((scope) => effect + scope);
  });
  return phrases.join(', ');
}

/** "3 in 10" */
export function formatRatio({ num, of }: Ratio): string {
  return `${num} in ${of}`;
}

/** "1 ms to 5 ms" */
export function formatRange({ low, high }: Range): string {
  if (high === 0) return '0 ms';
  return low === high ? formatTime(low) : `${formatTime(low)} to ${formatTime(high)}`;
}

function describeEffect(rule: Rule): string {
  switch (rule.type) {
    case 'latency':
      return `latency ${describeLatency(rule.latency)}`;
    case 'offset':
      return `each link slower by ${formatRange(rule.range)}`;
    case 'loss':
    case 'duplication':
    case 'reordering':
      return rule.chance.of === 100
        ? `${rule.chance.num}% ${rule.type}`
        : `${rule.type} ${formatRatio(rule.chance)}`;
    case 'bandwidth':
      return `${rule.bytesPerSecond} bytes per second`;
    case 'capacity':
      return `at most ${rule.messages} messages in flight`;
    case 'connection':
      return `a reconnection takes ${formatRange(rule.connect)}`;
    default:
      return unreachable(rule);
  }
}

function describeLatency(latency: Latency): string {
  switch (latency.shape) {
    case 'fixed':
      return formatTime(latency.micros);
    case 'uniform':
      return formatRange(latency);
    case 'exponential':
      return `at least ${formatTime(latency.least)}, mean ${formatTime(latency.mean)}`;
    case 'bimodal': {
      const { usual, tail, chance } = latency;
      return (
        `${formatRange(usual)}, or ${formatRange(tail)} with ` +
        `probability ${formatRatio(chance)}`
      );
    }
    default:
      return unreachable(latency);
  }
}

function describeScope({ from, to }: LinkFilter): string {
  return `${from === undefined ? '' : ` from ${from}`}${to === undefined ? '' : ` to ${to}`}`;
}
