/** One row per node: its past, and then its state. It fills its cell. */
import { useRef } from 'react';
import { getWindow } from '../../../model/axis/window.ts';
import { placeStateRows } from '../../../model/run/row-places.ts';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { useSize } from '../../../ui/page/use-size.ts';
import { StateColumn } from '../state/StateColumn.tsx';
import { LiveTimeline } from './LiveTimeline.tsx';
import { useRun } from './use-run.ts';
import styles from './rows.module.css';

const LessonColumn = lazyComponent(
  async () => (await import('../state/lessons/LessonColumn.tsx')).LessonColumn,
  null,
);

interface LiveRowsProps {
  readonly shows: 'both' | 'timeline' | 'state';
  /** True to fold no message. */
  readonly showsAll: boolean;
}

export function LiveRows({ shows, showsAll }: LiveRowsProps) {
  const cell = useRef<HTMLDivElement>(null);
  const size = useSize(cell);
  const run = useRun();
  const Column = run && getWindow(run.trace)?.isLesson ? LessonColumn : StateColumn;
  return (
    <div ref={cell} className={styles['rows']} data-shows={shows}>
      {shows !== 'state' && <LiveTimeline showsAll={showsAll} />}
      {run && size && shows !== 'timeline' && (
        <Column run={run} places={placeStateRows(run, size.height)} hasNames={shows === 'state'} />
      )}
    </div>
  );
}
