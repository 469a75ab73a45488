/** A macrostep of one actor's machine, which XState computes, and the calls that it makes. */
import type { AnyActorScope, ExecutableActionObject } from 'xstate';
import type { Json } from '../../../base/json.ts';
import { LITERAL } from '../../../base/packed.ts';
import { parseDelayId, type MachineState } from '../../../kernel/stepper.ts';
import type { Actor } from './actor.ts';
import type { Args } from './chart.ts';
import type { DelayedEvents } from './delayed.ts';
import type { MachineResult } from '../../program/machine.ts';
import type { MachineStep } from './step.ts';

export interface Environment {
  readonly step: MachineStep;
  readonly delayed: DelayedEvents;
  /** The kernel's scope, which inspects the microsteps of the role's own machine. */
  readonly scope: AnyActorScope;
  /** Calls a function of this actor, and leaves its effects to the caller. */
  ask(actor: Actor, index: number, args: Args): MachineResult;
}

const UNINSPECTED = { _sendInspectionEvent(): void {} };

/** Updates the actor's state and outcome. */
export function takeMacrostep(
  environment: Environment,
  actor: Actor,
  compute: (scope: AnyActorScope) => MachineState,
): void {
  const { scope, step } = environment;
  const system = actor.parent ? Object(UNINSPECTED) : scope.system;
  const actionExecutor = (action: ExecutableActionObject) => runAfter(environment, actor, action);
  try {
    const state = compute({ ...scope, system, actionExecutor });
    // A start returns its exception. The error of an event that no state handles is packed.
    if (state.error instanceof Error) throw state.error;
    actor.state = state;
    const { status, output = { [LITERAL]: 'undefined' }, error } = state;
    if (status === 'done') actor.outcome = { does: 'finish', value: output, line: 0 };
    // The events of `actor.ts` carry packed errors.
    if (status === 'error') actor.outcome = { does: 'fail', value: error as Json, line: 0 };
  } catch (error) {
    if (step.interruption || actor.outcome === null) throw error;
    actor.discardDeferred();
  }
  if (actor.outcome) actor.stopChildren();
}

/** Runs the actions that XState adds for `after`. A delay's length is its function's index. */
function runAfter(environment: Environment, actor: Actor, action: ExecutableActionObject): void {
  const { step, delayed } = environment;
  const { type, params, info } = action;
  const { id, delay, sendId }: { id: string; delay?: number; sendId: string } = Object(params);
  if (type === 'xstate.cancel') {
    actor.defer(() => {
      if (actor.parent) delayed.cancel(actor, sendId);
      else step.emit({ type: 'clearTimer', params: parseDelayId(sendId, sendId) });
    });
  }
  if (type !== 'xstate.raise' || delay === undefined) return;
  const { effects, lines } = environment.ask(actor, delay, info);
  const last = effects.at(-1);
  const range = last?.type === 'setTimer' ? last.params.range : undefined;
  if (range === undefined) throw new Error('a delay must set a timer');
  actor.defer(() => {
    effects.slice(0, -1).forEach((effect, n) => step.emit(effect, lines[n + 1]));
    const [timer, line = 0] = [parseDelayId(id, id), lines[effects.length]];
    const sent = { to: actor, event: { type: id } };
    if (actor.parent) delayed.schedule(actor, sent, { timer: timer.name, id, range }, line);
    else step.emit({ type: 'setTimer', params: { ...timer, range } }, line);
  });
}
