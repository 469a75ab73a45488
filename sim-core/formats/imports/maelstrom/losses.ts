/** The lost messages that explain a lost value. They join the witness of its verdict. */
import { isObject } from '../../../base/text/fields.ts';
import { count } from '../../../base/text/format.ts';
import type { Json } from '../../../base/json.ts';
import { shorten } from '../../../conventions/packed.ts';
import type { Finding } from '../../../checkers/workloads/workload.ts';
import type { Draft } from '../draft.ts';
import { toText } from '../edn/atoms.ts';

/** A node that retries may lose thousands of messages with one value. */
const MAX_LOSSES_IN_WITNESS = 20;
/** A field such as `msg_id`, which may equal a broadcast value by chance. */
const ID_FIELD = /^in_reply_to$|(?:^|[_-])id$|I[dD]$/;

/** @param findings those of the draft's first verdicts */
export function addLostMessages(draft: Draft, findings: readonly Finding[]): Draft {
  const { events } = draft;
  const verdicts = draft.verdicts.map((verdict, position) => {
    const { lost, witness = [] } = findings[position] ?? {};
    if (lost === undefined) return verdict;
    const start = Math.min(...witness.map(({ begun }) => events[begun]!.at));
    const losses = events.flatMap(({ kind, at, data = null, cause = -1 }, index) => {
      return kind === 'lose' && at >= start && carries(data, lost) ? [[cause, index]] : [];
    });
    if (losses.length === 0) return verdict;
    const messages = `${count(losses.length, 'message')} that contained ${shorten(toText(lost))}`;
    const shown = losses.slice(0, MAX_LOSSES_IN_WITNESS).flat();
    return {
      ...verdict,
      sentence: `${verdict.sentence} The network lost ${messages}.`,
      witness: [...verdict.witness, ...shown].sort((a, b) => a - b),
    };
  });
  return { ...draft, verdicts };
}

/** True if the value is in the body, other than as an id. The reader limits the depth. */
export function carries(data: Json, value: Json): boolean {
  if (Array.isArray(data)) return data.some((item) => carries(item, value));
  if (!isObject(data)) return data === value;
  return Object.entries(data).some(
    ([name, field]) => !ID_FIELD.test(name) && carries(field, value),
  );
}
