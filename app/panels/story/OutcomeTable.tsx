/**
 * Outcome table: violation counts with a row per parameter value and a column per variant. Each
 * count opens a matching run.
 */
import { useId } from 'react';
import { useStore } from 'zustand';
import type { Lesson, OutcomeTable as Table } from '../../../sim-core/lesson/lesson.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { openVariant } from '../../session/change-run.ts';
import controls from '../../ui/style/controls.module.css';
import { describeVerdict } from '../../model/text/claim-text.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { countAll, counts, getRows, SEEDS, stopCounting, type Cell } from './outcome-counts.ts';
import styles from './outcome-table.module.css';
import { Prose } from './Prose.tsx';

export interface OutcomeTableProps {
  readonly run: OpenRun;
  readonly table: Table;
}

export function OutcomeTable({ run, table }: OutcomeTableProps) {
  const id = useId();
  const counted = useStore(counts);
  const { variants } = run.lesson;
  const rows = getRows(run, table, counted);
  return (
    <section className={styles['outcomes']} aria-labelledby={id}>
      <h3 id={id} className={controls['heading']}>
        {table.title}
      </h3>
      <p>
        <Prose text={`${describeViolation(run, table)} (out of ${SEEDS} runs):`} />
      </p>
      <table aria-labelledby={id}>
        <thead>
          <tr>
            {variants.map((variant) => (
              <th key={variant.id} id={`${id}-${variant.id}`} scope="col">
                {variant.title}
              </th>
            ))}
          </tr>
        </thead>
        {rows.map(({ choice, cells }, row) => (
          <tbody key={choice}>
            <tr>
              <th id={`${id}-${row}`} scope="rowgroup" colSpan={variants.length}>
                {choice}
              </th>
            </tr>
            <tr>
              {cells.map((cell) => (
                <td key={cell.variant}>
                  <Count
                    cell={cell}
                    isRunning={counted.isRunning}
                    isOpen={isRunOfCell(run, table, cell)}
                    headerIds={`${id}-${row} ${id}-${cell.variant}`}
                  />
                </td>
              ))}
            </tr>
          </tbody>
        ))}
      </table>
      <Counting run={run} table={table} cells={rows.flatMap((row) => row.cells)} />
    </section>
  );
}

interface CountingProps extends OutcomeTableProps {
  readonly cells: readonly Cell[];
}

function Counting({ run, table, cells }: CountingProps) {
  const { isRunning, trouble } = useStore(counts);
  const done = cells.reduce((sum, { runs }) => sum + runs, 0);
  const of = cells.length * SEEDS;
  return (
    <div className={styles['counting']}>
      <Button onClick={() => (isRunning ? stopCounting() : countAll(run, table))}>
        {isRunning ? 'Stop' : `Run all ${cells.length}`}
      </Button>
      {isRunning && <progress value={done} max={of} aria-label="Runs completed" />}
      <span role="status">
        {trouble ?? (!isRunning && done > 0 ? `${done} runs. Click a number to open one.` : '')}
      </span>
    </div>
  );
}

interface CountProps {
  readonly cell: Cell;
  readonly isRunning: boolean;
  /** True if the current run belongs to this cell. */
  readonly isOpen: boolean;
  /** Ids of the row and column headers. */
  readonly headerIds: string;
}

function Count({ cell, isRunning, isOpen, headerIds }: CountProps) {
  const { variant, parameters, runs, violated, first } = cell;
  const isPartial = isRunning && runs < SEEDS;
  if (runs === 0 || isPartial) {
    return (
      <span className={styles['count']} aria-current={isOpen || undefined}>
        <span>{isPartial ? '…' : '–'}</span>
        <i style={{ width: `${(100 * runs) / SEEDS}%` }} />
      </span>
    );
  }
  const rate = Math.round((100 * violated) / runs);
  return (
    <button
      type="button"
      className={styles['count']}
      aria-current={isOpen || undefined}
      aria-describedby={headerIds}
      data-leaves-story
      onClick={() => void openVariant(variant, { parameters, seed: first ?? 1 })}
    >
      <strong>{`${rate}%`}</strong>
      <i data-counted style={{ width: `${rate}%` }} />
      <small>
        <span className={controls['hidden']}>, </span>
        <span>{`${violated} of ${runs}`}</span>
        <span className={controls['hidden']}> runs</span>
      </small>
    </button>
  );
}

function isRunOfCell({ spec, lesson }: OpenRun, { parameter }: Table, cell: Cell): boolean {
  const fallback = lesson.parameters.find(({ name }) => name === parameter)?.usual;
  const [runValue, cellValue] = [spec, cell].map(
    ({ parameters }) => parameters[parameter] ?? fallback,
  );
  return spec.variant === cell.variant && runValue === cellValue;
}

/** Returns the family's description of the violation: "A seat was sold twice". */
function describeViolation({ lesson, trace }: OpenRun, { claim }: Table): string {
  const { guide } = trace.data;
  const words = findClaim(lesson, claim);
  return describeVerdict({
    ...words,
    claim,
    outcome: 'violated',
    premises: 1,
    happened: guide?.happened?.[claim],
    words: guide?.claims?.[claim],
  });
}

function findClaim({ claims }: Lesson, claim: string) {
  const found = claims.find(({ name }) => name === claim);
  return { kind: found?.kind ?? 'never', sentence: found?.sentence ?? '' } as const;
}
