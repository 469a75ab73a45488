/**
 * The DSL for state machines: thin wrappers over XState's `assign`, guards and parameterised
 * actions. A rule is a pure function of (context, input), and these helpers attach it to a
 * transition.
 *
 *   const raft = defineMachine<Server, Input>()('electionTimeout');
 *   on: { RequestVote: { guard: when(canVoteFor), actions: [update(vote), send(grantVote)] } }
 *
 * XState still narrows input types through the helpers, so using a rule with the wrong message type
 * does not compile.
 */
import { assign, enqueueActions, setup, type EventObject, type MachineContext } from 'xstate';
import type {
  Begin,
  Broadcast,
  Close,
  Effect,
  End,
  Forward,
  KeyedTimer,
  Open,
  Outgoing,
  PartCall,
  ReplyEffect,
} from './effects.ts';
import type { Fact } from './facts.ts';
import type { PartInput } from './part.ts';

/** Actions that request an effect. The kernel recognises them by name. */
export const EFFECT_ACTIONS = [
  'send',
  'broadcast',
  'reply',
  'forward',
  'call',
  'open',
  'close',
  'setTimer',
  'clearTimer',
  'persist',
  'begin',
  'end',
  'fact',
  'note',
  'exit',
] as const;

/**
 * Returns XState's `setup` for a state machine with this context, these inputs and these timers.
 * Every delay gets the placeholder length 1, because XState fires an unknown delay immediately. The
 * kernel ignores that number and draws the duration from the part's `timers`.
 */
export function defineMachine<Context extends MachineContext, Input extends EventObject>() {
  return <const Timer extends string = never>(...timers: readonly Timer[]) =>
    setup({
      types: { context: {} as Context, events: {} as Input, input: {} as PartInput },
      delays: Object.fromEntries(timers.map((name) => [name, 1])) as Record<Timer, number>,
      actions: {
        send: (_args, _outbox: readonly Outgoing[]) => {},
        broadcast: (_args, _outbox: Broadcast) => {},
        reply: (_args, _replies: ReplyEffect | readonly ReplyEffect[]) => {},
        forward: (_args, _message: Forward) => {},
        call: (_args, _calls: PartCall | readonly PartCall[]) => {},
        open: (_args, _instance: Open) => {},
        close: (_args, _instance: Close) => {},
        setTimer: (_args, _timer: KeyedTimer) => {},
        clearTimer: (_args, _timer: KeyedTimer) => {},
        persist: () => {},
        begin: (_args, _operation: Begin) => {},
        end: (_args, _end: End) => {},
        fact: (_args, _facts: readonly Fact[]) => {},
        note: (_args, _text: string) => {},
        exit: (_args, _code: number) => {},
      },
    });
}

type Rule<Context, Input, Out> = (context: Context, input: Input) => Out;

interface Args<Context, Input> {
  readonly context: Context;
  readonly event: Input;
}

/** Any rule, for code that needs only its name. */
export type AnyRule = (...args: never[]) => unknown;

/** Returns the rule wrapped by a guard, an assignment or an effect's parameters, or null. */
export function getWrappedRule(wrapper: unknown): AnyRule | null {
  return typeof wrapper === 'function' ? ((wrapper as { rule?: AnyRule }).rule ?? null) : null;
}

/** Returns a function that gives the wrapper's result without the wrapper's cost, or null. */
export function getDirectRule(wrapper: object): AnyRule | null {
  return (wrapper as { direct?: AnyRule }).direct ?? null;
}

/**
 * Attaches a rule to its XState wrapper, so that the state diagram can show its name.
 * @param direct the function that the wrapper calls
 */
function attachRule<Wrapper extends object>(
  wrapper: Wrapper,
  rule: AnyRule,
  direct = rule,
): Wrapper {
  return Object.assign(wrapper, { rule, direct });
}

/** A guard. The transition is taken if the rule returns true. */
export function when<C, I>(rule: Rule<C, I, boolean>) {
  return attachRule(({ context, event }: Args<C, I>): boolean => rule(context, event), rule);
}

/**
 * Assigns the context fields that the rule returns. XState types an assign by the machine's whole
 * input union, so the result is cast to just the rule's context and input.
 */
