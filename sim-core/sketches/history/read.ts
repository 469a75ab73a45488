/**
 * Reader of a sketched history. Each row is a process, and a call lasts for the columns that it
 * spans: `C1: |--Wx1--|  |--Rx?--|`.
 */
import { getItem } from '../../base/checked.ts';
import { accept, findRepeatedName, isTooLong, reject, rejectLongName } from '../notation/rows.ts';
import type { Row, SketchResult } from '../notation/rows.ts';
import { chooseModel } from './choose-model.ts';
import { createRuler, measureCall, type Ruler } from './columns.ts';
import type { Call, History, Term } from '../notation/history.ts';
import { warnOfListedRows } from './listed-rows.ts';
import { findOperation, isCompactCall } from './names.ts';
import { listOtherViews } from './other-editors.ts';
import { removeRemarks } from './remarks.ts';
import { roundBrackets } from './scan-call.ts';
import { scanRow, type TypedCall } from './scan-row.ts';
import { isAskRow, isInitialRow, readAsked, readInitial } from './settings.ts';
import { shapeCalls, type ShapedCall } from './shape.ts';
import { warnOfSharedColumns } from './shared-columns.ts';
import { formatLabel } from './terms.ts';
import { isBlank, isNil, readArgument, readResult, rejectIfLong, unquote } from './values.ts';
import type { ValueContext } from './values.ts';
import { USUAL_DISPLAY } from './widths.ts';

const MAX_PROCESSES = 12;
const MAX_CALLS = 120;
const MAX_BLANKS = 4;

export function readHistory(
  written: readonly Row[],
  ruler: Ruler = createRuler(USUAL_DISPLAY),
): SketchResult<History> {
  const rows = written.map(removeRemarks).map(roundBrackets);
  const eventList = rejectEventList(rows);
  if (eventList) return eventList;
  const processes = rows.filter(isProcessRow).map(nameProcess);
  const shaped = scanProcesses(processes, getItem(rows, 0));
  if (!shaped.ok) return shaped;
  const typed = shaped.value.toSorted((a, b) => ruler(a.row, a.first) - ruler(b.row, b.first));
  const model = chooseModel(shaped.value);
  if (!model.ok) return model;
  const asked = readAsked(rows.filter(isAskRow));
  if (!asked.ok) return asked;
  const keys = listKeys(shaped.value);
  const initial = readInitial(rows.filter(isInitialRow), [...keys.values()], model.value, typed);
  if (!initial.ok) return initial;
  const blanks = shaped.value.filter(({ result }) => isBlank(result));
  const writesNil = typed.some(({ args }) => args.slice(-1).some(isNil));
  const calls: Call[] = [];
  for (const call of typed) {
    const key = keys.get(foldKey(call)) ?? '';
    const nil = writesNil ? null : (initial.value.get(key) ?? null);
    const terms = readTerms(call, { model: model.value, blanks, nil });
    if (!terms.ok) return terms;
    const content = { ...terms.value, operation: call.operation, key };
    const process = processes.indexOf(call.row);
    calls.push({ ...content, ...measureCall(call, ruler), process, label: formatLabel(content) });
  }
  const history: History = {
    kind: 'history',
    processes: processes.map(({ name }) => name),
    calls,
    hasBars: typed.some(({ first, index }) => first < index),
    model: model.value,
    initial: initial.value,
    blanks: blanks.map((call) => typed.indexOf(call)),
    asked: asked.value,
    warnings: [],
    otherViews: [],
  };
  const listed = warnOfListedRows(history, typed);
  const warnings = listed ? [listed] : warnOfSharedColumns(history);
  return accept({ ...history, warnings, otherViews: listOtherViews(history, typed) });
}

/** False for a setting, and for a time axis or a rule that was pasted with the rows. */
export function isProcessRow(row: Row): boolean {
  const isAxis = /^[\s+=_>→-]*(?:time\b.*)?$/i.test(row.text);
  return !isAxis && !isAskRow(row) && !isInitialRow(row);
}

