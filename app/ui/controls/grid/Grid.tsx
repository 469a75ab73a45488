/**
 * Virtualized ARIA grid. Only visible rows are in the DOM, but the keyboard reaches all rows. The
 * grid keeps the focus and names the active row or cell in `aria-activedescendant`. The active row
 * expands to show truncated text.
 */
import { useId, useLayoutEffect, useRef, useState } from 'react';
import { useSize } from '../../page/use-size.ts';
import { CopyRows, useCopyRows } from './CopyRows.tsx';
import { gridElementId, type GridProps } from './grid-props.ts';
import { GridHead } from './GridHead.tsx';
import { GridRows } from './GridRows.tsx';
import { handleGridKey, useGridNavigation, selectedRange } from './navigation.ts';
import { ROW, ROW_OF_TWO_LINES, scrollTo, wholeRows } from './rows.ts';
import { SafeText } from '../SafeText.tsx';
import styles from './grid.module.css';

export function Grid(props: GridProps) {
  const { label, columns, count, empty, each = ROW, tree, stacked = false } = props;
  const id = useId();
  const navigation = useGridNavigation(props);
  const { active, cell, open } = navigation;
  const copied = useCopyRows(props);
  const { box, height, scrolled, setScrolled } = useGridScroll(active, { each, open });
  const keyContext = { walk: navigation, page: Math.max(1, wholeRows(height, each) - 1) };
  const range = selectedRange(navigation.range, count);
  return (
    <div className={styles['frame']}>
      <div
        ref={box}
        className={styles['grid']}
        data-lines={each > (stacked ? ROW_OF_TWO_LINES : ROW) ? 'more' : 'one'}
        data-stacked={stacked || undefined}
        role={tree ? 'treegrid' : 'grid'}
        aria-label={label}
        aria-rowcount={count + 1}
        aria-colcount={columns.length}
        aria-multiselectable
        aria-activedescendant={
          active >= 0 && active < count ? gridElementId(id, active, cell) : undefined
        }
        tabIndex={0}
        onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollTop)}
        onKeyDown={(event) => handleGridKey(event, props, keyContext)}
        onCopy={(event) => copied.copyEvent(event, range ?? { first: active, last: active })}
      >
        <GridHead columns={columns} sorted={props.sorted} />
        <GridRows
          {...props}
          id={id}
          each={each}
          walk={navigation}
          scrolled={scrolled}
          height={height}
          range={range}
        />
        {count === 0 && (
          <p className={styles['empty']}>
            <SafeText text={empty} />
          </p>
        )}
      </div>
      <CopyRows {...copied} count={count} range={range} />
    </div>
  );
}

/** Tracks the scroll container's height and position, and scrolls the active row into view. */
function useGridScroll(active: number, rows: Parameters<typeof scrollTo>[3]) {
  const box = useRef<HTMLDivElement>(null);
  const height = useSize(box)?.height ?? 0;
  const [scrolled, setScrolled] = useState(0);
  const { each, open } = rows;
  const row = open?.row ?? -1;
  const extra = open?.extra ?? 0;
  // Runs before paint. Otherwise the rows at the new position would be missing for a frame.
  useLayoutEffect(() => {
    const scroller = box.current;
    if (!scroller || height === 0 || active < 0) return;
    const now = { each, open: { row, extra } };
    scroller.scrollTop = scrollTo(active, scroller.scrollTop, height, now);
    setScrolled(scroller.scrollTop);
  }, [active, height, each, row, extra]);
  return { box, height, scrolled, setScrolled };
}
