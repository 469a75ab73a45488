/** Sortable table of client operations and their outcomes. */
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { compareNames } from '../../../sim-core/base/names.ts';
import { formatTime } from '../../../sim-core/base/time.ts';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import { formatUserCall } from '../../../sim-core/trace/user-events.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { nameError } from '../../../sim-core/trace/words/errors.ts';
import { Timestamp } from '../../ui/controls/Timestamp.tsx';
import {
  formatResult,
  getFormatter,
  displayOperation,
  formatArguments,
} from '../../model/text/format-data.ts';
import { currentEvent, goTo, player } from '../../session/player.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { Grid } from '../../ui/controls/grid/Grid.tsx';
import type { GridColumn, GridSort } from '../../ui/controls/grid/grid-props.ts';
import { ROW_OF_TWO_LINES } from '../../ui/controls/grid/rows.ts';
import { PHONE, useMedia } from '../../ui/page/use-media.ts';
import { getContent, hasLogicalTime } from '../../../sim-core/trace/annotations.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { tabTitle } from '../../session/tabs.ts';
import { formatRecordedCall, formatRecordedResult } from '../../model/text/recorded-sentences.ts';
import { formatStep, formatTraceTime, getKnownDuration } from '../../model/text/trace-time.ts';
import { shorten } from '../../model/text/shorten.ts';

const START = 'Start';
const DURATION = 'Duration';
const CLIENT = 'Client';
const CALL = 'Call';
const OUTCOME = 'Outcome';
const SORTED_BY = [START, DURATION, CLIENT, CALL, OUTCOME] as const;

const WIDE = {
  columns: [
    { title: START, width: '88px' },
    { title: DURATION, width: '88px' },
    { title: CLIENT, width: 'minmax(48px, 90px)' },
    { title: CALL, width: 'minmax(0, 1fr)' },
    { title: OUTCOME, width: 'minmax(0, 1fr)' },
  ],
} as const;

/** Layout on a phone, with the outcome below the call. */
const STACKED = {
  columns: [
    { title: START, width: '82px' },
    { title: DURATION, width: '82px' },
    { title: CLIENT, width: 'minmax(24px, 64px)' },
    { title: CALL, width: 'minmax(0, 1fr)' },
    { title: OUTCOME, width: '' },
  ] as readonly GridColumn[],
  each: ROW_OF_TWO_LINES,
  stacked: true,
} as const;

export function OperationsTable({ run: { trace, spans } }: { readonly run: OpenRecording }) {
  const phone = useMedia(PHONE);
  const [order, setOrder] = useState<Order>({ column: null, down: false });
  const operations = useMemo(
    () => sortOperations(spans.operations, order, trace),
    [spans, order, trace],
  );
  const current = useStore(player, (state) => {
    const event = currentEvent(state, trace);
    const latest = spans.operations.findLast(({ begun }) => begun <= event);
    return latest ? operations.indexOf(latest) : -1;
  });
  const getRowText = (row: number) => formatCells(operations[row], trace);
  const layout = phone ? STACKED : WIDE;
  const isSpans = getContent(trace.data) === 'spans';
  const isLogical = hasLogicalTime(trace.data);
  const select = <Cell,>(cells: readonly Cell[]) =>
    cells.filter((_, column) => !isLogical || SORTED_BY[column] !== DURATION);
  const columns = isSpans ? toSpanColumns(layout.columns, phone) : layout.columns;
  return (
    <Grid
      label={tabTitle('operations', trace)}
      {...layout}
      columns={select(columns)}
      count={operations.length}
      current={current}
      sorted={{
        ...order,
        by: columns.map(({ title }) => title),
        onSort: (column) => setOrder(nextOrder(order, column)),
      }}
      keyOf={(row) => operations[row]?.begun ?? -1}
      cells={(row) => {
        const operation = operations[row];
        const [, , ...words] = getRowText(row);
        if (!operation) return [];
        const at = trace.at(operation.begun);
        const duration = getKnownDuration(trace, operation);
        const from = <Timestamp key="from" at={at} step={formatStep(trace, at)} />;
        const took = duration === null ? '' : <Timestamp key="took" at={duration} />;
        return select([from, took, ...words]);
      }}
      text={(row) => select(getRowText(row))}
      onEnter={(row) => player.setState(goTo(operations[row]?.begun ?? 0, trace))}
      empty="No client operations in this run."
    />
  );
}

