/**
 * Decisions within one action: the options that state machines pick, and the crash point at which a
 * node crashes. A timed run draws them. A step lists them, so the model checker can try each
 * combination, and a link can repeat one.
 *
 * A crash point lies between two outputs of a step. An output is a message, a disk write or the end
 * of an operation. The crash points of an action are numbered from 1.
 */
import { isDrawHit, uniformBelow } from '../../base/random/integers.ts';
import { canonical } from '../../base/json.ts';
import { at, type Instant } from '../../base/time.ts';
import { wallClock } from './clock.ts';
import { CONFLICTING_CHOICE, DRAWN } from '../parts/effects.ts';
import type { Answers, Effect, Payload, Request } from '../parts/effects.ts';
import { isCrashAllowed } from './fault-schedule.ts';
import { nextCount } from './inbox.ts';
import type { Decisions } from '../schedule/interventions.ts';
import type { PartState, World } from './world.ts';

/** No time passes in a search, but it may decide the time that a step reads. */
export interface SearchDecisions extends Decisions {
  readonly at?: number;
}

/** The decisions of the current action. */
export interface DecisionLog {
  /** The value of `World.happened` during the action. */
  readonly action: number;
  /** The decisions of the action's step, or null in a timed run. */
  readonly given: SearchDecisions | null;
  /** True if a choice that is not given takes its first option. Otherwise it is drawn. */
  readonly takesFirst: boolean;
  readonly choices: { readonly options: readonly string[]; readonly picked: string }[];
  /** Number of crash points passed so far. */
  crashPoints: number;
}

/**
 * The shared choices that a run has made, by `$` and key. They are part of the model checker's
 * state, so no search, replay or shrunk run can give one key two results.
 */
export type SharedChoices = {
  readonly [key: string]: {
    readonly weights: { readonly [option: string]: number };
    readonly picked: string;
  };
};

/** Sets the decisions of the action that is about to be performed. */
export function giveDecisions(
  world: World,
  given: SearchDecisions | null,
  takesFirst = false,
): void {
  world.decisions = { action: world.happened, given, takesFirst, choices: [], crashPoints: 0 };
}

/** Returns the decisions that the current action has made. */
export function readDecisions(world: World): Decisions {
  const { choices, crashPoints, given } = getLog(world);
  const { crashAt = Infinity } = given ?? {};
  return {
    ...(choices.length > 0 && { choices: choices.map(({ picked }) => picked) }),
    ...(crashAt <= crashPoints && { crashAt }),
  };
}

/** Returns the answers so far, plus the answer to this request. */
export function answerRequest(
  world: World,
  part: PartState,
  request: Request,
  answers: Answers,
): Answers {
  const { node, address } = part;
  switch (request.for) {
    case 'choice':
      return { ...answers, choices: [...(answers.choices ?? []), choose(world, part, request)] };
    case 'clock':
      return { ...answers, clock: wallClock(node.clock, readTime(world)) };
    case 'trueTime':
      return { ...answers, trueTime: readTime(world) };
    case 'random': {
      if (!answers.enumerates && enumerates(world)) return { ...answers, enumerates: true };
      const n = nextCount(node, `${RANDOM_COUNTER}${address}`);
      return { ...answers, random: world.choices.u32('random', address, n) };
    }
  }
}

function readTime(world: World): Instant {
  const { takesFirst, given } = getLog(world);
  return takesFirst && given?.at !== undefined ? at(given.at) : world.now;
}

/** A search enumerates small random ranges. Its steps list the values, and other runs draw them. */
function enumerates(world: World): boolean {
  const { takesFirst, given } = getLog(world);
  if (takesFirst || given?.choices?.some((one) => one.startsWith(DRAWN))) return true;
  return world.spec.interventions.some((one) => one.do === 'draws' && one.enumerates);
}

/** Prefix of the node counters that number the draws for `random` requests. */
export const RANDOM_COUNTER = 'random ';

