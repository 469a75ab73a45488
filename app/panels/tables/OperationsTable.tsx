/** Sortable table of client operations and their outcomes. */
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { compareNames } from '../../../sim-core/base/names.ts';
import { formatTime } from '../../../sim-core/base/time.ts';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import { formatUserCall } from '../../../sim-core/trace/user-events.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { Timestamp } from '../../controls/Timestamp.tsx';
import {
  formatResult,
  getFormatter,
  displayOperation,
  formatArguments,
} from '../../text/format-data.ts';
import { currentEvent, goTo, player } from '../../session/player.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import { Grid } from '../../controls/grid/Grid.tsx';
import type { GridColumn, GridSort } from '../../controls/grid/grid-props.ts';
import { ROW_OF_TWO_LINES } from '../../controls/grid/rows.ts';
import { PHONE, useMedia } from '../../page/use-media.ts';

const [START, DURATION, CLIENT, CALL, OUTCOME] = [
  'Start',
  'Duration',
  'Client',
  'Call',
  'Outcome',
] as const;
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
  return (
    <Grid
      label="Operations"
      {...(phone ? STACKED : WIDE)}
      count={operations.length}
      current={current}
      sorted={{ ...order, by: SORTED_BY, onSort: (column) => setOrder(nextOrder(order, column)) }}
      keyOf={(row) => operations[row]?.begun ?? -1}
      cells={(row) => {
        const operation = operations[row];
        const [, , ...words] = getRowText(row);
        if (!operation) return [];
        const from = <Timestamp key="from" at={trace.at(operation.begun)} />;
        return [from, <Timestamp key="took" at={getDuration(operation, trace)} />, ...words];
      }}
      text={getRowText}
      onEnter={(row) => player.setState(goTo(operations[row]?.begun ?? 0, trace))}
      empty="No client operations in this run."
    />
  );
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
  if (column === DURATION) return (a, b) => getDuration(a, trace) - getDuration(b, trace);
  const index = SORTED_BY.findIndex((title) => title === column);
  const words = (operation: Operation) => formatCells(operation, trace)[index] ?? '';
  return (a, b) => compareNames(words(a), words(b));
}

function formatCells(operation: Operation | undefined, trace: Trace): readonly string[] {
  if (!operation) return [];
  const shown = displayOperation(operation, trace.data.guide?.words);
  const { begun, node, name, args } = shown;
  const isLiteral = trace.data.guide?.words?.isLiteral;
  return [
    formatTime(trace.at(begun)),
    formatTime(getDuration(operation, trace)),
    node,
    isLiteral ? formatUserCall(name, trace.event(begun).data) : `${name} ${formatArguments(args)}`,
    describeOutcome(shown, isLiteral ? getFormatter(trace) : formatResult),
  ];
}

function getDuration({ begun, ended }: Operation, trace: Trace): number {
  return trace.at(ended) - trace.at(begun);
}

function describeOutcome(
  { outcome, value, error }: Operation,
  format: typeof formatResult,
): string {
  if (outcome === 'info') return `unknown: ${error}`;
  if (outcome === 'fail') return `failed: ${error}`;
  return value === null ? 'ok' : `ok: ${format(value)}`;
}