/** A span has a service and a name, and no outcome unless it failed. */
const SPAN_TITLES: readonly string[] = [START, DURATION, 'Service', 'Span', 'Error'];

function toSpanColumns(columns: readonly GridColumn[], phone: boolean): readonly GridColumn[] {
  return columns.map(({ title, width }, column) => ({
    title: SPAN_TITLES[column] ?? title,
    width: title === CLIENT && !phone ? 'minmax(48px, 180px)' : width,
  }));
}

type Order = Pick<GridSort, 'column' | 'down'>;

/** Cycles through ascending, descending and run order. */
function nextOrder({ column, down }: Order, pressed: string): Order {
  if (column !== pressed) return { column: pressed, down: false };
  return down ? { column: null, down: false } : { column, down: true };
}

/** Stable sort: ties stay in run order. */
function sortOperations(
  operations: readonly Operation[],
  { column, down }: Order,
  trace: Trace,
): readonly Operation[] {
  if (column === null) return operations;
  const compare = createComparator(column, trace);
  return operations.toSorted((a, b) => (down ? compare(b, a) : compare(a, b)));
}

function createComparator(column: string, trace: Trace): (a: Operation, b: Operation) => number {
  if (column === START) return (a, b) => a.begun - b.begun;
  const duration = (operation: Operation) => getKnownDuration(trace, operation) ?? -1;
  if (column === DURATION) return (a, b) => duration(a) - duration(b);
  const index = Math.max(
    SORTED_BY.findIndex((title) => title === column),
    SPAN_TITLES.indexOf(column),
  );
  const cache = new Map<Operation, string>();
  const words = (operation: Operation) =>
    memoize(cache, operation, () => formatCells(operation, trace)[index] ?? '');
  return (a, b) => compareNames(words(a), words(b));
}

function formatCells(operation: Operation | undefined, trace: Trace): readonly string[] {
  if (!operation) return [];
  const shown = displayOperation(operation, trace.data.guide?.words);
  const { begun, node, name, args } = shown;
  const isLiteral = trace.data.guide?.words?.isLiteral;
  const duration = getKnownDuration(trace, operation);
  const start = [
    formatTraceTime(trace, trace.at(begun)),
    duration === null ? '' : formatTime(duration),
    node,
  ];
  if (trace.data.annotations) {
    const result = formatRecordedResult(trace.event(operation.ended));
    const outcome =
      getContent(trace.data) === 'spans'
        ? describeFailure(operation)
        : describeOutcome({ ...operation, value: result }, String);
    return [...start, formatRecordedCall(operation), shorten(outcome)];
  }
  return [
    ...start,
    isLiteral ? formatUserCall(name, trace.event(begun).data) : `${name} ${formatArguments(args)}`,
    isLiteral
      ? describeOutcome(shown, getFormatter(trace))
      : describeOutcome({ ...shown, error: nameError(shown.error) }, formatResult),
  ];
}

function describeFailure({ outcome, error }: Operation): string {
  if (error !== '') return `failed: ${error}`;
  return outcome === 'fail' ? 'failed' : '';
}

function describeOutcome(
  { outcome, value, error }: Operation,
  format: typeof formatResult,
): string {
  const reason = error === '' ? '' : `: ${error}`;
  if (outcome !== 'ok') return `${outcome === 'fail' ? 'failed' : 'unknown'}${reason}`;
  return value === null ? 'ok' : `ok: ${format(value)}`;
}
