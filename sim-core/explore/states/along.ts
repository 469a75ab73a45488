/**
 * Replay of a path through the state space as a real run. States omit the sequence numbers of
 * messages and timers, but a run's steps are named by them. A fresh world therefore follows the
 * path and supplies the names. A violation is shown as this step-driven run, with the claim's own
 * verdict.
 */
import { assert } from '../../base/assert.ts';
import { judge, type Claim, type Verdict } from '../../checkers/claim.ts';
import { closeOperations } from '../../kernel/emit.ts';
import type { ScheduledChoice } from '../../kernel/order.ts';
import { nameOf } from '../../kernel/perform.ts';
import { standardStepper, type Stepper } from '../../kernel/stepper.ts';
import type { World } from '../../kernel/world.ts';
import type { Smallest } from '../../run/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { textOf, type Move } from './moves.ts';
import { asEntry, happen, timelessWorld } from './timeless-world.ts';

export interface RunAlong {
  readonly steps: readonly ScheduledChoice[];
  /** The world after the last step. */
  readonly world: World;
  /** Ends the run there. `cut`: the run could have continued. */
  verdicts(cut?: boolean): readonly Verdict[];
}

export interface Along {
  readonly seed: number;
  readonly claims?: readonly Claim[];
  readonly stepper?: Stepper;
  readonly onEvent?: (event: TraceEvent) => void;
}

export function runAlong(config: Smallest, path: readonly Move[], how: Along): RunAlong {
  const { seed, claims = [], stepper = standardStepper(), onEvent } = how;
  const court = judge(claims);
  const event = (one: TraceEvent): void => {
    court.see(one);
    onEvent?.(one);
  };
  const world = timelessWorld(config, { seed, stepper, recorder: { event } });
  const steps = path.flatMap((move, place) => {
    // If the model keeps messages, a message that arrives again later must leave a copy.
    const comesAgain = () => path.slice(place + 1).some(({ text }) => text === move.text);
    const isKept = config.messages === 'kept' && 'fate' in move.does && comesAgain();
    const { events } = world;
    const step = make(world, isKept ? { ...move, does: { fate: 'duplicate' } } : move);
    // A scripted fault that does not apply is not a step. Neither is work for a crashed node.
    return world.events > events ? [step] : [];
  });
  const verdicts = (cut = false) => {
    if (!cut) closeOperations(world);
    return court.verdicts({ events: world.events, cut });
  };
  return { steps, world, verdicts };
}

/** Executes a move. Among equal messages, it takes the one that was sent first. */
function make(world: World, { does, text }: Move): ScheduledChoice {
  if ('fault' in does) {
    happen(world, asEntry(does.fault));
    return does;
  }
  const pending = world.queue.pending().sort((a, b) => a.seq - b.seq || a.copy - b.copy);
  const entry = pending.find(({ action }) => textOf(action) === text);
  assert(entry !== undefined, 'every move on a path must be possible in a real run');
  const { action } = entry;
  const fate = 'fate' in does ? does.fate : 'deliver';
  const take = nameOf(action);
  world.queue.remove(entry);
  happen(world, action, fate);
  if (action.happens === 'fault') return { fault: action.fault };
  return fate === 'deliver' ? { take } : { take, fate };
}
