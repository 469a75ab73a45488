/** The history as a claim reads it, and its two partial orders. */
import { compareNames } from '../../base/names.ts';
import type { History, HistoryOperation, Mark } from '../api/history.ts';
import { UsageError } from '../program/errors.ts';
import type { ClaimSource, MarkData, OperationData, VectorClock } from '../program/program.ts';
import { unpackBody } from './keeper.ts';
import { createFieldGuard } from './field-guard.ts';
import { toMilliseconds } from './read-system.ts';

/** An operation's or a mark's place in its partial order. */
export interface Position {
  readonly node: string;
  /** The index in its node's list. */
  readonly index: number;
  /** The number by which vector clocks count it, or Infinity if it precedes nothing. */
  readonly number: number;
  readonly past: VectorClock;
}

const guardOperation = createFieldGuard('An operation');
const guardMark = createFieldGuard('A mark');

const POSITIONS = new WeakMap<object, Position>();

export function readHistory(source: Pick<ClaimSource, 'getHistory'>): History {
  let operations: HistoryOperation[] | undefined;
  let marks: Mark[] | undefined;
  return {
    get operations() {
      return (operations ??= flatten(source.getHistory().operations, toOperation));
    },
    get marks() {
      return (marks ??= flatten(source.getHistory().marks, toMark));
    },
  };
}

export function happensBefore(a: unknown, b: unknown): boolean {
  return isBefore(a, b, 'sim.happensBefore takes two marks of the history.');
}

export function precedes(a: unknown, b: unknown): boolean {
  return isBefore(a, b, 'sim.precedes takes two operations of the history.');
}

export function findPosition(entry: unknown): Position | undefined {
  return typeof entry === 'object' && entry !== null ? POSITIONS.get(entry) : undefined;
}

function isBefore(a: unknown, b: unknown, usage: string): boolean {
  const first = findPosition(a);
  const second = findPosition(b);
  if (!first || !second) throw new UsageError(usage);
  const isSame = first.node === second.node && first.index === second.index;
  return !isSame && first.number <= (second.past[first.node] ?? 0);
}

function flatten<Data extends { readonly order: number }, Entry extends object>(
  byNode: { readonly [node: string]: readonly Data[] },
  convert: (data: Data, node: string, index: number) => Entry,
): Entry[] {
  return Object.entries(byNode)
    .flatMap(([node, list]) =>
      list.map((data, index) => ({ order: data.order, node, entry: convert(data, node, index) })),
    )
    .sort((a, b) => a.order - b.order || compareNames(a.node, b.node))
    .map(({ entry }) => entry);
}

function toOperation(data: OperationData, node: string, index: number): HistoryOperation {
  const { name, args, outcome, value, error, past } = data;
  const hasReturned = outcome === 'ok' || outcome === 'fail';
  // The arguments were packed from an object.
  const unpacked = unpackBody(args, data.exactArgs) as HistoryOperation['args'];
  const operation = {
    node,
    name,
    args: unpacked,
    outcome,
    error,
    value: unpackBody(value, data.exactValue),
    startedAt: 0,
    endedAt: null,
  };
  defineTime(operation, 'startedAt', data.startedAt);
  if (hasReturned) defineTime(operation, 'endedAt', data.endedAt);
  POSITIONS.set(operation, { node, index, number: hasReturned ? index + 1 : Infinity, past });
  return guardOperation(operation);
}

function toMark(
  { label, data, exactData, past, time }: MarkData,
  node: string,
  index: number,
): Mark {
  const mark = { node, label, data: unpackBody(data, exactData), time: 0 };
  defineTime(mark, 'time', time);
  POSITIONS.set(mark, { node, index, number: past[node] ?? Infinity, past });
  return guardMark(mark);
}

/** A time is not enumerable, so copying or comparing an entry does not count as reading it. */
function defineTime(entry: object, field: string, micros: number | undefined): void {
  Object.defineProperty(entry, field, { enumerable: false, get: () => toMilliseconds(micros) });
}
