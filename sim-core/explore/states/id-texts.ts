/** The strings in a JSON text that look like call ids, such as `"client#3"`. */

export interface CallId {
  readonly caller: string;
  readonly number: number;
  /** The place of the number in the text. */
  readonly from: number;
  readonly to: number;
  /** True if the string is the value of a field `callId`, also in an exact value. */
  readonly isLabelled: boolean;
}

/** The closing quote is escaped in the key of a multiset. */
const NUMBER = /#(\d+)(?=\\*")/g;

export function listIds(text: string): CallId[] {
  const ids: CallId[] = [];
  for (let match = NUMBER.exec(text); match; match = NUMBER.exec(text)) {
    const quote = text.lastIndexOf('"', match.index);
    ids.push({
      caller: text.slice(quote + 1, match.index),
      number: Number(match[1]),
      from: match.index + 1,
      to: NUMBER.lastIndex,
      isLabelled: text.endsWith('"callId":', quote) || text.endsWith('"callId",', quote),
    });
  }
  return ids;
}