export function update<C extends MachineContext, I extends EventObject>(
  rule: Rule<C, I, Partial<C>>,
) {
  const assignment = attachRule(({ context, event }: Args<C, I>) => rule(context, event), rule);
  const action = assign<C, I, undefined, I, never>(assignment);
  return action as unknown as (args: Args<C, I>) => void;
}

/** The result of a rule that both changes context fields and requests effects. */
export interface HandlerResult {
  /** Null if no field changes. */
  readonly changes: object | null;
  readonly effects: readonly Effect[];
}

export type HandlerRule = (context: never, input: never) => HandlerResult;

/** One rule for everything that a transition does. For XState, this is an `enqueueActions`. */
export function handle<C, I>(rule: Rule<C, I, HandlerResult>) {
  // XState cannot infer these types outside a machine, and passes the effects through unchanged.
  const action = enqueueActions(({ context, event, enqueue }) => {
    const { changes, effects } = rule(context as C, event as I);
    if (changes) enqueue.assign(() => changes);
    for (const one of effects) enqueue(one as never);
  });
  return Object.assign(action, { handler: rule }) as unknown as (args: Args<C, I>) => void;
}

/** Returns the rule of an action that `handle` created, or null. */
export function getHandlerRule(action: unknown): HandlerRule | null {
  return typeof action === 'function' && 'handler' in action
    ? (action.handler as HandlerRule)
    : null;
}

/** Sends the messages that the rule returns (zero or more). */
export function send<C, I>(rule: Rule<C, I, Outgoing | readonly Outgoing[]>) {
  return effect('send', (context: C, input: I) => toList(rule(context, input)), rule);
}

export function broadcast<C, I>(rule: Rule<C, I, Broadcast>) {
  return effect('broadcast', rule);
}

/** Replies to the sender of the current input, or to zero or more parked requests. */
export function reply<C, I>(rule: Rule<C, I, ReplyEffect | readonly ReplyEffect[]>) {
  return effect('reply', rule);
}

/** Forwards an input. The receiver replies to the original sender. */
export function forward<C, I>(rule: Rule<C, I, Forward>) {
  return effect('forward', rule);
}

/** Passes zero or more inputs to other parts of this node, in order. */
export function call<C, I>(rule: Rule<C, I, PartCall | readonly PartCall[]>) {
  return effect('call', rule);
}

/** Opens an instance of a part of this node. */
export function open<C, I>(rule: Rule<C, I, Open>) {
  return effect('open', rule);
}

/** Closes an instance of a part of this node, which may be the caller itself. */
export function close<C, I>(rule: Rule<C, I, Close>) {
  return effect('close', rule);
}

/** Sets or restarts a keyed timer. The part's `timers` give its duration. */
export function setTimer<C, I>(rule: Rule<C, I, KeyedTimer>) {
  return effect('setTimer', rule);
}

export function clearTimer<C, I>(rule: Rule<C, I, KeyedTimer>) {
  return effect('clearTimer', rule);
}

/** Writes the durable fields to disk. Later effects wait until the write is synced. */
export function persist() {
  return { type: 'persist' } as const;
}

export function begin<C, I>(rule: Rule<C, I, Begin>) {
  return effect('begin', rule);
}

export function end<C, I>(rule: Rule<C, I, End>) {
  return effect('end', rule);
}

/** Records the facts that the rule returns (zero or more). */
export function fact<C, I>(rule: Rule<C, I, Fact | readonly Fact[]>) {
  return effect('fact', (context: C, input: I) => toList(rule(context, input)), rule);
}

/** Records a note for the user. No code reads notes. */
export function note<C, I>(rule: Rule<C, I, string>) {
  return effect('note', rule);
}

/** Exits the node's process with this exit code. Later effects do not run. */
export function exit<C, I>(rule: Rule<C, I, number>) {
  return effect('exit', rule);
}

/** @param original the original rule, if `rule` is only a wrapper around it */
function effect<const Name extends string, C, I, Params>(
  type: Name,
  rule: Rule<C, I, Params>,
  original: AnyRule = rule,
) {
  const params = ({ context, event }: Args<C, I>): Params => rule(context, event);
  return { type, params: attachRule(params, original, rule) };
}

function toList<T>(value: T | readonly T[]): readonly T[] {
  return Array.isArray(value) ? value : [value as T];
}
