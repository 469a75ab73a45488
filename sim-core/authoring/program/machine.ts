/** A user's XState machine at the boundary: its structure as JSON, with numbered functions. */
import type { Fields } from '../../base/fields.ts';
import type { Json } from '../../base/json.ts';
import type { Problem } from '../../base/result.ts';
import type { Effect } from '../../kernel/effects.ts';
import type { Input } from '../../kernel/stepper.ts';
import type { Fidelity, Loss } from './fidelity.ts';
import type { CallIdReads } from './program.ts';

export interface MachineDeclaration {
  readonly root: StateDeclaration;
  /** The initial state value. */
  readonly value: Json;
  /** The initial context of each node, packed. */
  readonly contexts: { readonly [node: string]: Fields };
  /** By timer, the function that sets it. */
  readonly delays: { readonly [timer: string]: number };
  /** The function that accepts a message, before the machine handles it. */
  readonly receive: number;
}

/** The fields have the same meaning as in XState's configuration. `after` is keyed by timer. */
export interface StateDeclaration {
  readonly id: string | null;
  readonly type: string;
  readonly history: 'shallow' | 'deep' | false;
  /** The default target of a history state. */
  readonly target: readonly string[];
  readonly initial: TransitionDeclaration | null;
  readonly entry: readonly FunctionDeclaration[];
  readonly exit: readonly FunctionDeclaration[];
  readonly output: number | null;
  readonly on: { readonly [event: string]: readonly TransitionDeclaration[] };
  readonly after: { readonly [timer: string]: readonly TransitionDeclaration[] };
  readonly always: readonly TransitionDeclaration[];
  readonly onDone: readonly TransitionDeclaration[];
  readonly states: { readonly [key: string]: StateDeclaration };
}

export interface TransitionDeclaration {
  readonly target: readonly string[];
  readonly reenter: boolean;
  readonly guard: FunctionDeclaration | null;
  readonly actions: readonly FunctionDeclaration[];
}

/** A guard or an action. The name is for the inspector, and is empty if there is none. */
export interface FunctionDeclaration {
  readonly index: number;
  readonly name: string;
}

/** A call of one of a machine's functions, during a step. */
export interface MachineRequest {
  readonly node: string;
  readonly index: number;
  /** The state value. */
  readonly value: Json;
  /** A field that is missing has its initial value. */
  readonly context: Fields;
  /** The input of the step. */
  readonly input: Input;
  /** The current event: that input, or an event that was raised during the step. */
  readonly event: Input;
  readonly fidelity?: Fidelity;
}

export type MachineReply =
  | Problem
  | (CallIdReads & {
      /** The result of a guard, or the packed output of a final state. Otherwise null. */
      readonly result: Json;
      /** The context fields that change, or null if none does. */
      readonly changes: Fields | null;
      readonly raised: readonly Input[];
      readonly effects: readonly Effect[];
      /** The line of the function or 0, and then one line per effect. */
      readonly lines: readonly number[];
      readonly losses?: readonly Loss[];
    });
