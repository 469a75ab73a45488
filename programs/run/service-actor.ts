/** A built-in service as a node of the cluster. */
import type { Effect } from '../../sim-core/kernel/parts/effects.ts';
import { SERVICES } from '../services/all.ts';
import type { Service } from '../services/service.ts';
import type { Actor } from './cluster.ts';
import { STALE_NOTE, type RunState } from './run-state.ts';
import { SET_UP_CLIENT, type Server } from './server.ts';
import { rereadMessage, writeMessage } from './wire.ts';

export function serve(
  name: string,
  service: Service,
  state: RunState,
  servers: readonly Server[],
): Actor {
  return (input) => {
    const { from, line } = input;
    if (from === undefined) return [];
    state.lives?.hear(name, input);
    const { src, body } = rereadMessage(String(line), true);
    // Nobody waits for a reply to the set-up's client, or to a service.
    if (src === SET_UP_CLIENT || SERVICES.has(src)) return [];
    const effects: Effect[] = [];
    const answer = service(src, body, () => {
      state.staleReplies.set(name, (state.staleReplies.get(name) ?? 0) + 1);
      if (servers.some((one) => one.name === from && one.owesReply)) state.staleAnswers++;
      effects.push({ type: 'note', params: STALE_NOTE });
    });
    const reply = { ...answer, in_reply_to: body['msg_id'] ?? null };
    return [...effects, state.send(name, writeMessage(name, src, reply))];
  };
}
