/** The state of clients: the outcome of each one's latest call. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import type { Operation } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { findMeaning } from '../../../../sim-core/trace/words/errors.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { displayOperation, formatResult } from '../../../model/text/format-data.ts';
import { nameOutcome } from '../cluster/stage.ts';
import type { StateCell, StateRow } from './sheet.ts';

export function listLatestCalls({ spans }: OpenRecording): Operation[] {
  const latest = new Map(spans.operations.map((call) => [call.lane, call]));
  return [...latest.values()];
}

/** Only the description names the call, because the cluster shows it beside the client. */
export function describeCall({ trace }: OpenRecording, call: Operation): StateRow {
  const { lane, name, key, args, error, value } = displayOperation(call, trace.data.guide?.words);
  const words = name.replaceAll('_', ' ');
  const subject = Object.values(args).includes(key) ? `${words} ${key}` : words;
  const cell = describeOutcome({ ...call, value }, trace);
  const detail = error === '' ? subject : `${subject}: ${findMeaning(error) ?? error}`;
  return { lane, cells: [{ ...cell, description: `${cell.text} (${detail})` }] };
}

function describeOutcome(call: Operation, trace: Trace): StateCell {
  const { ended, outcome, value } = call;
  if (ended < 0) return { text: 'waiting', color: 'unknown', isDashed: true };
  if (outcome === 'fail') return { text: nameOutcome(call, trace), color: 'fail' };
  if (outcome !== 'ok') return { text: 'outcome unknown', color: 'unknown' };
  const result = getFields(value)['result'] ?? value;
  // A record or a list would not fit.
  return {
    text: typeof result === 'object' ? 'succeeded' : `got ${formatResult(result)}`,
    color: 'ok',
  };
}
