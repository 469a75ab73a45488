/**
 * The corners of a declared timing, which even a long run is too short to draw. A claim may need a
 * long streak of prompt replies, or one timer at its shortest while another is at its longest.
 */
import type { Choices } from '../../base/choices.ts';
import { rulesChanged } from '../../kernel/transport.ts';
import type { World } from '../../kernel/world.ts';
import type { Rule } from '../../network/rules.ts';

const GREATEST_DRAW = 0xffff_ffff;

/** Returns the draws for each period of luck. */
export function listLuckyDraws(usual: Choices): Choices[] {
  return [withLeastLatency(usual), withExtremeTiming(usual)];
}

/** From now on, no message is lost by chance. */
export function makeLucky(world: World, choices: Choices): void {
  world.choices = choices;
  world.rules = world.rules.filter((rule) => !isRandomLoss(rule));
  rulesChanged(world);
}

/** Each timer and each message takes either its least or its greatest time. */
export function withExtremeTiming(usual: Choices): Choices {
  return {
    u32(domain, key, counter) {
      const draw = usual.u32(domain, key, counter);
      const isTiming = domain === 'timer' || domain === 'latency' || domain === 'tail';
      return isTiming ? (draw % 2) * GREATEST_DRAW : draw;
    },
  };
}

function withLeastLatency(usual: Choices): Choices {
  return {
    u32(domain, key, counter) {
      if (domain === 'tail') return GREATEST_DRAW;
      return domain === 'latency' ? 0 : usual.u32(domain, key, counter);
    },
  };
}

export function hasRandomLoss({ rules }: World): boolean {
  return rules.some(isRandomLoss);
}

function isRandomLoss(rule: Rule): boolean {
  return rule.type === 'loss' && rule.chance.num > 0 && rule.chance.num < rule.chance.of;
}
