/** Text descriptions of network rules. */
import { unreachable } from '../base/assert.ts';
import type { Range, Ratio } from '../base/integers.ts';
import { timeWords } from '../base/time.ts';
import type { Between, Latency, Rule } from '../network/rules.ts';

/** "loss 1 in 50 from A to B" */
export function describeRule(rule: Rule): string {
  return `${habitOf(rule)}${placeOf(rule)}`;
}

/** "3 in 10" */
export function ratioWords({ num, of }: Ratio): string {
  return `${num} in ${of}`;
}

/** "1 ms to 5 ms" */
export function rangeWords({ low, high }: Range): string {
  if (high === 0) return '0 ms';
  return low === high ? timeWords(low) : `${timeWords(low)} to ${timeWords(high)}`;
}

function habitOf(rule: Rule): string {
  switch (rule.type) {
    case 'latency':
      return `latency ${latencyWords(rule.latency)}`;
    case 'offset':
      return `each link slower by ${rangeWords(rule.range)}`;
    case 'loss':
      return `loss ${ratioWords(rule.chance)}`;
    case 'duplication':
      return `duplication ${ratioWords(rule.chance)}`;
    case 'reordering':
      return `reordering ${ratioWords(rule.chance)}`;
    case 'bandwidth':
      return `${rule.bytesPerSecond} bytes per second`;
    case 'capacity':
      return `at most ${rule.messages} messages in flight`;
    case 'connection':
      return `reconnection after ${rangeWords(rule.connect)}`;
    default:
      return unreachable(rule);
  }
}

function latencyWords(latency: Latency): string {
  switch (latency.shape) {
    case 'fixed':
      return timeWords(latency.micros);
    case 'uniform':
      return rangeWords(latency);
    case 'exponential':
      return `at least ${timeWords(latency.least)}, mean ${timeWords(latency.mean)}`;
    case 'bimodal': {
      const { usual, tail, chance } = latency;
      return `${rangeWords(usual)}, or ${rangeWords(tail)} with probability ${ratioWords(chance)}`;
    }
    default:
      return unreachable(latency);
  }
}

function placeOf({ from, to }: Between): string {
  return `${from === undefined ? '' : ` from ${from}`}${to === undefined ? '' : ` to ${to}`}`;
}
