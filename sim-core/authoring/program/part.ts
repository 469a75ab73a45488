/**
 * A node of a role as a part. The state machine of a role with handlers has no states and one
 * transition per handler, and each transition asks the program for the step.
 */
import { createMachine, type AnyStateMachine } from 'xstate';
import type { Fields } from '../../base/text/fields.ts';
import { handle, type HandlerResult } from '../../kernel/parts/machine.ts';
import {
  definePart,
  type CrashPoints,
  type Part,
  type PartInput,
} from '../../kernel/parts/part.ts';
import type { Input } from '../../kernel/parts/stepper.ts';
import { MAP, SET } from './data.ts';
import type { RoleDeclaration } from './declaration.ts';
import { inLine } from './errors.ts';
import { SAVED_FIELD } from './machine.ts';
import { GHOST_FIELD, RESTART, SLEEP_TIMER, START, WAIT_TIMER } from './program.ts';

/** Takes one step of one node. */
export type NodeStep = (context: Fields, input: Input) => HandlerResult;

/** Each `setTimer` effect has its own range. */
const NO_RANGE = { low: 0, high: 0 };

/** The kernel reports on connections to a part that names these inputs. */
const LINK_INPUT = /^link\.(?:up|down|\*)$/;

export function createPart(
  role: RoleDeclaration,
  machine: AnyStateMachine,
  crashPoints: CrashPoints,
): Part {
  const { name, machine: declared, commands = declared?.commands } = role;
  const durable = declared?.saves ? [...role.durable, SAVED_FIELD] : role.durable;
  const common = { about: '', ...(declared && { isEvent: true as const }) };
  const specs = commands?.map((one) => [one.name, { ...common, args: one.args }] as const);
  return definePart({
    name,
    machine,
    timers: Object.fromEntries(listTimers(role).map((timer) => [timer, NO_RANGE])),
    durable,
    records: [durable],
    sets: [SET, MAP],
    crashPoints,
    ghost: GHOST_FIELD,
    ...(declared?.invokes && { unorderedTimers: declared.results }),
    ...(specs && specs.length > 0 && { commands: Object.fromEntries(specs) }),
  });
}

export function listTimers({ timers, script, commands, serves }: RoleDeclaration): string[] {
  const ofWaits = script || commands || serves ? [SLEEP_TIMER, WAIT_TIMER] : [];
  return [...timers.map(({ name }) => name), ...ofWaits];
}

export function createRoleMachine(role: RoleDeclaration, step: NodeStep): AnyStateMachine {
  // The inspector shows the name of a transition's rule.
  const toTransition = (name: string) => {
    const rule: NodeStep = (context, input) => step(context, input);
    return { actions: handle(Object.defineProperty(rule, 'name', { value: name })) };
  };
  const handlers = [...role.messages, ...role.timers];
  const start = (context: Fields, { input }: { readonly input: PartInput }): HandlerResult => {
    const { lives, $answers } = input;
    return step(context, { type: lives ? RESTART : START, ...($answers && { $answers }) });
  };
  const config = {
    id: role.name,
    context: ({ input }: { readonly input: PartInput }) => ({ ...role.state, ...input.restored }),
    entry: handle(start),
    on: Object.fromEntries([
      ...handlers.map(({ name, line }) => [
        LINK_INPUT.test(name) ? '*' : name,
        toTransition(`handler${inLine(line)}`),
      ]),
      ...(role.serves ? [['*', toTransition('served request')]] : []),
      ...(role.commands && !role.serves ? [['*', toTransition('command')]] : []),
      ...(role.script
        ? [
            [
              '*',
              toTransition(
                `script${inLine(role.script.line)}${role.serves ? ' or served request' : ''}`,
              ),
            ],
          ]
        : []),
    ]),
  };
  // XState's types cannot describe a machine whose inputs are known only at run time.
  return createMachine(config as never);
}
