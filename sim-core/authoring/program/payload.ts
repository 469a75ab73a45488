/**
 * Message bodies as kernel payloads. The kernel merges a payload into its input, so a body field
 * that has the name of an input field gets a `$` prefix. The runtime adds `$` fields of its own.
 */
import type { Fields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import { CLASS, isOwnKey } from '../../conventions/packed.ts';
import type { Input } from '../../kernel/parts/stepper.ts';

export const ESCAPED_FIELDS: readonly string[] = ['type', 'from', 'request', 'replyTo'];

/** The sender's vector clock of marks, if it has one. */
export const PAST_FIELD = '$past';

/** Marks a node's reply to its own call, which has the same sender and id as the request. */
export const OWN_REPLY_FIELD = '$reply';

export function toPayload(body: Fields): Fields {
  if (!ESCAPED_FIELDS.some((field) => field in body)) return body;
  return Object.fromEntries(
    Object.entries(body).map(([key, value]) => [
      ESCAPED_FIELDS.includes(key) ? `$${key}` : key,
      value,
    ]),
  );
}

/** Returns the body in a payload or an input, with sorted keys. */
export function toBody(payload: { readonly [field: string]: Json | undefined }): Fields {
  const body: Record<string, Json> = {};
  let isSorted = true;
  for (const key in payload) {
    if (ESCAPED_FIELDS.includes(key)) continue;
    if (isOwnKey(key) || key === CLASS) body[key] = payload[key] ?? null;
    else if (ESCAPED_FIELDS.includes(key.slice(1))) {
      body[key.slice(1)] = payload[key] ?? null;
      isSorted = false;
    }
  }
  return isSorted
    ? body
    : Object.fromEntries(Object.entries(body).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** True if the input replies to a call that this node has made. */
export function isReplyToCall(node: string, input: Input): boolean {
  const isOwnCall = input.request?.startsWith(`${node}#`) ?? false;
  return isOwnCall && (input.from !== node || input[OWN_REPLY_FIELD] === true);
}
