/** Sending and receiving: conversion between the user's messages and the kernel's. */
import { isObject, type Fields } from '../../base/text/fields.ts';
import type { Input } from '../../kernel/parts/stepper.ts';
import { watchCallId } from '../program/call-id-reads.ts';
import { suggestName, UsageError } from '../program/errors.ts';
import { EXACT_FIELD } from '../program/fidelity.ts';
import { matchesType } from '../program/machine.ts';
import { OWN_REPLY_FIELD, PAST_FIELD, toBody, toPayload } from '../program/payload.ts';
import type { VectorClock } from '../program/program.ts';
import type { Activation, MessageData } from './activation.ts';
import { toEventType } from './arguments.ts';
import { chooseBody, copyBody } from './byzantine.ts';
import { canTake, resolveNodes } from './definition.ts';
import { unpackBody } from './keeper.ts';

export interface Outgoing {
  readonly type: unknown;
  readonly body: unknown;
  readonly callId?: string | undefined;
  readonly isReply?: boolean;
}

/** Emits one effect per recipient, so that a crash can fall between two of them. */
export function sendMessage(activation: Activation, who: unknown, message: Outgoing): void {
  const { definition, node } = activation.site;
  const { callId: request = '', isReply } = message;
  const type = String(message.type);
  const past = activation.ghost?.past;
  const truth = copyBody(message.body ?? {}, type);
  for (const name of resolveNodes(definition, who)) {
    const role = definition.roleByNode.get(name);
    const foreign = role && definition.foreignRoles.get(role.name)?.types;
    // The call lists its replies, and discards a late one.
    const isForCall = (role?.machine || !definition.hasOldRules) && request.startsWith(`${name}#`);
    const ignoresOthers = role?.machine && !definition.hasOldRules;
    const isTaken = foreign
      ? matchesType(foreign, type)
      : role && (ignoresOthers || canTake(role, type, isReply || isForCall));
    if (!role || !(isTaken || (isReply && isForCall))) {
      if (!foreign && role?.waits?.replies.includes(type) && !activation.site.role.machine) {
        const problem = `${name} waits for “${type}” only as the reply to a call.`;
        throw new UsageError(`${problem} Use me.reply or me.replyTo, not me.send.`);
      }
      const known = foreign ?? [...(role?.messages.keys() ?? []), ...(role?.waits?.types ?? [])];
      const ofChildren = role?.machine ? known.filter((one) => one.endsWith(`/${type}`)) : [];
      const names = ofChildren.length > 0 ? ofChildren : known;
      const isDeaf = names.length === 0 && !definition.hasOldRules;
      const hint = isDeaf ? 'Add a handler, or check the recipient.' : suggestName(type, names);
      const isLate = activation.site.role.machine && role && !role.machine && !isReply;
      const advice = isLate
        ? ' To answer a call later, keep event.callId and send it as callId.'
        : '';
      const waits = role?.waits && !foreign ? ', and never waits for it' : '';
      throw new UsageError(`${name} has no handler for “${type}”${waits}. ${hint}${advice}`);
    }
    if (role.machine || !role.messages.has(type)) toEventType(message.type, 'A message type');
    const sent = activation.ghost?.isTraitor ? chooseBody(activation, name, type, truth) : truth;
    if (sent === null) continue;
    let payload = past ? { ...toPayload(sent.body), [PAST_FIELD]: past } : toPayload(sent.body);
    if (sent.exact !== undefined) payload = { ...payload, [EXACT_FIELD]: sent.exact };
    const to = `${name}/${role.name}`;
    if (!isReply) activation.emit({ type: 'send', params: [{ to, type, payload, request }] });
    else {
      const marked =
        name === node && request !== '' ? { ...payload, [OWN_REPLY_FIELD]: true } : payload;
      activation.emit({ type: 'reply', params: { to, type, payload: marked, request } });
    }
  }
}

/** Returns the id for a new call. */
export function startCall(activation: Activation): string {
  const calls = (activation.ghost?.calls ?? 0) + 1;
  activation.ghost = { ...activation.ghost, calls };
  return `${activation.site.node}#${calls}`;
}

/** Reads a delivered message, and adds the sender's past to the node's. */
export function receiveMessage(activation: Activation, input: Input): MessageData {
  const { type, from = '', request = '' } = input;
  const past = input[PAST_FIELD];
  if (isObject(past)) {
    activation.ghost = {
      ...activation.ghost,
      past: mergeClocks(activation.ghost?.past ?? {}, past),
    };
  }
  const body = toBody(input);
  const exact = input[EXACT_FIELD];
  const message = request === '' ? { type, from, body } : { type, from, body, callId: request };
  return exact === undefined ? message : { ...message, [EXACT_FIELD]: exact };
}

/** Returns the message as the user's code sees it. */
export function unpackMessage(message: MessageData): Omit<MessageData, 'body'> & { body: unknown } {
  const { type, from, callId } = message;
  const body = unpackBody(message.body, message[EXACT_FIELD]);
  return callId === undefined ? { type, from, body } : watchCallId({ type, from, body }, callId);
}

function mergeClocks(own: VectorClock, other: Fields): VectorClock {
  const merged = { ...own };
  for (const [node, count] of Object.entries(other)) {
    merged[node] = Math.max(merged[node] ?? 0, Number(count));
  }
  return merged;
}
