/** The part of a step's reply that a verdict can depend on. */
import { getFields, type Fields } from '../../../base/fields.ts';
import { canonical, type LooseJson } from '../../../base/json.ts';
import { compareNames } from '../../../base/names.ts';
import type { Effect, Outgoing } from '../../../kernel/effects.ts';
import { listRequests } from '../../../trace/user-script.ts';
import { EXACT_FIELD } from '../../program/fidelity.ts';
import type { MachineReply } from '../../program/machine.ts';
import { GHOST_FIELD, RUNTIME_FIELD, type StepReply } from '../../program/program.ts';

export type Reply = StepReply | MachineReply;

/**
 * Returns a text that is equal for an ordinary step and a faithful one that behave the same.
 * @param mayCrash if false, the order of messages to different nodes does not count
 */
export function describeReply(reply: Reply, mayCrash: boolean): string {
  if ('error' in reply) return 'error';
  const changes: Fields = reply.changes ?? {};
  const runtime = changes[RUNTIME_FIELD];
  const effects = reply.effects.filter(isSignificant);
  if (!mayCrash) effects.sort((a, b) => compareNames(getRecipient(a), getRecipient(b)));
  return canonical([
    { ...changes, [RUNTIME_FIELD]: undefined, [GHOST_FIELD]: undefined, [EXACT_FIELD]: undefined },
    runtime !== undefined && !('script' in getFields(runtime)),
    listRequests(runtime).map(([name]) => name),
    effects.map(describeEffect),
    'result' in reply ? [reply.result, reply.raised, JSON.stringify(reply.local)] : null,
  ]);
}

export function listMessages({ type, params }: Effect): readonly Partial<Outgoing>[] {
  return type === 'send' || type === 'reply' ? [params].flat() : [];
}

function getRecipient(effect: Effect): string {
  return listMessages(effect)[0]?.to ?? '';
}

function isSignificant({ type, params }: Effect): boolean {
  return type !== 'note' && !(type === 'fact' && params[0]?.fact === 'drawn');
}

function describeEffect(effect: Effect): LooseJson {
  const { type, params } = effect;
  if (type === 'request' && params.for === 'choice') {
    const options = params.options.map((option, index) => `${params.weights[index]} ${option}`);
    return [type, params.shared, options.sort(compareNames)];
  }
  const [message] = listMessages(effect);
  const payload = message && { ...message.payload, [EXACT_FIELD]: undefined };
  // Effects are plain data. Their interfaces just lack an index signature.
  return [type, (message ? { ...message, payload } : params) as LooseJson];
}
