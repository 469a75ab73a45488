/** Conversion of a sketched history to the checkers' input, and to a `lightcone-history` file. */
import { assert } from '../../base/assert.ts';
import { getItem } from '../../base/checked.ts';
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../../checkers/histories/history.ts';
import { MODELS } from '../../checkers/models/all.ts';
import type { ModelCall } from '../../checkers/models/model.ts';
import type { HistoryFile } from '../../formats/exchange/history-file.ts';
import type { Call, Filling, History, ModelName, Term } from '../notation/history.ts';
import { EMPTY, evaluate, isInteger } from './terms.ts';

/**
 * Operation `n` is call `n`. A blank without a value stays the text `?`, which can be drawn but has
 * no meaningful verdict.
 */
export function toHistoryFile(history: History, filling: Filling = []): HistoryFile {
  const model = MODELS.find(({ name }) => name === history.model);
  assert(model !== undefined, 'a sketch uses one of the models');
  const begun: number[] = [];
  const ended: number[] = [];
  for (const [index, { call, isEnd }] of listEvents(history).entries()) {
    (isEnd ? ended : begun)[call] = index;
  }
  const operations = history.calls.map((call, index): HistoryOperation => {
    const { name, args, outcome, value, error } = toModelCall(history, call, filling);
    return {
      node: getItem(history.processes, call.process),
      process: call.process,
      name,
      key: call.key,
      args,
      request: '',
      begun: getItem(begun, index),
      ended: ended[index] ?? Infinity,
      outcome,
      value,
      error,
      point: -1,
    };
  });
  const states = [...history.initial].map(([key, value]) => [key, toJson(value, history.model)]);
  return { model, initial: Object.fromEntries(states), operations, notices: history.warnings };
}

/** Returns the text of a `lightcone-history` file, whose times are the sketch's columns. */
export function writeHistoryJson(history: History, filling: Filling = []): string {
  const { initial, operations } = toHistoryFile(history, filling);
  const events = listEvents(history).map(({ call, isEnd, time }) => {
    const { node, name, key, args, outcome, value, error } = getItem(operations, call);
    const result = outcome === 'fail' ? { error } : { value };
    const fields = isEnd ? { type: outcome, ...result } : { type: 'invoke', key, args };
    return { process: node, operation: name, ...fields, time };
  });
  const header = { format: 'lightcone-history', version: 1, model: history.model, initial };
  return JSON.stringify({ ...header, events }, null, 2);
}

interface CallEvent {
  readonly call: number;
  readonly isEnd: boolean;
  readonly time: number;
}

/** Within a column, the ends come first. */
function listEvents({ calls }: History): CallEvent[] {
  const events: CallEvent[] = [];
  for (const [call, { start, end }] of calls.entries()) {
    events.push({ call, isEnd: false, time: start });
    if (end !== null) events.push({ call, isEnd: true, time: end });
  }
  return events.sort((a, b) => a.time - b.time || Number(b.isEnd) - Number(a.isEnd));
}

function toModelCall({ model, processes }: History, call: Call, filling: Filling): ModelCall {
  const toValue = (term: Term): Json => toJson(evaluate(term, filling) ?? term.text, model);
  const [first = null, second = null] = call.args.map(toValue);
  const result = call.result && toValue(call.result);
  const succeed = (name: string, args: ModelCall['args'], value: Json = null): ModelCall => {
    return { name, args, outcome: call.end === null ? 'info' : 'ok', value, error: '' };
  };
  const failIf = (failure: string, error: string, success: ModelCall): ModelCall => {
    return result === failure ? { ...success, outcome: 'fail', value: null, error } : success;
  };
  const owner = getItem(processes, call.process);
  switch (call.operation) {
    case 'read':
      return succeed(model === 'key-value' ? 'get' : 'read', {}, result);
    case 'write':
      return succeed(model === 'key-value' ? 'put' : 'write', { value: first });
    case 'cas':
      return failIf('false', 'mismatch', succeed('cas', { from: first, to: second }));
    case 'increment':
      return succeed('add', { by: first ?? 1 }, result);
    case 'append':
      if (result === null) return succeed('append', { value: first });
      return succeed('cas', { from: result, to: toJson(`${result}${first}`, model) });
    case 'enqueue':
      return succeed('enqueue', { value: first });
    case 'dequeue':
      return failIf(EMPTY, 'empty', succeed('dequeue', {}, result));
    case 'contains':
      return succeed('contains', { element: first }, result === 'true');
    case 'acquire':
      return failIf('false', 'held', succeed('acquire', { owner }));
    case 'release':
      return failIf('false', 'not_held', succeed('release', { owner }));
    default:
      return succeed(call.operation, { element: first });
  }
}

/** Different texts give different values. */
function toJson(text: string, model: ModelName): Json {
  return model !== 'key-value' && isInteger(text) ? Number(text) : text;
}