/** Recognises the responses in Herlihy and Wing's `q Ok(x) A` and in `A q:void`. */
function rejectEventList(rows: readonly Row[]): SketchResult<never> | null {
  const response = /^\s*\w+\s+\w+: ?void$|(?:^|[/;·])\s*\w+\s+Ok ?\([^()]*\)\s+\w/i;
  const row = rows.find(({ text }) => response.test(text));
  if (row === undefined) return null;
  const message =
    'This is a list of invocations and responses. Type one row for each process, and draw each ' +
    'call from its invocation to its response, as in “A: |--q.enq(x)--|  |--q.deq()=x--|”.';
  return reject(row, row.text.search(/\S/), message);
}

/** A name needs no colon. A row without a name is called P1, P2 and so on. */
function nameProcess(row: Row, index: number): Row {
  if (row.name !== '') return row;
  const [all = '', name = ''] =
    /^\s*([\p{L}\p{M}\p{N}_']+(?: \d+(?=\s))?)(?=[\s|[<]|$)/u.exec(row.text) ?? [];
  const isCall = isCompactCall(name) || (name.length > 1 && findOperation(name) !== undefined);
  if (name === '' || isCall) return { ...row, name: `P${index + 1}` };
  return { ...row, name, start: all.length };
}

/** Returns the calls row by row, if they are within the limits. */
function scanProcesses(rows: readonly Row[], first: Row): SketchResult<ShapedCall[]> {
  const extraRow = rows[MAX_PROCESSES];
  if (extraRow) {
    return reject(extraRow, 0, `A history can have ${MAX_PROCESSES} processes. Delete this row.`);
  }
  const repeated = findRepeatedName(rows);
  if (repeated) return repeated;
  const typed: TypedCall[] = [];
  for (const row of rows) {
    if (isTooLong(row.name)) return rejectLongName(row, 0, row.name);
    const calls = scanRow(row);
    if (!calls.ok) return calls;
    typed.push(...calls.value);
  }
  if (typed.length === 0) {
    return reject(first, first.text.length, 'Type a row of calls, such as “C1: |--Wx1--|”.');
  }
  const extra = typed[MAX_CALLS];
  if (extra) {
    const message = `A history can have ${MAX_CALLS} calls. Delete this one and those after it.`;
    return reject(extra.row, extra.first, message);
  }
  const shaped = shapeCalls(typed);
  if (!shaped.ok) return shaped;
  const blank = shaped.value.filter(({ result }) => isBlank(result))[MAX_BLANKS];
  if (blank?.result) {
    const message = `A history can have ${MAX_BLANKS} blanks. Type a value in place of this “?”.`;
    return reject(blank.row, blank.result.index, message);
  }
  return shaped;
}

/** `X` and `x` are one key, which keeps its first spelling. */
function listKeys(calls: readonly ShapedCall[]): Map<string, string> {
  const keys = new Map<string, string>();
  for (const call of calls) {
    if (!keys.has(foldKey(call))) keys.set(foldKey(call), unquote(call.key?.text ?? ''));
  }
  return keys;
}

function foldKey({ key }: ShapedCall): string {
  return unquote(key?.text ?? '').toLowerCase();
}

function readTerms(
  call: ShapedCall,
  context: ValueContext,
): SketchResult<Pick<Call, 'args' | 'result'>> {
  const { row, key } = call;
  if (key && isBlank(key)) return reject(row, key.index, 'A key cannot be “?”. Type its name.');
  const tooLong = key && rejectIfLong(row, key);
  if (tooLong) return tooLong;
  const args: Term[] = [];
  for (const word of call.args) {
    const term = readArgument(call, word, context);
    if (!term.ok) return term;
    args.push(term.value);
  }
  const result = call.result ? readResult(call, call.result, context) : accept(null);
  return result.ok ? accept({ args, result: result.value }) : result;
}
