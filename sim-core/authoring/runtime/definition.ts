/** A described protocol on the runtime's side: its declarations, with the user's functions. */
import type { AnyModel } from '../../checkers/models/all.ts';
import type {
  ByzantineDeclaration,
  ClaimDeclaration,
  CommandDeclaration,
  Located,
  RoleDeclaration,
} from '../program/declaration.ts';
import { suggestName, UsageError } from '../program/errors.ts';
import type { LoopFinder } from '../program/loops.ts';
import { matchesType, type MachineDeclaration } from '../program/machine.ts';
import type { ClaimSource, ForeignRole } from '../program/program.ts';
import type { ClosureReader } from './texts/closures.ts';
import { toList } from './arguments.ts';
import { show } from './environment/show.ts';
import { canWaitFor, type Waits } from './waits.ts';
import type { NodeView } from '../../kernel/events/system-view.ts';

export interface UserFunction extends Located {
  readonly call: (...args: unknown[]) => unknown;
}

interface CommandDefinition extends UserFunction, CommandDeclaration {
  /** The user's own function, which `call` wraps. */
  readonly handler: UserFunction['call'];
}

/** What the runtime needs of a role's XState machine. `authoring/xstate/` implements it. */
export interface RoleMachine {
  readonly declaration: MachineDeclaration;
  /** Returns a node's state as a claim reads it. */
  readState(role: RoleDefinition, view: NodeView, reads: Reading['reads']): object;
  /** True if a function that runs in a step has this variable. */
  namesVariable(name: string): boolean;
}

/** `state` has its fields in the order in which they were written. */
export interface RoleDefinition extends Omit<
  RoleDeclaration,
  'messages' | 'timers' | 'script' | 'commands' | 'machine' | 'serves'
> {
  readonly messages: Map<string, UserFunction>;
  readonly timers: Map<string, UserFunction>;
  readonly commands: Map<string, CommandDefinition>;
  /** Present if the role's code can wait. The old rules do not read the code. */
  waits?: Waits;
  serves?: readonly string[];
  /** True if the state is an instance, or has a field whose key is escaped. */
  readonly hasTags: boolean;
  /** True if the script repeats without an `until`. */
  isEndless: boolean;
  /** `until` is present exactly if the script repeats. */
  readonly hooks: Map<'onStart' | 'onRestart' | 'script' | 'until', UserFunction>;
  /** For a machine, only the keys of `messages` and `timers` are used. */
  machine: RoleMachine | null;
}

export interface ClaimDefinition extends ClaimDeclaration {
  readonly condition: UserFunction['call'];
  readonly explain?: UserFunction['call'];
  /** The condition of a question's outcome may also return a mark. */
  readonly isOutcome?: true;
}

export interface ByzantineDefinition extends ByzantineDeclaration {
  /** Every set of traitors that a run may have. */
  readonly sets: readonly (readonly string[])[];
  /** By message type, a function that returns the alternatives to a body. */
  readonly lies: ReadonlyMap<string, UserFunction['call']>;
}

/** The evaluation of a claim that is in progress. */
export interface Reading {
  readonly source: ClaimSource;
  /** True for an `everyStep` claim, which may read only its parameters. */
  readonly isAboutChange: boolean;
  /** Collects the fields that the claim reads, if it is being explained. */
  readonly reads: [node: string, field: string][] | null;
}

export interface Definition {
  /** The user's file, as stack traces name it. */
  readonly file: string;
  /** True if the protocol only replays a run from a release up to 0.4.0. */
  readonly hasOldRules: boolean;
  /** The text of all its code, if Lightcone has compiled it. */
  readonly texts: readonly string[] | null;
  /** See `Setup`. */
  readonly listsKeys: boolean;
  readonly isImported: boolean;
  readonly readClosure: ClosureReader | null;
  readonly findLoops: LoopFinder | null;
  readonly roles: RoleDefinition[];
  readonly roleByNode: Map<string, RoleDefinition>;
  /** By name. */
  readonly foreignRoles: ReadonlyMap<string, ForeignRole>;
  readonly claims: ClaimDefinition[];
  /** A constraint is evaluated like a claim. */
  readonly constraints: ClaimDefinition[];
  /** So is the condition of each outcome of the question. */
  readonly outcomes: ClaimDefinition[];
  model: AnyModel | null;
  byzantine: ByzantineDefinition | null;
  isDescribing: boolean;
  reading: Reading | null;
}

/** Throws if a declaration is made in a handler or a claim. */
export function requireDescribing({ isDescribing }: Definition, what: string): void {
  if (isDescribing) return;
  throw new UsageError(
    `${what} cannot be called during a run. Move it out of the handler or claim.`,
  );
}

/** Returns the names of the nodes, and throws if one does not exist. */
export function resolveNodes({ roleByNode }: Definition, who: unknown): readonly string[] {
  if (typeof who === 'string' && roleByNode.has(who)) return [who];
  const names = toList(who instanceof Set ? [...who] : who).flatMap((one) =>
    typeof one === 'object' && one !== null && 'names' in one ? toList(one.names) : [one],
  );
  return names.map((name) => {
    if (typeof name !== 'string') {
      throw new UsageError(`Expected a role, a node’s name or a list of these, not ${show(name)}.`);
    }
    if (roleByNode.has(name)) return name;
    const [node = '', ...path] = name.split('/');
    if (roleByNode.get(node)?.machine) {
      const advice = `Send ${node} an event such as “${path.join('/')}/RETRY”.`;
      throw new UsageError(`“${name}” is a child machine, and not a node. ${advice}`);
    }
    throw new UsageError(
      `There is no node “${name}”. ${suggestName(name, [...roleByNode.keys()])}`,
    );
  });
}

/** True if a handler, a machine's wildcard, or any code that waits may take such a message. */
export function canReceive(
  { messages, hooks, commands, serves }: RoleDefinition,
  type: string,
): boolean {
  if (messages.has(type) || hooks.has('script') || commands.size > 0 || serves) return true;
  return matchesType([...messages.keys()], type);
}

/** Like `canReceive`, but false if the role's text shows that it never waits for the type. */
export function canTake(role: RoleDefinition, type: string, isReply: boolean): boolean {
  if (!role.waits) return canReceive(role, type);
  return role.messages.has(type) || canWaitFor(role.waits, type, isReply);
}
