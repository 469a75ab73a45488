/** Grid header with column titles and sort controls. */
import type { GridColumn, Sorted } from './grid-props.ts';
import styles from './grid.module.css';

export interface GridHeadProps {
  readonly columns: readonly GridColumn[];
  readonly sorted: Sorted | undefined;
}

export function GridHead({ columns, sorted }: GridHeadProps) {
  return (
    <div role="rowgroup" className={styles['head']}>
      <div role="row" aria-rowindex={1} style={{ gridTemplateColumns: widths(columns) }}>
        {columns.map(({ title }, column) => (
          <span
            role="columnheader"
            key={title}
            aria-colindex={column + 1}
            aria-sort={sorted?.by.includes(title) ? orderOf(title, sorted) : undefined}
          >
            {sorted?.by.includes(title) ? <Sort title={title} sorted={sorted} /> : title}
          </span>
        ))}
      </div>
    </div>
  );
}

function Sort({ title, sorted }: { readonly title: string; readonly sorted: Sorted }) {
  const sign = { none: '', ascending: ' ▴', descending: ' ▾' }[orderOf(title, sorted)];
  return (
    <button type="button" className={styles['sort']} onClick={() => sorted.onSort(title)}>
      {title}
      <span aria-hidden>{sign}</span>
    </button>
  );
}

function orderOf(title: string, { column, down }: Sorted): 'none' | 'ascending' | 'descending' {
  if (column !== title) return 'none';
  return down ? 'descending' : 'ascending';
}

export function widths(columns: readonly GridColumn[]): string {
  return columns.map(({ width }) => width).join(' ');
}
