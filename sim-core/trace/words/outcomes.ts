/** The outcomes of operations, for stories and steps. A record is never spelt out. */
import { getFields, isObject } from '../../base/text/fields.ts';
import { count } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import { formatShortData } from '../../conventions/packed.ts';
import { isLeftOpen } from '../event.ts';
import type { DisplayEvent, Trace } from '../trace.ts';
import { nameError } from './errors.ts';
import { fillTemplates } from './label-templates.ts';
import { formatWords } from './values.ts';

const MAX_ERROR_LENGTH = 80;

/** "returns sedan", "fails (timeout)" */
export function describeOutcome(
  trace: Trace,
  end: DisplayEvent,
  unknown = 'ends with an unknown outcome',
): string {
  if (isLeftOpen(end)) return 'is still open when the run ends';
  const { value = null, error = null } = getFields(end.said?.data ?? end.data);
  if (end.why === 'info' && error === 'crashed') return 'is cut off by a crash';
  if (end.why !== 'ok') {
    const words = formatWords(error, MAX_ERROR_LENGTH);
    const name = end.said?.isLiteral ? words : nameError(words);
    const reason = name === words ? words && ` (${words})` : `: ${name}`;
    return `${end.why === 'fail' ? 'fails' : unknown}${reason}`;
  }
  const [phrase] = fillTemplates(trace.data.guide?.steps?.results, end.type, [{ result: value }]);
  if (phrase !== undefined) return phrase;
  if (value === null) return ['read', 'get'].includes(end.type) ? 'returns nothing' : 'succeeds';
  if (end.said?.isLiteral) return `returns ${formatShortData(value)}`;
  return describeValue(trace, end, value);
}

function describeValue(trace: Trace, end: DisplayEvent, value: Json): string {
  const { key = '', args = null } = getFields(findCall(trace, end));
  if (end.type === 'write' && value === getFields(args)['value']) return 'succeeds';
  if (![value].flat().some(isObject)) {
    const words = formatWords(value);
    return `returns ${words.includes(' ') ? `“${words}”` : words || 'an empty result'}`;
  }
  const sources = [args, { key, result: value, outcome: 'ok' }];
  const labels = fillTemplates(trace.data.guide?.labels?.operations, end.type, sources);
  // A bar's label has the call before an arrow, and the result after it.
  const [shown] = labels.flatMap((label) => label.split(' → ').slice(1));
  if (shown !== undefined) return `returns “${shown}”`;
  if (Array.isArray(value)) return `returns ${count(value.length, 'result')}`;
  const { result } = getFields(value);
  return result === undefined ? 'completes' : describeValue(trace, end, result);
}

/** Returns the data of the operation's `begin`. */
function findCall(trace: Trace, { index, n }: DisplayEvent): Json {
  for (let event = index; event >= 0; event--) {
    const isOwn = trace.data.n[event] === n && trace.lane(event) === trace.lane(index);
    if (isOwn && trace.kind(event) === 'begin') return trace.event(event).data;
  }
  return null;
}
