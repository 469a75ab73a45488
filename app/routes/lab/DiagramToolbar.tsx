/**
 * Diagram toolbar: view, time axis and editing tools. It is one row at every width. Controls that
 * do not fit move into menus.
 */
import { lazy, Suspense, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { hasOwnStoryScale } from '../../model/axis/story.ts';
import { load } from '../../ui/page/loads.ts';
import { CompareMenu } from '../../panels/compare/CompareMenu.tsx';
import { EditToolbar } from '../../panels/editing/EditToolbar.tsx';
import { editorStore } from '../../panels/editing/editor-state.ts';
import { EditMenus } from './DiagramOverlay.tsx';
import { player, setAxis, setViewKind } from '../../session/player.ts';
import { Segments } from '../../ui/controls/Segments.tsx';
import { useSize } from '../../ui/page/use-size.ts';
import { AfterDiagram } from '../../ui/controls/AfterDiagram.tsx';
import { BarMenu } from './BarMenu.tsx';
import { leaveFocus } from '../../ui/page/leave-focus.ts';
import { hasSpec, isEditable, type OpenRecording } from '../../model/run/open-run.ts';
import { hasTopology } from '../../session/tabs.ts';
import { hasLogicalTime } from '../../../sim-core/trace/annotations.ts';
import styles from './diagram-bar.module.css';

const VIEW_LABELS = { timeline: 'Timeline', topology: 'Topology' } as const;
const AXIS_LABELS = {
  story: 'Story',
  physical: 'Time',
  logical: 'Logical',
  warped: 'Compact',
} as const;
const AXIS_HINTS = {
  story: 'Story: the deciding messages get room, and idle time is compressed',
  physical: 'Real time: an arrow’s slope shows its latency',
  logical: 'Logical time: events are evenly spaced',
  warped: 'Compressed time: idle gaps shrink and busy ones stretch, so that labels fit',
} as const;
/** A history's Story axis makes room for the labels of its operations. */
const HISTORY_AXES = {
  words: { ...AXIS_LABELS, story: 'Labels' },
  hints: { ...AXIS_HINTS, story: 'Labels: time is stretched until every operation’s label fits' },
} as const;

/** Minimum toolbar width, in CSS pixels, at which each control is shown inline. */
const MIN_WIDTH = { axis: 870, tools: 660, show: 480 } as const;
/**
 * Extra width that the two panel buttons need when both are at the start of the toolbar and have
 * text labels.
 */
const LABEL_WIDTH = 70;
/** Extra width of the playground's toolbar, which has buttons for both the editor and the story. */
const PLAYGROUND_WIDTH = 70;

const FilterSelect = lazy(load(() => import('./FilterSelect.tsx')));
const LanesList = lazy(load(() => import('./LanesList.tsx')));

export interface DiagramToolbarProps {
  readonly run: OpenRecording;
  /** The side panels' buttons, at the two ends of the toolbar. */
  readonly start: ReactNode;
  readonly end: ReactNode;
}

export function DiagramToolbar({ run, start, end }: DiagramToolbarProps) {
  const box = useRef<HTMLDivElement>(null);
  const isPlayground = hasSpec(run) && run.spec.code !== undefined;
  const reserved = (end ? 0 : LABEL_WIDTH) + (isPlayground ? PLAYGROUND_WIDTH : 0);
  const width = (useSize(box)?.width ?? 0) - reserved;
  const showsTimeline = useStore(player, (state) => state.show === 'timeline');
  const arranged = useStore(player, ({ lanes }) => lanes !== null);
  const hasTool = useStore(editorStore, ({ tool }) => tool !== null);
  const isHistory = hasOwnStoryScale(run.trace);
  const lanes = <LanesList run={run} />;
  const isLogical = hasLogicalTime(run.trace.data);
  const viewSwitch = hasTopology(run.trace) && <ViewSwitch />;
  const editableRun = isEditable(run) ? run : null;
  return (
    <div className={styles['bar']} role="toolbar" aria-label="Diagram" ref={box}>
      <AfterDiagram>
        {start}
        {width >= MIN_WIDTH.show && viewSwitch}
        {width >= MIN_WIDTH.axis && showsTimeline && (
          <>
            <AxisSwitch isHistory={isHistory} isLogical={isLogical} />
            <BarMenu name="Lanes" highlighted={arranged}>
              {lanes}
            </BarMenu>
          </>
        )}
        {width < MIN_WIDTH.axis && (showsTimeline || width < MIN_WIDTH.show) && (
          <BarMenu name="View" highlighted={arranged}>
            {width < MIN_WIDTH.show && viewSwitch}
            {showsTimeline && <AxisSwitch isHistory={isHistory} isLogical={isLogical} />}
            {showsTimeline && lanes}
          </BarMenu>
        )}
        <Suspense>{isHistory && showsTimeline && <FilterSelect run={run} />}</Suspense>
        {editableRun && width >= MIN_WIDTH.tools && <EditToolbar run={editableRun} />}
        {editableRun && width < MIN_WIDTH.tools && (
          <BarMenu name="Tools" highlighted={hasTool} closesOnChoice>
            <EditToolbar run={editableRun} named />
          </BarMenu>
        )}
        <EditMenus run={run} />
        <span className={styles['space']} />
        {hasSpec(run) && <CompareMenu run={run} />}
        {end}
      </AfterDiagram>
    </div>
  );
}

function ViewSwitch() {
  return (
    <Segments
      name="Diagram"
      words={VIEW_LABELS}
      value={useStore(player, (state) => state.show)}
      onChange={(chosen) => player.setState(setViewKind(chosen))}
      onMouseDown={leaveFocus}
    />
  );
}

function AxisSwitch({
  isHistory,
  isLogical,
}: Readonly<Record<'isHistory' | 'isLogical', boolean>>) {
  const { words, hints } = isHistory ? HISTORY_AXES : { words: AXIS_LABELS, hints: AXIS_HINTS };
  return (
    <Segments
      name="Axis"
      words={words}
      hints={isLogical ? { ...hints, physical: 'Steps: the file has no times' } : hints}
      value={useStore(player, (state) => state.axis)}
      onChange={(chosen) => player.setState(setAxis(chosen))}
      onMouseDown={leaveFocus}
    />
  );
}
