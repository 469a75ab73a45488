/** A user's XState machine at the boundary: its structure as JSON, with numbered functions. */
import { getFields, isObject, type Fields } from '../../base/text/fields.ts';
import type { Range } from '../../base/random/integers.ts';
import type { Json } from '../../base/json.ts';
import type { Problem } from '../../base/result.ts';
import type { ArgumentSpec } from '../../kernel/parts/command-spec.ts';
import type { Effect } from '../../kernel/parts/effects.ts';
import type { Input } from '../../kernel/parts/stepper.ts';
import type { NodeView } from '../../kernel/events/system-view.ts';
import { RUNTIME_FIELD, type CallIdReads } from './program.ts';

/** The statechart of a role's machine, or of a child machine. */
export interface ChartDeclaration {
  readonly root: StateDeclaration;
  /** By timer, the function that sets it. */
  readonly delays: { readonly [timer: string]: number };
  /** The limit of one macrostep. */
  readonly maxMicrosteps: number;
}

export interface MachineDeclaration extends ChartDeclaration {
  /** The initial state value. */
  readonly value: Json;
  /** The initial context of each node, packed. */
  readonly contexts: { readonly [node: string]: Fields };
  /** The function that computes the context again at each start, if it draws or reads a clock. */
  readonly context: number | null;
  /** The function that accepts a message or a command, before the machine handles it. */
  readonly receive: number;
  /** True if any of its states invokes an actor. */
  readonly invokes: boolean;
  /** The machines that it invokes, at any depth. */
  readonly children: readonly ChartDeclaration[];
  /** By type of message, such as `payment/RETRY`, the event and the children that may get it. */
  readonly routes: { readonly [message: string]: Route };
  /** The timers that stand for the work of an actor with listed outcomes. They are no timeouts. */
  readonly results: readonly string[];
  /** One for each type of event. */
  readonly commands: readonly { readonly name: string; readonly args: readonly ArgumentSpec[] }[];
  /** True if the code of a function names `getSnapshot`. */
  readonly readsSnapshots: boolean;
  /** As in the protocol's declaration. */
  readonly hasOldRules: boolean;
  /** What survives a crash in `SAVED_FIELD`. The initial context lacks these fields. */
  readonly saves: { readonly value: boolean; readonly fields: readonly string[] | 'all' } | null;
}

/** A path is an actor's name without its node. */
export type Route = { readonly type: string; readonly paths: readonly string[] };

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
  /** Includes the `onDone`, `onError` and `onSnapshot` of each invocation. */
  /** By packed key, so that an event may be called `$set` or `__proto__`. */
  readonly on: { readonly [event: string]: readonly TransitionDeclaration[] };
  readonly after: { readonly [timer: string]: readonly TransitionDeclaration[] };
  readonly always: readonly TransitionDeclaration[];
  readonly onDone: readonly TransitionDeclaration[];
  readonly invoke: readonly InvokeDeclaration[];
  readonly states: { readonly [key: string]: StateDeclaration };
}

export interface InvokeDeclaration {
  readonly id: string;
  /** The name by which the user binds it. */
  readonly actor: string;
  readonly systemId: string | null;
  readonly hasOnSnapshot: boolean;
  /** Present if it has `onDone`, and is a request: the types of reply. */
  readonly awaits?: readonly string[];
  /** True if some of those replies do not end the request. */
  readonly isStream?: boolean;
  /** An index into `children`, or null if the actor is bound. */
  readonly child: number | null;
  /** The timer of an actor with listed outcomes. */
  readonly timer: string | null;
  /** The function that computes its input. */
  readonly input: number;
  /**
   * The function that stands for the actor. Its event is `xstate.init`, a reply, a timer, or an
   * event from another actor. For a child machine it returns the initial context.
   */
  readonly run: number;
}

export interface TransitionDeclaration {
  readonly target: readonly string[];
  readonly reenter: boolean;
  readonly guard: FunctionDeclaration | null;
  readonly actions: readonly FunctionDeclaration[];
}

export const FUNCTION_VERBS = [
  'test',
  'update',
  'send',
  'raise',
  'cancel',
  'emit',
  'log',
  'skip',
] as const;

/** A guard or an action. The name and the verb are for the inspector. The name may be empty. */
export interface FunctionDeclaration {
  readonly index: number;
  readonly name: string;
  readonly does: (typeof FUNCTION_VERBS)[number];
}

/** A call of one of a machine's functions, during a step. */
export interface MachineRequest {
  readonly node: string;
  readonly index: number;
  /** The state value. */
  readonly value: Json;
  /** For the role's own machine, a field that is missing has its initial value. */
  readonly context: Fields;
  /** The input of the step. */
  readonly input: Input;
  /** The current event: that input, or an event that was raised during the step. */
  readonly event: Input;
  /** The invoked actor that the function belongs to, such as `order/payment`. */
  readonly actor?: string;
  /** The reference to that actor, if it is not its name (`xstate/actors/directory.ts`). */
  readonly self?: string;
  /** The references to the running actors that have a `systemId`, oldest first. */
  readonly system?: readonly (readonly [systemId: string, reference: string])[];
  /** True in the first microstep of a start, when XState counts only the root as active. */
  readonly isEntering?: true;
  /** The lowest label that is free, unless that is 0. See `LINKS_FIELD`. */
  readonly nextLabel?: number;
  /** The number of calls before this one, in a step that has drawn a random number. */
  readonly serial?: number;
  /** By reference, the value and context of the machines that a reply has asked for, or null. */
  readonly snapshots?: { readonly [actor: string]: Fields | null };
}

