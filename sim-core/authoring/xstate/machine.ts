/**
 * The state machine of a role that the user wrote in XState. It has the user's states and
 * transitions, and each of its guards and actions asks the program. The actors that it invokes are
 * data in its context, and one step of the kernel runs them all until none has an event.
 */
import type { AnyActorScope, AnyStateMachine, ExecutableActionObject } from 'xstate';
import type { Fields } from '../../base/text/fields.ts';
import { canonical, type Json } from '../../base/json.ts';
import { withLine } from '../../base/result.ts';
import type { Effect } from '../../kernel/parts/effects.ts';
import type { PartInput } from '../../kernel/parts/part.ts';
import type { Input, MachineState } from '../../kernel/parts/stepper.ts';
import { SAVED_FIELD, type MachineDeclaration } from '../program/machine.ts';
import { failStep, START, type StepReply } from '../program/program.ts';
import { ActorSystem, type Statecharts } from './actors/actor-system.ts';
import { createChart, toStatechart, type Host } from './actors/chart.ts';
import { readSaved } from './actors/saved.ts';
import { MachineStep, type MachineNode } from './actors/step.ts';

export function createUserMachine(
  site: MachineNode,
  declared: MachineDeclaration,
): AnyStateMachine {
  const initial = getInitialContext(site, declared);
  const restore = (input?: PartInput): Fields => {
    const fields = { ...initial, ...input?.restored };
    return { ...readSaved(fields)?.context, ...fields };
  };
  const host: Host = { system: null, hasOldRules: declared.hasOldRules };
  const machine = createChart(host, declared, {
    id: site.role.name,
    context: ({ input }: { readonly input?: PartInput }) => restore(input),
  });
  const charts: Statecharts = {
    declared,
    own: toStatechart(machine, declared),
    children: declared.children.map((child) => {
      const context = ({ input }: { readonly input: { readonly context: Fields } }) =>
        input.context;
      return toStatechart(createChart(host, child, { context }), child);
    }),
  };
  const run = (scope: AnyActorScope, before: Fields, input: Input, work: Work) => {
    const step = new MachineStep(site, input, before);
    const system = new ActorSystem(step, charts, scope);
    host.system = system;
    return takeStep(system, before, work);
  };
  machine.getInitialSnapshot = (scope, input) => {
    const context = restore(input);
    const $answers = input?.$answers;
    const start = { type: START, ...($answers && { $answers }) };
    const state = run(scope, context, start, (system) => system.start(input, restore));
    return state ?? machine.resolveState({ value: {}, context, status: 'stopped' });
  };
  machine.transition = (before, input: Input, scope) => {
    if (before.status !== 'active' && !declared.invokes) return before;
    return run(scope, before.context, input, (system) => system.receive(before)) ?? before;
  };
  return machine;
}

type Work = (system: ActorSystem) => MachineState;

/** Passes the step's effects to the scope. Returns null if the step fails or makes a request. */
function takeStep(system: ActorSystem, before: Fields, work: Work): MachineState | null {
  const { step, scope } = system;
  const { role, tracer } = step.site;
  let state: MachineState | null = null;
  let reply: StepReply;
  try {
    state = work(system);
    reply = finishStep(step, before, state.context);
  } catch (error) {
    const problem = `XState reports: ${error instanceof Error ? error.message : String(error)}`;
    reply = step.interruption ?? failStep(withLine(role.line, problem));
  }
  tracer?.(reply);
  // The kernel's steppers read only an action's type and parameters.
  for (const effect of reply.effects) scope.actionExecutor(effect as ExecutableActionObject);
  return state;
}

/** Changed durable fields are written before the step's other effects. */
function finishStep(step: MachineStep, before: Fields, after: Fields): StepReply {
  const { effects, lines, site } = step;
  const line = step.line || site.role.line;
  const differs = (field: string): boolean =>
    before[field] !== after[field] &&
    canonical(before[field] ?? null) !== canonical(after[field] ?? null);
  const writes = site.role.durable.some(differs) || differs(SAVED_FIELD);
  const write: Effect[] = writes ? [{ type: 'persist' }] : [];
  return {
    changes: null,
    effects: [...write, ...effects],
    lines: writes ? [line, line, ...lines] : [line, ...lines],
  };
}

/**
 * Leaves out the fields that differ between nodes, such as a list of peers, until they change.
 * Nodes that behave the same then have the same state, as symmetry reduction requires.
 */
function getInitialContext({ role, node }: MachineNode, { contexts }: MachineDeclaration): Fields {
  const isKept = ([field, value]: [string, Json]): boolean =>
    [...role.durable, ...role.show].includes(field) ||
    Object.values(contexts).every((other) => canonical(other[field] ?? null) === canonical(value));
  return Object.fromEntries(Object.entries(contexts[node] ?? {}).filter(isKept));
}
