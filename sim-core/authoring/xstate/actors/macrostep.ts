/** A macrostep of one actor's machine, which XState computes, and the calls that it makes. */
import type { AnyActorScope, ExecutableActionObject } from 'xstate';
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { LITERAL } from '../../../conventions/packed.ts';
import { listStates, parseDelayId, type MachineState } from '../../../kernel/parts/stepper.ts';
import type { Actor } from './actor.ts';
import type { DelayedEvents } from './delayed.ts';
import type { MachineResult } from '../../program/machine.ts';
import type { MachineStep } from './step.ts';

export interface Environment {
  readonly step: MachineStep;
  readonly delayed: DelayedEvents;
  /** The kernel's scope, which inspects the microsteps of the role's own machine. */
  readonly scope: AnyActorScope;
  /** The reply of the latest delay's function. XState runs its action next. */
  readonly timer: MachineResult | null;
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
  const before = actor.state;
  actor.macrostep = { context: before?.context ?? null };
  try {
    const state = compute({ ...scope, system, actionExecutor });
    // A start returns its exception. The error of an event that no state handles is packed.
    if (state.error instanceof Error) throw state.error;
    actor.state = withContext(before, state, actor.macrostep.context ?? state.context);
    const { status, output = { [LITERAL]: 'undefined' }, error } = state;
    if (status === 'done') actor.outcome = { does: 'finish', value: output, line: 0 };
    // The events of `actor.ts` carry packed errors.
    if (status === 'error') actor.outcome = { does: 'fail', value: error as Json, line: 0 };
  } catch (error) {
    if (step.interruption || actor.outcome === null) throw error;
    actor.discardDeferred();
  }
  actor.macrostep = null;
  if (actor.outcome) actor.stopChildren();
}

/** Cancels a delayed event. An `after` of the node's own machine is only a timer. */
export function cancelDelayed({ step, delayed }: Environment, actor: Actor, id: string): void {
  delayed.cancel(actor, id);
  if (actor.parent || !actor.chart || !id.startsWith('xstate.after.')) return;
  const delays = listStates(actor.chart.machine.root).flatMap(({ after }) => after);
  if (delays.some(({ eventType }) => eventType === id))
    step.emit({ type: 'clearTimer', params: parseDelayId(id, id) });
}

/** The kernel needs the same object for a state that has not changed. */
function withContext(
  before: MachineState | null,
  state: MachineState,
  context: Fields,
): MachineState {
  const isSame =
    before !== null &&
    before.context === context &&
    before._nodes === state._nodes &&
    before.historyValue === state.historyValue &&
    before.status === state.status;
  return isSame ? before : { ...state, context };
}

/** Runs the actions that XState adds for `after`. */
function runAfter(environment: Environment, actor: Actor, action: ExecutableActionObject): void {
  const { step, delayed } = environment;
  const { type, params } = action;
  const { id, delay, sendId }: { id: string; delay?: number; sendId: string } = Object(params);
  if (type === 'xstate.cancel') {
    actor.defer(() => {
      if (actor.parent) delayed.cancel(actor, sendId);
      else step.emit({ type: 'clearTimer', params: parseDelayId(sendId, sendId) });
    });
  }
  if (type !== 'xstate.raise' || delay === undefined || !environment.timer) return;
  const { effects, lines } = environment.timer;
  const last = effects.at(-1);
  const range = last?.type === 'setTimer' ? last.params.range : undefined;
  if (range === undefined) throw new Error('a delay must set a timer');
  actor.defer(() => {
    effects.slice(0, -1).forEach((effect, n) => step.emit(effect, lines[n + 1]));
    const timer = parseDelayId(id, id);
    const line = lines[effects.length] ?? 0;
    const sent = { to: actor, event: { type: id } };
    if (actor.parent) delayed.schedule(actor, sent, { timer: timer.name, id, range }, line);
    else step.emit({ type: 'setTimer', params: { ...timer, range } }, line);
  });
}
