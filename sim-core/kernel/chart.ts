/**
 * The words in which charts are written: a few lines each over XState's `assign`, guards and
 * parameterised actions. A rule is a pure function of (context, input); these put it where the
 * chart says when.
 *
 *   const raft = chartOf<Server, Input>()('electionTimeout');
 *   on: { RequestVote: { guard: when(mayVoteFor), actions: [update(vote), send(grantVote)] } }
 *
 * XState keeps narrowing inputs through them: a rule for one message under the name of another does
 * not compile.
 */
import { assign, setup, type EventObject, type MachineContext } from 'xstate';
import type {
  Begin,
  Broadcast,
  Close,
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

/** Actions with which a chart asks something of the world. The kernel reads them by name. */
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
 * XState's `setup` for a chart with this context and these inputs, that waits for these timers.
 * Every delay has the placeholder length 1: XState fires a delay that it does not know at once. The
 * number is never used, the kernel draws from the part's `timers`.
 * @public
 */
export function chartOf<Context extends MachineContext, Input extends EventObject>() {
  return <const Timer extends string = never>(...timers: readonly Timer[]) =>
    setup({
      types: { context: {} as Context, events: {} as Input, input: {} as PartInput },
      delays: Object.fromEntries(timers.map((name) => [name, 1])) as Record<Timer, number>,
      actions: {
        send: (_args, _outbox: readonly Outgoing[]) => {},
        broadcast: (_args, _outbox: Broadcast) => {},
        reply: (_args, _answers: ReplyEffect | readonly ReplyEffect[]) => {},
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
        note: (_args, _words: string) => {},
        exit: (_args, _code: number) => {},
      },
    });
}

type Rule<Context, Input, Out> = (context: Context, input: Input) => Out;

interface Args<Context, Input> {
  readonly context: Context;
  readonly event: Input;
}

/** Any rule, for code that only names it. */
export type AnyRule = (...args: never[]) => unknown;

/** The rule behind a guard, an assignment or an effect's parameters; null where there is none. */
export function ruleBehind(made: unknown): AnyRule | null {
  return typeof made === 'function' ? ((made as { rule?: AnyRule }).rule ?? null) : null;
}

/** What XState calls in place of a rule carries the rule: a picture of the chart can name it. */
function behind<Made extends object>(made: Made, rule: AnyRule): Made {
  return Object.assign(made, { rule });
}

/** A guard: the transition is taken when the rule says yes. @public */
export function when<C, I>(rule: Rule<C, I, boolean>) {
  return behind(({ context, event }: Args<C, I>): boolean => rule(context, event), rule);
}

/**
 * Changes the fields that the rule returns. XState's own type of an assign names the chart's whole
 * union of inputs; all that matters where it is used is which context and input the rule takes.
 * @public
 */
export function update<C extends MachineContext, I extends EventObject>(
  rule: Rule<C, I, Partial<C>>,
) {
  const assignment = behind(({ context, event }: Args<C, I>) => rule(context, event), rule);
  const action = assign<C, I, undefined, I, never>(assignment);
  return action as unknown as (args: Args<C, I>) => void;
}

/** Sends what the rule returns: one message, several, or none. @public */
export function send<C, I>(rule: Rule<C, I, Outgoing | readonly Outgoing[]>) {
  return effect('send', (context: C, input: I) => listOf(rule(context, input)), rule);
}

/** @public */
export function broadcast<C, I>(rule: Rule<C, I, Broadcast>) {
  return effect('broadcast', rule);
}

/**
 * Answers the sender of the current input, or requests that were parked: one, several or none.
 * @public
 */
export function reply<C, I>(rule: Rule<C, I, ReplyEffect | readonly ReplyEffect[]>) {
  return effect('reply', rule);
}

/** Forwards an input: its receiver answers the node that first sent it. @public */
export function forward<C, I>(rule: Rule<C, I, Forward>) {
  return effect('forward', rule);
}

/** Passes inputs to other parts of this node: one, several in this order, or none. @public */
export function call<C, I>(rule: Rule<C, I, PartCall | readonly PartCall[]>) {
  return effect('call', rule);
}

/** Opens an instance of a part of this node. @public */
export function open<C, I>(rule: Rule<C, I, Open>) {
  return effect('open', rule);
}

/** Closes an instance of a part of this node, its own included. @public */
export function close<C, I>(rule: Rule<C, I, Close>) {
  return effect('close', rule);
}

/**
 * Sets a timer under a key, anew if it is set. The part's `timers` say how long it runs.
 * @public
 */
export function setTimer<C, I>(rule: Rule<C, I, KeyedTimer>) {
  return effect('setTimer', rule);
}

/** @public */
export function clearTimer<C, I>(rule: Rule<C, I, KeyedTimer>) {
  return effect('clearTimer', rule);
}

/**
 * Writes the durable fields to the disk; what stands after it waits until they are there.
 * @public
 */
export function persist() {
  return { type: 'persist' } as const;
}

/** @public */
export function begin<C, I>(rule: Rule<C, I, Begin>) {
  return effect('begin', rule);
}

/** @public */
export function end<C, I>(rule: Rule<C, I, End>) {
  return effect('end', rule);
}

/** States what the rule returns: one fact, several, or none. @public */
export function fact<C, I>(rule: Rule<C, I, Fact | readonly Fact[]>) {
  return effect('fact', (context: C, input: I) => listOf(rule(context, input)), rule);
}

/** Words for the reader; no code reads them. @public */
export function note<C, I>(rule: Rule<C, I, string>) {
  return effect('note', rule);
}

/** Ends the node's process, with this exit code; nothing that stands after it is done. @public */
export function exit<C, I>(rule: Rule<C, I, number>) {
  return effect('exit', rule);
}

/** @param named the rule as it was given, where what is called only wraps it */
function effect<const Name extends string, C, I, Params>(
  type: Name,
  rule: Rule<C, I, Params>,
  named: AnyRule = rule,
) {
  const params = ({ context, event }: Args<C, I>): Params => rule(context, event);
  return { type, params: behind(params, named) };
}

function listOf<T>(one: T | readonly T[]): readonly T[] {
  return Array.isArray(one) ? one : [one as T];
}
