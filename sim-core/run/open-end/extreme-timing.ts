/**
 * The corners of a declared timing, which even a long run is too short to draw. A claim may need a
 * long streak of prompt or late replies, or a timer at its shortest.
 */
import type { Choices } from '../../base/random/choices.ts';
import type { Micros } from '../../base/time.ts';
import { rulesChanged } from '../../kernel/world/transport.ts';
import type { World } from '../../kernel/world/world.ts';
import type { Rule } from '../../network/rules.ts';

const GREATEST_DRAW = 0xffff_ffff;

/** The length of each period of extreme timing. A run with a precedent gets the shorter one. */
export const EXTREME_EVENTS = { short: 500, long: 2000 };

/** A loop whose least delay is 0 would stop the time. It takes this many rounds at one instant. */
const MAX_REPEATS = 10;

/** Gives a timer or a message its least time, its greatest time, or either. */
type Extreme = (draw: number) => number;

const least: Extreme = () => 0;
const greatest: Extreme = () => GREATEST_DRAW;
const either: Extreme = (draw) => (draw % 2) * GREATEST_DRAW;

/** Returns the draws for each period of extreme timing. */
export function listExtremeTimings(usual: Choices): Choices[] {
  return [
    createQuietTiming(usual),
    withTiming(usual, least, least),
    withTiming(usual, greatest, least),
    withTiming(usual, either, either),
  ];
}

/** Rare orders bring loops together, and their longest timers then leave the longest silence. */
export function createQuietTiming(usual: Choices): Choices {
  return withTiming(usual, least, greatest);
}

/** From now on, no message is lost by chance. */
export function applyTiming(world: World, choices: Choices): void {
  const repeats = new Map<string, { at: Micros; count: number }>();
  world.choices = {
    u32(domain, key, counter) {
      if (domain !== 'timer' && domain !== 'latency') return choices.u32(domain, key, counter);
      const last = repeats.get(key);
      const count = last?.at === world.now ? last.count + 1 : 0;
      repeats.set(key, { at: world.now, count });
      return count < MAX_REPEATS ? choices.u32(domain, key, counter) : GREATEST_DRAW;
    },
  };
  world.rules = world.rules.filter((rule) => !isRandomLoss(rule));
  rulesChanged(world);
}

function withTiming(usual: Choices, latency: Extreme, timer: Extreme): Choices {
  return {
    u32(domain, key, counter) {
      const draw = usual.u32(domain, key, counter);
      if (domain === 'timer') return timer(draw);
      // A low draw picks the tail.
      if (domain === 'tail') return GREATEST_DRAW - latency(draw);
      return domain === 'latency' ? latency(draw) : draw;
    },
  };
}

function isRandomLoss(rule: Rule): boolean {
  return rule.type === 'loss' && rule.chance.num > 0 && rule.chance.num < rule.chance.of;
}
