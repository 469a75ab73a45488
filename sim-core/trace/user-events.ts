/** Phrases for the events of a user's protocol. They are in the present tense. */
import { getFields, type Fields } from '../base/text/fields.ts';
import { formatList } from '../base/text/format.ts';
import type { Json } from '../base/json.ts';
import { formatWithFields } from '../conventions/packed.ts';
import type { TraceEvent } from './event.ts';

/** The timers of a script. */
export const SLEEP_TIMER = 'sleep';
const WAIT_TIMER = 'wait timeout';
/** Follows an actor's name in the name of its timer (`authoring/xstate/runtime/bindings.ts`). */
const RESULT_SUFFIX = ' result';

/** Formats an operation with its arguments: `put (key: x, value: 1)`. */
export function formatUserCall(name: string, begin: Json): string {
  const { key = '', args = null } = getFields(begin);
  return formatWithFields(name, { ...(key !== '' && { key }), ...getFields(args) });
}

/**
 * Returns the invoked actor whose work a timer stands for, or null for an ordinary timer. An actor
 * with listed results has such a timer, and its reference is the key.
 */
export function findTimedActor(node: string, timer: string, key: string): string | null {
  const isResult = timer.endsWith(RESULT_SUFFIX) && key.startsWith(`${node}/`);
  return isResult ? timer.slice(0, -RESULT_SUFFIX.length) : null;
}

/** Describes the timer event of a script or a handler. It includes the node's name. */
export function describeUserTimeout({ node, type, peerPart: key }: TraceEvent): string {
  const request = key === '' ? '' : ` while serving ${key}`;
  if (type === SLEEP_TIMER) return `${node} wakes up${request}`;
  if (type === WAIT_TIMER) return `${node}’s wait times out${request}`;
  const actor = findTimedActor(node, type, key);
  if (actor !== null) return `${node}’s “${actor}” ends`;
  // The reference of a machine's actor says nothing to its author.
  const isPlain = key === '' || key.startsWith(`${node}/`);
  return `${node}’s “${type}” timer${isPlain ? '' : ` for ${key}`} fires`;
}

/** Returns what a crash cut off, such as " before it sends decision to P2 and P3", or ''. */
export function describeSkipped(crash: Json): string {
  const { skipped } = getFields(crash);
  const outputs: Fields[] = Array.isArray(skipped) ? skipped.map(getFields) : [];
  const phrases = outputs.map(({ effect, type }) => {
    if (effect === 'persist') return 'writes to disk';
    if (effect === 'end') return 'ends its operation';
    const recipients = outputs.filter((one) => one['type'] === type).map(({ to }) => String(to));
    return `sends ${String(type)} to ${formatList([...new Set(recipients)])}`;
  });
  return phrases.length === 0 ? '' : ` before it ${formatList([...new Set(phrases)])}`;
}
