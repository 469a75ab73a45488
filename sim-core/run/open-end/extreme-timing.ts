/**
 * The corners of a declared timing, which even a long run is too short to draw. A claim may need a
 * long streak of prompt or late replies, or a timer at its shortest.
 */
import type { Choices } from '../../base/choices.ts';
import { rulesChanged } from '../../kernel/transport.ts';
import type { World } from '../../kernel/world.ts';
import type { Rule } from '../../network/rules.ts';

const GREATEST_DRAW = 0xffff_ffff;

/** The length of each period of extreme timing. */
export const EXTREME_EVENTS = 500;

/** Gives a timer or a message its least time, its greatest time, or either. */
type Extreme = (draw: number) => number;

const least: Extreme = () => 0;
const greatest: Extreme = () => GREATEST_DRAW;
const either: Extreme = (draw) => (draw % 2) * GREATEST_DRAW;

/** Returns the draws for each period of extreme timing. */
export function listExtremeTimings(usual: Choices): Choices[] {
  return [
    withTiming(usual, least, greatest),
    withTiming(usual, least, least),
    withTiming(usual, greatest, least),
    withTiming(usual, either, either),
  ];
}

/** From now on, no message is lost by chance. */
export function applyTiming(world: World, choices: Choices): void {
  world.choices = choices;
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
