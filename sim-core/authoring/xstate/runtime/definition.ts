/** A user's XState machine on the runtime's side: what `sim.machine` collects about it. */
import type { AnyStateMachine } from 'xstate';
import type { Range } from '../../../base/random/integers.ts';
import type { ChartDeclaration } from '../../program/machine.ts';
import type { Options } from '../../runtime/arguments.ts';
import type { RoleDefinition, RoleMachine } from '../../runtime/definition.ts';

/** What a role's machine shares with its child machines. */
export interface MachineSource {
  /** By node. */
  readonly inputs: ReadonlyMap<string, unknown>;
  /** The options of `sim.machine`. */
  readonly delays: Options;
  readonly actors: Options;
  readonly events: Options;
  readonly ignore: readonly unknown[];
  /** The role's own machine comes first. */
  readonly charts: Chart[];
  readonly children: ChartDeclaration[];
  readonly functions: MachineFunction[];
  /** By name, each actor that is not a child machine. It is null if the user has not bound it. */
  readonly bindings: Map<string, Binding | null>;
  /** The names and ids by which an actor could be bound. */
  readonly actorNames: Set<string>;
  readonly systemIds: Set<string>;
  /** The plain functions among the actions, except those that `ignore` lists. */
  readonly skipped: Set<string>;
  /** The texts that an initial context has used as references, although they named no actor. */
  readonly unknownNames: Set<string>;
  /** The protocol's code. An imported protocol has only the helpers of the known functions. */
  text: string;
  isTextComplete: boolean;
  readonly hasOldRules: boolean;
}

/** One result of `createMachine`. */
export interface Chart {
  readonly machine: AnyStateMachine;
  /** The id of its root state in the kernel (`names.ts`). */
  readonly kernelId: string;
  readonly stateIds: ReadonlySet<string>;
  /** The keys of all its `after`, with the longest first. */
  readonly afterDelays: readonly (string | number)[];
  /** The lengths of the named delays. */
  readonly delays: Options;
  /** By timer, its delay as the machine gives it: a name, a number or a function. */
  readonly timers: Map<string, unknown>;
  readonly events: Set<string>;
  /** The ids of its invocations. */
  readonly childIds: Set<string>;
  /** Its child machines. A sender writes `prefix/event`. */
  readonly machines: { readonly prefix: string; readonly id: string; readonly child: number }[];
}

export interface MachineDefinition extends MachineSource, RoleMachine {
  readonly own: Chart;
  /** By name. */
  readonly commands: ReadonlyMap<string, (words: unknown) => Options>;
}

export function getMachine(role: RoleDefinition): MachineDefinition | null {
  // Only `declareMachine` gives a role a machine.
  return role.machine as MachineDefinition | null;
}

export type MachineFunction = { readonly chart: Chart } & (
  | {
      readonly kind:
        | 'guard'
        | 'delay'
        | 'output'
        | 'input'
        | 'unused input'
        | 'context'
        | 'receive';
      /** As written in the machine's configuration. */
      readonly code: unknown;
    }
  /** `place` is the name of an inline function at this point of the machine. */
  | { readonly kind: 'action'; readonly code: unknown; readonly place: string }
  /** The `params` of an action that `ignore` lists. */
  | { readonly kind: 'params'; readonly code: unknown; readonly name: string }
  | { readonly kind: 'actor'; readonly binding: Binding }
);

export type Binding = RequestBinding | OutcomeBinding;

export interface RequestBinding {
  readonly name: string;
  readonly to: unknown;
  readonly request: string;
  /** By type of reply. */
  readonly replies: ReadonlyMap<string, OutcomeKind>;
  readonly output: (body: unknown) => unknown;
}

export interface OutcomeBinding {
  readonly name: string;
  readonly timer: string;
  readonly range: Range;
  /** By the name under which a link repeats the choice. */
  readonly outcomes: ReadonlyMap<string, { readonly kind: OutcomeKind; readonly value: unknown }>;
}

export type OutcomeKind = 'result' | 'error' | 'event' | 'snapshot';
