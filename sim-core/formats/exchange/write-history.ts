/** History writer. Exports the operations of a run for `judge` or for other tools. */
import type { Json } from '../../base/json.ts';
import { address } from '../../base/names.ts';
import type { HistoryModel } from '../../checkers/claims/claim.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Fields } from '../../base/text/fields.ts';
import { FORMAT, VERSION } from './history-file.ts';

/**
 * Returns the history with one event per line.
 *
 * @param run all events of a run, or those that begin and end operations
 * @param historyModel the model of its objects, if a claim of the run declares one
 */
export function writeHistory(
  run: readonly TraceEvent[],
  historyModel: HistoryModel | null,
): string {
  const events = run.filter(({ kind }) => kind === 'begin' || kind === 'end');
  const getProcess = processNames(events);
  const lines = events.map(
    (event) => `    ${JSON.stringify(toHistoryEvent(event, getProcess(event)))}`,
  );
  return [
    '{',
    `  "format": "${FORMAT}",`,
    `  "version": ${VERSION},`,
    ...formatHeader(historyModel),
    lines.length === 0 ? '  "events": []' : `  "events": [\n${lines.join(',\n')}\n  ]`,
    '}',
  ].join('\n');
}

function formatHeader(historyModel: HistoryModel | null): string[] {
  if (historyModel === null) return [];
  const { model, initial } = historyModel;
  const hasInitial = Object.keys(initial).length > 0;
  const first = hasInitial ? [`  "initial": ${JSON.stringify(initial)},`] : [];
  return [`  "model": ${JSON.stringify(model)},`, ...first];
}

/**
 * Names processes. A node is one process. If several of its parts are clients, each is a process.
 */
function processNames(events: readonly TraceEvent[]): (event: TraceEvent) => string {
  const parts = new Map<string, Set<string>>();
  for (const { node, part } of events) {
    parts.set(node, (parts.get(node) ?? new Set<string>()).add(part));
  }
  return ({ node, part }) => ((parts.get(node)?.size ?? 0) > 1 ? address(node, part) : node);
}

/** The data of a `begin` or `end` event. */
interface OperationData {
  readonly key?: string;
  readonly args?: Fields;
  readonly value?: Json;
  readonly error?: string;
}

function toHistoryEvent({ kind, type, why, data, at }: TraceEvent, process: string): Fields {
  // The kernel writes this shape, and `history.ts` reads it.
  const operation = data as OperationData;
  if (kind === 'begin') {
    const { key = '', args = {} } = operation;
    return { process, type: 'invoke', operation: type, key, args: omitAlias(args, key), time: at };
  }
  const value = operation.value === undefined ? {} : { value: operation.value };
  const error = operation.error ? { error: operation.error } : {};
  return { process, type: why, operation: type, ...value, ...error, time: at };
}

/** Omits `alias` if it equals the key. A store's requests name their entry as `alias`. */
function omitAlias({ alias, ...args }: Fields, key: string): Fields {
  return alias === undefined || alias === key ? args : { alias, ...args };
}
