/** Grid header with column titles and sort controls. */
import type { GridColumn, GridSort } from './grid-props.ts';
import styles from './grid.module.css';

export interface GridHeadProps {
  readonly columns: readonly GridColumn[];
  readonly sorted: GridSort | undefined;
}

export function GridHead({ columns, sorted }: GridHeadProps) {
  return (
    <div role="rowgroup" className={styles['head']}>
      <div role="row" aria-rowindex={1} style={{ gridTemplateColumns: columnTemplate(columns) }}>
        {columns.map(({ title }, column) => (
          <span
            role="columnheader"
            key={title}
            aria-colindex={column + 1}
            aria-sort={sorted?.by.includes(title) ? getSortOrder(title, sorted) : undefined}
          >
            {sorted?.by.includes(title) ? <Sort title={title} sorted={sorted} /> : title}
          </span>
        ))}
      </div>
    </div>
  );
}

function Sort({ title, sorted }: { readonly title: string; readonly sorted: GridSort }) {
  const arrow = { none: '', ascending: ' ▴', descending: ' ▾' }[getSortOrder(title, sorted)];
  return (
    <button type="button" className={styles['sort']} onClick={() => sorted.onSort(title)}>
      {title}
      <span aria-hidden>{arrow}</span>
    </button>
  );
}

function getSortOrder(
  title: string,
  { column, down }: GridSort,
): 'none' | 'ascending' | 'descending' {
  if (column !== title) return 'none';
  return down ? 'descending' : 'ascending';
}

export function columnTemplate(columns: readonly GridColumn[]): string {
  return columns.map(({ width }) => width).join(' ');
}
