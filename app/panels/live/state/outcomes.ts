/** The state of clients: the outcome of each one's latest call. */
import { getFields } from '../../../../sim-core/base/fields.ts';
import type { Operation } from '../../../../sim-core/trace/spans.ts';
import { findMeaning } from '../../../../sim-core/trace/words/errors.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { displayOperation, formatResult } from '../../../model/text/format-data.ts';
import type { StateCell, StateRow } from './sheet.ts';

export function listLatestCalls({ spans }: OpenRecording): Operation[] {
  const latest = new Map(spans.operations.map((call) => [call.lane, call]));
  return [...latest.values()];
}

/** The note names the call, because the call may have left the timeline. */
export function describeCall({ trace }: OpenRecording, call: Operation): StateRow {
  const { lane, name, key, args, error, value } = displayOperation(call, trace.data.guide?.words);
  const words = name.replaceAll('_', ' ');
  const subject = Object.values(args).includes(key) ? `${words} ${key}` : words;
  const note = error === '' ? subject : `${subject}: ${findMeaning(error) ?? error}`;
  return { lane, cells: [describeOutcome({ ...call, value })], note };
}

/** The store's errors for a write that another write has beaten. */
const CONFLICTS = new Set(['alias_already_exists', 'unmatched_content']);

function describeOutcome({ ended, outcome, value, error }: Operation): StateCell {
  if (ended < 0) return { text: 'waiting', color: 'unknown', isDashed: true };
  if (outcome === 'fail')
    return { text: CONFLICTS.has(error) ? 'rejected' : 'failed', color: 'fail' };
  if (outcome !== 'ok') return { text: 'outcome unknown', color: 'unknown' };
  const result = getFields(value)['result'] ?? value;
  // A record or a list would not fit.
  return {
    text: typeof result === 'object' ? 'succeeded' : `got ${formatResult(result)}`,
    color: 'ok',
  };
}
