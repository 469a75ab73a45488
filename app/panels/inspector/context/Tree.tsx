/**
 * Expandable tree view of a value, with keyboard navigation. Marks the changes that an event made.
 */
import { useMemo, useRef, useState, type CSSProperties, type KeyboardEvent } from 'react';
import type { Json } from '../../../../sim-core/base/json.ts';
import { CLASS, formatClass, formatKey } from '../../../../sim-core/conventions/packed.ts';
import type { DifferenceBranch } from '../../../model/trace-index/difference.ts';
import { buildRows, type ListLengths, type ExpandedPaths, type ContextRow } from './rows.ts';
import styles from './tree.module.css';
import controls from '../../../ui/style/controls.module.css';

export interface TreeProps {
  readonly label: string;
  readonly root: DifferenceBranch;
  readonly format: (value: Json) => string;
}

export function Tree({ label, root, format }: TreeProps) {
  const [opened, setOpened] = useState<ExpandedPaths>({});
  const [lengths, setLengths] = useState<ListLengths>({});
  const [current, setCurrent] = useState('');
  const list = useRef<HTMLUListElement>(null);
  const rows = useMemo(() => buildRows(root, opened, lengths), [root, opened, lengths]);
  const here = Math.max(
    0,
    rows.findIndex(({ path }) => path === current),
  );
  const focus = (place: number) => {
    const row = rows[Math.max(0, Math.min(place, rows.length - 1))];
    if (!row) return;
    setCurrent(row.path);
    (list.current?.children[rows.indexOf(row)] as HTMLElement | undefined)?.focus();
  };
  const toggle = (row: ContextRow) => {
    setCurrent(row.path);
    const path = row.path.slice(0, -2); // The "… more" row extends its list.
    if (row.more > 0) setLengths({ ...lengths, [path]: (lengths[path] ?? 0) + 1 });
    else if (row.open !== null) setOpened({ ...opened, [row.path]: !row.open });
  };
  const handleKey = (event: KeyboardEvent) => {
    const action = getKeyAction(event.key, rows, here);
    if (action === null) return;
    event.preventDefault();
    if (action === 'turn') toggle(rows[here] as ContextRow);
    else focus(action);
  };
  if (rows.length === 0) return <p className={styles['nothing']}>empty</p>;
  return (
    <ul ref={list} role="tree" aria-label={label} className={styles['tree']} onKeyDown={handleKey}>
      {rows.map((row, place) => (
        <Row
          key={row.path}
          row={row}
          isCurrent={place === here}
          format={format}
          onToggle={toggle}
        />
      ))}
    </ul>
  );
}

interface RowProps extends Pick<TreeProps, 'format'> {
  readonly row: ContextRow;
  readonly isCurrent: boolean;
  readonly onToggle: (row: ContextRow) => void;
}

function Row({ row, isCurrent, format, onToggle }: RowProps) {
  const { branch, level, open, more, place, of } = row;
  return (
    <li
      role="treeitem"
      aria-level={level}
      aria-posinset={place}
      aria-setsize={of}
      aria-expanded={open ?? undefined}
      aria-selected={isCurrent}
      tabIndex={isCurrent ? 0 : -1}
      data-became={more > 0 ? undefined : branch.became}
      data-turns={open !== null || more > 0 || undefined}
      style={{ '--inset': `${(level - 1) * 13}px` } as CSSProperties}
      onClick={() => onToggle(row)}
    >
      <span aria-hidden="true" className={styles['sign']}>
        {open === null ? '' : open ? '▾' : '▸'}
      </span>
      {more > 0 ? (
        <span className={styles['more']}>… {more} more</span>
      ) : (
        <RowText branch={branch} open={open} format={format} />
      )}
    </li>
  );
}

const PREFIXES = { same: '', added: '+ ', removed: '− ', changed: '' } as const;

/** Shows the name, and the value unless the expanded children show it. */
function RowText({
  branch,
  open,
  format,
}: Pick<ContextRow, 'branch' | 'open'> & Pick<TreeProps, 'format'>) {
  const { name, became, value, was, holds, branches } = branch;
  const text = holds !== 'leaf' && open === true ? formatSize(branch) : format(value);
  const isNew = became === 'changed' && (holds === 'leaf' || branches.length === 0);
  return (
    <>
      <span className={styles['name']}>
        {PREFIXES[became]}
        {formatKey(name)}
      </span>{' '}
      <span className={styles['value']}>
        {isNew && (
          <>
            <del>{format(was)}</del> <span aria-hidden="true">→</span>
            <span className={controls['hidden']}> is now</span>{' '}
          </>
        )}
        {became === 'removed' ? <del>{text}</del> : <span>{text}</span>}
      </span>
      {became !== 'same' && <span className={controls['hidden']}> ({became})</span>}
    </>
  );
}

function formatSize({ holds, branches, value }: DifferenceBranch): string {
  const count = branches.filter(
    ({ name, became }) => became !== 'removed' && name !== CLASS,
  ).length;
  return holds === 'list' ? `[${count}]` : `${formatClass(value)}{${count}}`;
}

/** Maps a key to the row to focus, to a toggle of the current row, or to null. */
function getKeyAction(
  key: string,
  rows: readonly ContextRow[],
  here: number,
): number | 'turn' | null {
  const row = rows[here];
  if (!row) return null;
  switch (key) {
    case 'ArrowDown':
      return here + 1;
    case 'ArrowUp':
      return here - 1;
    case 'Home':
      return 0;
    case 'End':
      return rows.length - 1;
    case 'ArrowRight':
      return row.open === false ? 'turn' : row.open ? here + 1 : here;
    case 'ArrowLeft':
      return row.open ? 'turn' : findParent(rows, here);
    case 'Enter':
    case ' ':
      return 'turn';
    default:
      return null;
  }
}

/** Returns the index of the parent row. */
function findParent(rows: readonly ContextRow[], here: number): number {
  const level = rows[here]?.level ?? 1;
  for (let place = here - 1; place >= 0; place--) {
    if ((rows[place]?.level ?? 0) < level) return place;
  }
  return here;
}
