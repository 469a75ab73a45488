/** The types of message that a protocol's text sends by name. */
import type { Definition } from './definition.ts';

/** Matches the arguments of a send up to its body, or the type of a machine's event. */
const SEND = /\b(?:send|broadcast|reply|replyTo)\([^;{}]*|\btype:[^,;}]*/g;

/** False may also mean that the type is computed, or that an imported helper sends it. */
export function isSent({ texts, roles, foreignRoles }: Definition, type: string): boolean {
  // An assignment's script awaits only what a correct submission sends.
  if (foreignRoles.size > 0) return true;
  const functions = roles.flatMap(({ messages, timers, hooks }) =>
    [messages, timers, hooks].flatMap((handlers) => [...handlers.values()]),
  );
  const code = texts ?? functions.map(({ call }) => String(call));
  return code
    .flatMap((text) => text.match(SEND) ?? [])
    .some((send) => send.split(/['"`]/).includes(type));
}
