/** The part of a step's reply that a verdict can depend on. */
import { dropExact } from '../../../conventions/exact.ts';
import { getFields, type Fields } from '../../../base/text/fields.ts';
import { canonical, type LooseJson } from '../../../base/json.ts';
import { compareNames } from '../../../base/names.ts';
import type { Effect, Outgoing } from '../../../kernel/parts/effects.ts';
import { GHOST_FIELD, RUNTIME_FIELD, type StepReply } from '../../program/program.ts';

/** Returns the reply without the exact values of its state, its messages and its writes. */
export function sortReply(reply: StepReply): StepReply {
  const effects = reply.effects.map((effect): Effect => {
    if (effect.type !== 'send' && effect.type !== 'reply' && effect.type !== 'persist')
      return effect;
    // Effects are plain data. Their interfaces just lack an index signature.
    return dropExact(effect as Effect & Fields);
  });
  const changes = reply.changes && dropExact(reply.changes);
  return {
    ...reply,
    changes: changes && Object.keys(changes).length > 0 ? changes : null,
    effects,
  };
}

/**
 * Returns a text that is equal for two sorted replies that a search cannot tell apart.
 * @param context the sorted context before the step
 * @param mayCrash if false, the order of messages to different nodes does not count
 */
export function describeReply(context: Fields, reply: StepReply, mayCrash: boolean): string {
  const {
    [RUNTIME_FIELD]: runtime = null,
    [GHOST_FIELD]: ghost = null,
    ...state
  } = { ...context, ...reply.changes };
  const { script = null, requests = null, ...work } = getFields(runtime);
  const waits = Object.entries({ ...getFields(requests), '': script }).map(([name, one]) => [
    name,
    getFields(one)['waiting'],
  ]);
  const effects = reply.effects.filter(isSignificant);
  if (!mayCrash) effects.sort((a, b) => compareNames(getRecipient(a), getRecipient(b)));
  const described = effects.map((effect) => describeEffect(effect, state));
  return canonical([state, getFields(ghost), work, Object.fromEntries(waits), described]);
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

function describeEffect({ type, params }: Effect, state: Fields): LooseJson {
  if (type === 'request' && params.for === 'choice') {
    const options = params.options.map((option, index) => `${params.weights[index]} ${option}`);
    return [type, params.shared, options.sort(compareNames)];
  }
  // A write of the final state need not list it.
  if (type === 'persist') return [type, { ...state, ...params }];
  return [type, params as LooseJson];
}
