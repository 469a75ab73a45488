/** A parsed history: its operations, and the lanes and events that draw it. It has no model yet. */
import { ok, type Result } from '../../../base/result.ts';
import { isTransaction } from '../../../checkers/transactions/steps.ts';
import type { WorkloadOperation } from '../../../checkers/workloads/workload.ts';
import type { Gap } from '../checkable.ts';
import { toText } from '../edn/atoms.ts';
import { layOutEvents, type Drawing } from './drawing.ts';
import type { Entries } from '../entries.ts';
import { createKeySplitter, findKeySource, type KeySource } from './keys.ts';
import { nameError } from './labels.ts';
import { assignLanes, pairEntries, READS, listMismatches, type Call } from './operations.ts';
import type { Spellings } from './spellings.ts';

export interface History {
  /** The start of the summary, such as "Jepsen history". */
  readonly title: string;
  /** In order of invocation. */
  readonly operations: readonly Operation[];
  /** The number of lanes that have operations. */
  readonly clients: number;
  /** In order of first use. */
  readonly keys: ReadonlySet<string>;
  readonly isLogical: boolean;
  /** Defects of the file that do not affect a verdict. */
  readonly notices: readonly string[];
  /** Defects that could change a verdict. */
  readonly gaps: readonly Gap[];
  /** What the history was built from, so that it can be read in another way. */
  readonly source: Entries;
  readonly keySource: KeySource;
  /** Present if texts that look alike were given one spelling. */
  readonly respelt?: { readonly exact: History; readonly spellings: Spellings };
  lineOf(event: number): number;
  /** Builds the diagram on the first call. A verdict does not need it. */
  draw(): Drawing;
}

/** Its values are without the key, and its `input` is null for a read. */
export interface Operation extends WorkloadOperation {
  readonly key: string;
  readonly error: string;
  /** The error with its details, such as the message in `[:error "timed out"]`. */
  readonly wholeError: string;
  /** The invocation's position among the file's entries, from 0. */
  readonly position: number;
  /** Indices in the drawing's events. */
  begun: number;
  ended: number;
  begunAt: number | null;
  endedAt: number | null;
}

/**
 * @param format our own format has keys only in `key`, and no workers behind its processes
 * @param givenKeys replaces the source of keys that the values suggest
 */
export function buildHistory(
  source: Entries,
  format: 'jepsen' | 'lightcone',
  givenKeys?: KeySource,
): Result<History> {
  const { entries, lacksInvocations = false } = source;
  const paired = pairEntries(entries);
  if (!paired.ok) return paired;
  const calls = paired.value;
  const isJepsen = format === 'jepsen';
  const lanes = assignLanes(calls, isJepsen);
  const keySource = givenKeys ?? (isJepsen ? findKeySource(calls) : 'field');
  const splitKey = createKeySplitter(keySource);
  const keys = new Set<string>();
  const operations = calls.map((call) => {
    const operation = toOperation(call, lanes, splitKey, lacksInvocations);
    keys.add(operation.key);
    return operation;
  });
  const { notices, unpaired, ...layout } = layOutEvents(entries, calls, operations, lanes);
  return ok({
    ...layout,
    title: isJepsen ? 'Jepsen history' : 'Lightcone history',
    operations,
    clients: new Set(lanes.values()).size,
    keys,
    notices: [...source.notices, ...notices],
    gaps: [...source.gaps, ...(isJepsen ? listMismatches(calls, unpaired) : [])],
    source,
    keySource,
  });
}

function toOperation(
  call: Call,
  lanes: Map<string, string>,
  splitKey: ReturnType<typeof createKeySplitter>,
  isBeginGuessed: boolean,
): Operation {
  const { invocation, completion } = call;
  const { process, name } = invocation;
  const { key, input, output } = splitKey(call);
  const outcome =
    completion?.type === 'ok' || completion?.type === 'fail' ? completion.type : 'info';
  // Old versions put the error in place of the value, as in `:timed-out`.
  const isErrorValue = typeof output === 'string' && output !== input;
  const error = completion?.error ?? (isErrorValue ? output : null);
  const hasSteps = input !== null && isTransaction(input) && input.length > 0;
  return {
    lane: lanes.get(process) ?? process,
    process,
    name,
    key,
    input: READS.has(name) && !hasSteps ? null : input,
    outcome,
    value: outcome === 'ok' ? output : null,
    error: outcome === 'ok' ? '' : nameError(error),
    wholeError: outcome === 'fail' && error !== null ? toText(error) : '',
    details: invocation.fields,
    position: call.start,
    begun: -1,
    ended: -1,
    begunAt: null,
    endedAt: null,
    isBeginGuessed,
  };
}