/** Returns the number of the crash point after this effect if the node crashes there, or null. */
export function passCrashPoint(
  world: World,
  part: PartState,
  effects: readonly Effect[],
  index: number,
): number | null {
  const { chance, afterSending } = part.spec.crashPoints ?? {};
  const effect = effects[index];
  if (effect === undefined || !isOutput(effect)) return null;
  const isNamed = afterSending !== undefined && getMessage(effect)?.type === afterSending;
  if (!isNamed && effects.findLastIndex(isOutput) === index) return null;
  const log = getLog(world);
  const point = ++log.crashPoints;
  if (log.given) return log.given.crashAt === point ? point : null;
  const { node, address } = part;
  const isCandidate = chance !== undefined && (isNamed || afterSending === undefined);
  if (!isCandidate || node.counters.has(CRASHED) || world.core !== null) return null;
  // Every fault of a step-by-step run is a step, even if the run continues after its last step.
  if (world.spec.interventions.some((one) => one.do === 'steps')) return null;
  if (!isCrashAllowed(world, node.name)) return null;
  const draw = world.choices.u32('crash point', address, nextCount(node, 'crash point'));
  if (!isDrawHit(chance, draw)) return null;
  node.counters.set(CRASHED, 1);
  return point;
}

/** Describes the outputs among these effects, for the event of the crash that prevents them. */
export function listOutputs(effects: readonly Effect[]): Payload[] {
  return effects.filter(isOutput).map((effect) => {
    const { type, to = '' } = getMessage(effect) ?? {};
    return { effect: effect.type, ...(type !== undefined && { type, to: to.split('/')[0] ?? '' }) };
  });
}

/** Name of the counter that limits a node to one random mid-step crash. */
const CRASHED = 'crashed mid-step';

function getLog(world: World): DecisionLog {
  if (world.decisions.action !== world.happened) giveDecisions(world, null);
  return world.decisions;
}

type ChoiceRequest = Extract<Request, { readonly for: 'choice' }>;

function choose(world: World, { node, address }: PartState, request: ChoiceRequest): string {
  if (request.shared !== undefined) return chooseShared(world, request.shared, request);
  return pickOption(world, request, address, nextCount(node, `choice ${address}`));
}

/** The first request with a key decides. Later ones have that result as their only option. */
function chooseShared(world: World, key: string, request: ChoiceRequest): string {
  const name = `$${key}`;
  const weights = Object.fromEntries(
    request.options.map((option, index) => [option, request.weights[index] ?? 0]),
  );
  const earlier = world.sharedChoices[name];
  if (earlier === undefined) {
    const picked = pickOption(world, request, name, 0);
    world.sharedChoices = { ...world.sharedChoices, [name]: { weights, picked } };
    return picked;
  }
  const isSame = canonical(weights) === canonical(earlier.weights);
  const picked = isSame ? earlier.picked : CONFLICTING_CHOICE;
  getLog(world).choices.push({ options: [picked], picked });
  return picked;
}

/** A given choice may not be among the options, because shrinking has removed an earlier step. */
function pickOption(world: World, request: ChoiceRequest, key: string, counter: number): string {
  const { options, weights } = request;
  const log = getLog(world);
  let index = options.indexOf(log.given?.choices?.[log.choices.length] ?? '');
  if (index < 0 && !log.takesFirst) {
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    let rest = uniformBelow(total, world.choices.u32('choice', key, counter));
    index = weights.findIndex((weight) => (rest -= weight) < 0);
  }
  const picked = options[Math.max(0, index)] ?? '';
  log.choices.push({ options, picked });
  return picked;
}

function isOutput({ type }: Effect): boolean {
  return type === 'send' || type === 'reply' || type === 'persist' || type === 'end';
}

/** A part with crash points sends one message per effect. */
function getMessage(effect: Effect): { readonly type: string; readonly to?: string } | undefined {
  if (effect.type === 'send') return effect.params[0];
  return effect.type === 'reply' && 'type' in effect.params ? effect.params : undefined;
}
