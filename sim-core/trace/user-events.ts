/** Phrases for the events of a user's protocol. Each follows a node's name, in the present tense. */
import { getFields, type Fields } from '../base/fields.ts';
import { formatList } from '../base/format.ts';
import type { Json } from '../base/json.ts';
import { formatShortData } from '../base/packed.ts';

/** The timers of a script. */
export const [SLEEP_TIMER, WAIT_TIMER] = ['sleep', 'wait timeout'];

/** Describes the facts `marked` and `failed`. */
export function describeUserFact(fact: string, given: Json): string {
  const { label, data = null, error } = getFields(given);
  if (fact === 'failed') return `fails (${String(error).replace(/\.$/, '')})`;
  return `marks “${String(label)}”${data === null ? '' : ` with ${formatShortData(data)}`}`;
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
