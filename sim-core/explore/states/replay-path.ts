/**
 * Replay of a path through the state space as a real run. States omit the sequence numbers of
 * messages and timers, but a run's steps are named by them. A fresh world therefore follows the
 * path and supplies the names. A violation is shown as this step-driven run, with the claim's own
 * verdict.
 */
import { assert } from '../../base/assert.ts';
import { canonical } from '../../base/json.ts';
import { createMonitors, type Claim, type Verdict } from '../../checkers/claims/claim.ts';
import { readDecisions } from '../../kernel/world/decisions.ts';
import { closeOperations } from '../../kernel/world/emit.ts';
import type { QueueEntry } from '../../kernel/schedule/event-queue.ts';
import type { ScheduledChoice } from '../../kernel/schedule/scheduler.ts';
import { getActionName, type PendingAction } from '../../kernel/world/perform.ts';
import { standardStepper, type Stepper } from '../../kernel/parts/stepper.ts';
import type { World } from '../../kernel/world/world.ts';
import type { MinimalModel } from '../../lesson/scenario.ts';
import { isPlainStart } from '../../spec/steps.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { identifyAction, type Move } from './moves.ts';
import { toAction, executeAction, createUntimedWorld } from './untimed-world.ts';

export interface PathReplay {
  readonly steps: readonly ScheduledChoice[];
  /** The world after the last step. */
  readonly world: World;
  /**
   * Ends the run after the last step and returns its verdicts. `cut` is true if the run could have
   * continued.
   */
  verdicts(cut?: boolean): readonly Verdict[];
}

export interface ReplayOptions {
  readonly seed: number;
  readonly claims?: readonly Claim[];
  readonly stepper?: Stepper;
  readonly onEvent?: (event: TraceEvent) => void;
}

export function replayPath(
  config: MinimalModel,
  path: readonly Move[],
  options: ReplayOptions,
): PathReplay {
  const { seed, claims = [], stepper = standardStepper(), onEvent } = options;
  const monitors = createMonitors(claims);
  const event = (one: TraceEvent): void => {
    monitors.see(one);
    onEvent?.(one);
  };
  const recorder = { ...monitors.recorder, event };
  const lateStarts = config.nodes
    .map(({ name }) => name)
    .filter((name) => path.some(({ text }) => text === canonical(['start', name])));
  const world = createUntimedWorld(config, { seed, stepper, recorder, lateStarts });
  const steps = path.flatMap((move, index) => {
    // With `messages: 'kept'`, the path may deliver a message again later, so this delivery must
    // leave a copy.
    const arrivesAgain = () => path.slice(index + 1).some(({ text }) => text === move.text);
    const isKept = config.messages === 'kept' && 'fate' in move.does && arrivesAgain();
    // A user's code can hide state from the guards. `gaps.ts` rejects steps that prove nothing.
    if (config.derived && !('fault' in move.does) && !findEntry(world, move.text)) return [];
    const { events } = world;
    const step = executeMove(world, isKept ? { ...move, does: { fate: 'duplicate' } } : move);
    // A scripted fault that does not apply is not a step. Neither is work for a crashed node.
    return world.events > events && !isPlainStart(step) ? [step] : [];
  });
  const verdicts = (cut = false) => {
    if (!cut) closeOperations(world);
    return monitors.verdicts({ events: world.events, cut, isAtRest: !cut });
  };
  return { steps, world, verdicts };
}

/** Executes a move. Among equal messages, it takes the one that was sent first. */
function executeMove(world: World, move: Move): ScheduledChoice {
  const { at } = move.decisions ?? {};
  return { ...executePlainMove(world, move), ...readDecisions(world), ...(at && { at }) };
}

function executePlainMove(world: World, { does, text, decisions }: Move): ScheduledChoice {
  if ('fault' in does) {
    executeAction(world, toAction(does.fault), 'deliver', decisions);
    return does;
  }
  const entry = findEntry(world, text);
  assert(entry !== undefined, 'every move on a path must be possible in a real run');
  const { action } = entry;
  const fate = 'fate' in does ? does.fate : 'deliver';
  const take = getActionName(action);
  world.queue.remove(entry);
  executeAction(world, action, fate, decisions);
  if (action.happens === 'fault') return { fault: action.fault };
  return fate === 'deliver' ? { take } : { take, fate };
}

function findEntry({ queue }: World, text: string): QueueEntry<PendingAction> | undefined {
  const pending = queue.pending().sort((a, b) => a.seq - b.seq || a.copy - b.copy);
  return pending.find(({ action }) => identifyAction(action) === text);
}
