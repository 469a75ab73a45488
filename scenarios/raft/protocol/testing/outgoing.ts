/**
 * Converts a server's effects into inputs for their receivers, for tests that deliver messages
 * themselves.
 */
import { parseAddress, type NodeId } from '../../../../sim-core/base/names.ts';
import type { Effect, Outgoing } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Input } from '../../../../sim-core/kernel/parts/stepper.ts';

export interface Envelope {
  readonly to: NodeId;
  readonly input: Input;
}

/** @param taken the input that caused this effect, whose sender receives any reply */
export function getMessages(effect: Effect, from: NodeId, taken: Input): readonly Envelope[] {
  const post = (to: string, { type, payload, request = '' }: Omit<Outgoing, 'to'>): Envelope => {
    return { to: parseAddress(to).node, input: { ...payload, type, from, request } };
  };
  switch (effect.type) {
    case 'send':
      return effect.params.map((message) => post(message.to, message));
    case 'broadcast':
      return effect.params.to.map((to) => post(to, effect.params));
    case 'reply':
      return [effect.params].flat().map((reply) => {
        return post(taken.from ?? '', { request: taken.request ?? '', ...reply });
      });
    default:
      return [];
  }
}