export type MachineReply = Problem | MachineResult;

export interface MachineResult extends CallIdReads {
  /** The result of a guard, a packed output or input, or the id of a bound actor's call. */
  readonly result: Json;
  /** The context fields that change, or null if none does. */
  readonly changes: Fields | null;
  readonly raised: readonly Input[];
  readonly effects: readonly Effect[];
  /** The line of the function or 0, and then one line per effect. */
  readonly lines: readonly number[];
  /** If present, the rest is empty, and the call must be repeated with this actor's snapshot. */
  readonly needsSnapshot?: string;
  readonly local?: readonly LocalAction[];
  /** True after an `assign`, which makes XState try the eventless transitions again. */
  readonly hasAssigned?: true;
  /** The current event, packed, if the call has changed it or has begun to share its objects. */
  readonly event?: Json;
  /** The labels of the shared objects that the call has changed in place. */
  readonly touched?: readonly number[];
  readonly nextLabel?: number;
}

/** An action that stays within the node. It follows the first `position` effects. */
export type LocalAction = { readonly position: number } & LocalActionBody;

export type LocalActionBody =
  | {
      readonly does: 'send';
      /** An actor's name. If `isChild` is true, the sender must be invoking that actor. */
      readonly to: string;
      readonly isChild: boolean;
      readonly event: PackedEvent;
      readonly delay: LocalDelay | null;
    }
  | { readonly does: 'cancel'; readonly id: string }
  /** An actor ends with this packed output or error, or has this as its snapshot's context. */
  | { readonly does: 'finish' | 'fail' | 'publish'; readonly value: Json };

export type PackedEvent = { readonly type: string; readonly $event: Json };

export interface LocalDelay {
  readonly timer: string;
  readonly id: string | null;
  readonly range: Range;
}

/** The context field that holds a machine's durable state value and optional fields. */
export const SAVED_FIELD = '$saved';

/**
 * In a context or a parcel, lists the objects that something else on the node also holds. Copies
 * with the same label are one object (`xstate/runtime/sharing.ts`).
 */
export const LINKS_FIELD = '$links';

export type Link = [position: number, label: number];

/** In a context, lists its fields in their order, unless they are as declared and then sorted. */
export const KEYS_FIELD = '$keys';

/** In a context or a parcel, describes the protocol's objects (`runtime/outside-objects.ts`). */
export const MARKS_FIELD = '$marks';

/** A *parcel* is an event, input or output between a node's actors. This field has it packed. */
export const VALUE_FIELD = '$value';

/** Marks a parcel that comes from the protocol: `all`, its `output`, or `{ origin }` for a copy. */
export const EXTERNAL_FIELD = '$external';

export const MAX_MICROSTEPS = 1000;

/** XState's event for a state that has `route`. */
export const ROUTE = 'xstate.route';

/** Follows an actor's name in a reference, if the node still refers to an earlier actor. */
export const SUCCESSOR = '%~';

export function readLinks(fields: Fields): Link[] {
  const links = fields[LINKS_FIELD];
  if (!Array.isArray(links)) return [];
  return links.flatMap((one): Link[] =>
    Array.isArray(one) ? [[Number(one[0]), Number(one[1])]] : [],
  );
}

export function readMarks(fields: Fields): string[] {
  const marks = fields[MARKS_FIELD];
  return Array.isArray(marks) ? marks.map(String) : [];
}

export function openParcel(parcel: Json): Json {
  return isObject(parcel) && VALUE_FIELD in parcel ? (parcel[VALUE_FIELD] ?? null) : parcel;
}

/** As in XState, `*` or a pattern that ends in `.*` matches every type with its prefix. */
export function matchesType(patterns: readonly string[], type: string): boolean {
  return patterns.some((one) =>
    one === '*' || one.endsWith('.*') ? type.startsWith(one.slice(0, -1)) : one === type,
  );
}

/** Returns the name of an invoked actor. A node's name has no slash. */
export function nameChild(parent: string, id: string): string {
  return `${parent}/${id.replaceAll('%', '%25').replaceAll('/', '%2F')}`;
}

/** Returns a node's state value, context and child machines, or those that it would restore. */
export function readMachine(
  declared: MachineDeclaration,
  { name, value, fields }: NodeView,
): { readonly value: Json; readonly fields: Fields; readonly children: Fields } {
  if (!declared.invokes && declared.saves === null)
    return {
      value: value ?? declared.value,
      fields: { ...declared.contexts[name], ...fields },
      children: {},
    };
  const saved = getFields(fields[SAVED_FIELD] ?? null);
  const { invoked = null } = value === null ? saved : getFields(fields[RUNTIME_FIELD] ?? null);
  const machines = Object.entries(getFields(invoked)).filter(
    ([, one]) => 'value' in getFields(one),
  );
  return {
    children: Object.fromEntries(machines),
    value: value ?? saved['value'] ?? declared.value,
    fields: { ...declared.contexts[name], ...getFields(saved['context'] ?? null), ...fields },
  };
}
