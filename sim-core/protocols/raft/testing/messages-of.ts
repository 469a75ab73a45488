/** What a server sends, as its receivers take it: for tests that carry messages themselves. */
import { parseAddress, type NodeId } from '../../../base/names.ts';
import type { Effect, Outgoing } from '../../../kernel/effects.ts';
import type { Input } from '../../../kernel/stepper.ts';

export interface Post {
  readonly to: NodeId;
  readonly input: Input;
}

/** @param taken the input that led to this effect: a reply goes to its sender */
export function messagesOf(effect: Effect, from: NodeId, taken: Input): readonly Post[] {
  const post = (to: string, { type, payload, request = '' }: Omit<Outgoing, 'to'>): Post => {
    return { to: parseAddress(to).node, input: { ...payload, type, from, request } };
  };
  switch (effect.type) {
    case 'send':
      return effect.params.map((message) => post(message.to, message));
    case 'broadcast':
      return effect.params.to.map((to) => post(to, effect.params));
    case 'reply':
      return [effect.params].flat().map((answer) => {
        return post(taken.from ?? '', { request: taken.request ?? '', ...answer });
      });
    default:
      return [];
  }
}
