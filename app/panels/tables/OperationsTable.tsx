/** Sortable table of client operations and their outcomes. */
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { compareNames } from '../../../sim-core/base/names.ts';
import { timeWords } from '../../../sim-core/base/time.ts';
import type { Operation } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { Moment } from '../../controls/Moment.tsx';
import { answerInWords, displayOperation, formatArguments } from '../../words/words.ts';
import { currentEvent, goTo, player } from '../../session/player.ts';
import type { OpenRecording } from '../../run/open-run.ts';
import { Grid } from '../../controls/grid/Grid.tsx';
import type { GridColumn, Sorted } from '../../controls/grid/grid-props.ts';
import { ROW_OF_TWO_LINES } from '../../controls/grid/rows.ts';
import { PHONE, useMedia } from '../../page/use-media.ts';

const [FROM, TOOK, CLIENT, CALL, OUTCOME] = [
  'Start',
  'Duration',
  'Client',
  'Call',
  'Outcome',
] as const;
const SORTED_BY = [FROM, TOOK, CLIENT, CALL, OUTCOME] as const;

const WIDE = {
  columns: [
    { title: FROM, width: '88px' },
    { title: TOOK, width: '88px' },
    { title: CLIENT, width: 'minmax(48px, 90px)' },
    { title: CALL, width: 'minmax(0, 1fr)' },
    { title: OUTCOME, width: 'minmax(0, 1fr)' },
  ],
} as const;

/** Layout on a phone, with the outcome below the call. */
const STACKED = {
  columns: [
    { title: FROM, width: '82px' },
    { title: TOOK, width: '82px' },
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
  const operations = useMemo(() => inOrder(spans.operations, order, trace), [spans, order, trace]);
  const current = useStore(player, (state) => {
    const event = currentEvent(state, trace);
    const latest = spans.operations.findLast(({ begun }) => begun <= event);
    return latest ? operations.indexOf(latest) : -1;
  });
  const textOf = (row: number) => cellsOf(operations[row], trace);
  return (
    <Grid
      label="Operations"
      {...(phone ? STACKED : WIDE)}
      count={operations.length}
      current={current}
      sorted={{ ...order, by: SORTED_BY, onSort: (column) => setOrder(turned(order, column)) }}
      keyOf={(row) => operations[row]?.begun ?? -1}
      cells={(row) => {
        const operation = operations[row];
        const [, , ...words] = textOf(row);
        if (!operation) return [];
        const from = <Moment key="from" at={trace.at(operation.begun)} />;
        return [from, <Moment key="took" at={tookOf(operation, trace)} />, ...words];
      }}
      text={textOf}
      onEnter={(row) => player.setState(goTo(operations[row]?.begun ?? 0, trace))}
      empty="No client operations in this run."
    />
  );
}

type Order = Pick<Sorted, 'column' | 'down'>;

/** Cycles through ascending, descending and run order. */
function turned({ column, down }: Order, pressed: string): Order {
  if (column !== pressed) return { column: pressed, down: false };
  return down ? { column: null, down: false } : { column, down: true };
}

/** Stable sort: ties stay in run order. */
function inOrder(
  operations: readonly Operation[],
  { column, down }: Order,
  trace: Trace,
): readonly Operation[] {
  if (column === null) return operations;
  const compare = comparing(column, trace);
  return operations.toSorted((a, b) => (down ? compare(b, a) : compare(a, b)));
}

function comparing(column: string, trace: Trace): (a: Operation, b: Operation) => number {
  if (column === FROM) return (a, b) => a.begun - b.begun;
  if (column === TOOK) return (a, b) => tookOf(a, trace) - tookOf(b, trace);
  const place = SORTED_BY.findIndex((title) => title === column);
  const words = (operation: Operation) => cellsOf(operation, trace)[place] ?? '';
  return (a, b) => compareNames(words(a), words(b));
}

function cellsOf(operation: Operation | undefined, trace: Trace): readonly string[] {
  if (!operation) return [];
  const shown = displayOperation(operation, trace.data.guide?.words);
  const { begun, node, name, args } = shown;
  return [
    timeWords(trace.at(begun)),
    timeWords(tookOf(operation, trace)),
    node,
    `${name} ${formatArguments(args)}`,
    outcomeWords(shown),
  ];
}

function tookOf({ begun, ended }: Operation, trace: Trace): number {
  return trace.at(ended) - trace.at(begun);
}

function outcomeWords({ outcome, value, error }: Operation): string {
  if (outcome === 'info') return `unknown: ${error}`;
  if (outcome === 'fail') return `failed: ${error}`;
  return value === null ? 'ok' : `ok: ${answerInWords(value)}`;
}
