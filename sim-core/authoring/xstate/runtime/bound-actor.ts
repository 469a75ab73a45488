/** A bound actor, which stands for a promise or a callback: a request, or a choice after a time. */
import { formatAlternatives } from '../../../base/text/format.ts';
import type { Json } from '../../../base/json.ts';
import { formatShortData } from '../../../conventions/packed.ts';
import type { Input } from '../../../kernel/parts/stepper.ts';
import { pack } from '../../program/data.ts';
import { UsageError } from '../../program/errors.ts';
import type { LocalActionBody } from '../../program/machine.ts';
import type { Activation } from '../../runtime/activation.ts';
import { isRecord, type Options } from '../../runtime/arguments.ts';
import { resolveNodes } from '../../runtime/definition.ts';
import { current, unpackBody } from '../../runtime/keeper.ts';
import { getName } from './actions.ts';
import type { Binding, OutcomeBinding, OutcomeKind, RequestBinding } from './definition.ts';
import type { Courier } from './events.ts';
import { getParent, identifyNode } from './refs.ts';
import { receiveMessage, sendMessage, startCall, unpackMessage } from '../../runtime/messages.ts';
import { addNote } from '../../runtime/node.ts';

export interface ActorStep {
  readonly activation: Activation;
  /** The actor's name, such as `order/charge`. */
  readonly actor: string;
  /** The reference to it. */
  readonly self: string;
  readonly courier: Courier;
  readonly event: Input;
  readonly act: (action: LocalActionBody) => void;
}

/** Handles one event of the actor. Returns the id of the call that it starts, or null. */
export function runBoundActor(binding: Binding, step: ActorStep): Json {
  if ('to' in binding) return runRequest(binding, step);
  runOutcomes(binding, step);
  return null;
}

function runRequest(binding: RequestBinding, step: ActorStep): Json {
  const { activation, courier, event } = step;
  if (event.from !== undefined) return readReply(binding, step);
  const node = findServer(binding, activation);
  if (event.type !== 'xstate.init') {
    const {
      type,
      from: _,
      ...body
    }: Options = Object(courier.unpack(event['$event'] ?? { type: event.type }));
    sendMessage(activation, node, { type, body });
    return null;
  }
  const input = courier.unpack(event['input'] ?? null);
  const body = input === undefined || isRecord(input) ? input : { input };
  const callId = startCall(activation);
  sendMessage(activation, node, { type: binding.request, body, callId });
  return callId;
}

function findServer({ name, to }: RequestBinding, { site }: Activation): string {
  const who = typeof to === 'function' ? to(identifyNode(site.node, site.role.nodes)) : to;
  const [node, ...others] = resolveNodes(site.definition, who);
  if (node !== undefined && others.length === 0) return node;
  const example = 'to: ({ index }) => servers.names[index]';
  throw new UsageError(`The actor “${name}” should call one node. Choose it, as in ${example}.`);
}

function readReply({ name, replies, output }: RequestBinding, step: ActorStep): null {
  const { type, from, body } = unpackMessage(receiveMessage(step.activation, step.event));
  const kind = replies.get(type);
  if (kind === undefined) {
    const known = formatAlternatives([...replies.keys()].map((one) => `“${one}”`));
    throw new UsageError(
      `${from} replied with “${type}”, but the actor “${name}” takes only ${known}. ` +
        `Add reply: '${type}' or errors: '${type}' to its binding.`,
    );
  }
  const fields: Options = Object(body);
  const toValue = {
    result: () => output(body),
    error: () => (body instanceof Error ? body : Object.assign(new Error(type), fields)),
    snapshot: () => output(body),
    event: () => ({ from, ...fields, type }),
  };
  report(step, name, kind, toValue[kind]());
  return null;
}

const VERBS = {
  result: 'returns',
  error: 'fails with',
  event: 'sends',
  snapshot: 'emits',
} as const;

function runOutcomes({ name, timer, range, outcomes }: OutcomeBinding, step: ActorStep): void {
  const { activation, actor, event } = step;
  if (event.type === 'xstate.init') {
    const params = { name: timer, key: actor, fires: timer, range };
    if (outcomes.size > 0) activation.emit({ type: 'setTimer', params });
    return;
  }
  if (event['key'] !== actor) return addNote(activation, `sends ${event.type} to ${name}`);
  const names = [...outcomes.keys()];
  const chosen =
    names.length === 1
      ? names[0]
      : activation.choose(
          names,
          names.map(() => 1),
        );
  const outcome = outcomes.get(chosen ?? '');
  if (outcome === undefined) throw new UsageError(`The actor “${name}” has no ${chosen}.`);
  const packed = pack(outcome.value, name);
  const text = `${name} ${VERBS[outcome.kind]} ${formatShortData(packed)}`;
  activation.emit({ type: 'note', params: { text, why: 'choice' } });
  // The machine gets a copy, as it would from a server.
  const exact = current.keeper?.keepBody(outcome.value);
  report(step, name, outcome.kind, unpackBody(packed, exact));
}

const ACTIONS = { result: 'finish', error: 'fail', snapshot: 'publish' } as const;

function report(step: ActorStep, name: string, kind: OutcomeKind, given: unknown): void {
  const { self, act, courier } = step;
  const value = courier.pack(given, `${name}.${kind}`, true);
  if (kind !== 'event') return act({ does: ACTIONS[kind], value });
  const to = getParent(self);
  const event = { type: getName(given), $event: value };
  act({ does: 'send', to, isChild: false, event, delay: null });
}
