/**
 * Diagram toolbar: view, time axis and editing tools. It is one row at every width. Controls that
 * do not fit move into menus.
 */
import { lazy, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { load } from '../page/loads.ts';
import { CompareMenu } from '../compare/CompareMenu.tsx';
import { HandBar } from '../editing/HandBar.tsx';
import { holding } from '../editing/holding.ts';
import { HandMenus } from './OverPicture.tsx';
import { player, runAlong, showAs } from '../session/player.ts';
import { Segments } from '../controls/Segments.tsx';
import { useSize } from '../page/use-size.ts';
import { AfterPicture } from '../controls/AfterPicture.tsx';
import { BarMenu } from './BarMenu.tsx';
import { leaveFocus } from '../page/leave-focus.ts';
import { hasRecipe, takesEdits, type OpenRecording } from '../run/open-run.ts';
import styles from './picture-bar.module.css';

const SHOW_WORDS = { timeline: 'Timeline', topology: 'Topology' } as const;
const AXIS_WORDS = { physical: 'Time', logical: 'Logical', warped: 'Compressed' } as const;
const AXIS_HINTS = {
  physical: 'Real time: an arrow’s slope shows its latency',
  logical: 'Logical time: events are evenly spaced',
  warped: 'Compressed time: rescaled so that labels fit',
} as const;

/** Minimum toolbar width, in CSS pixels, at which each control is shown inline. */
const ROOM = { axis: 840, tools: 660, show: 480 } as const;
/** Extra width of the panel buttons when both are at the start and have text labels. */
const IN_WORDS = 70;

const LanesList = lazy(load(() => import('./LanesList.tsx')));

export interface PictureBarProps {
  readonly run: OpenRecording;
  /** The side panels' buttons, at the two ends of the toolbar. */
  readonly start: ReactNode;
  readonly end: ReactNode;
}

export function PictureBar({ run, start, end }: PictureBarProps) {
  const box = useRef<HTMLDivElement>(null);
  const width = (useSize(box)?.width ?? 0) - (end ? 0 : IN_WORDS);
  const drawn = useStore(player, (state) => state.show === 'timeline');
  const arranged = useStore(player, ({ lanes }) => lanes !== null);
  const held = useStore(holding, ({ tool }) => tool !== null);
  const lanes = <LanesList run={run} />;
  const edited = takesEdits(run) ? run : null;
  return (
    <div className={styles['bar']} role="toolbar" aria-label="Diagram" ref={box}>
      <AfterPicture>
        {start}
        {width >= ROOM.show && <Show />}
        {width >= ROOM.axis && drawn && (
          <>
            <Along />
            <BarMenu name="Lanes" highlighted={arranged}>
              {lanes}
            </BarMenu>
          </>
        )}
        {width < ROOM.axis && (drawn || width < ROOM.show) && (
          <BarMenu name="View" highlighted={arranged}>
            {width < ROOM.show && <Show />}
            {drawn && <Along />}
            {drawn && lanes}
          </BarMenu>
        )}
        {edited && width >= ROOM.tools && <HandBar run={edited} />}
        {edited && width < ROOM.tools && (
          <BarMenu name="Tools" highlighted={held} closesOnChoice>
            <HandBar run={edited} named />
          </BarMenu>
        )}
        <HandMenus run={run} />
        <span className={styles['space']} />
        {hasRecipe(run) && <CompareMenu run={run} />}
        {end}
      </AfterPicture>
    </div>
  );
}

function Show() {
  return (
    <Segments
      name="Diagram"
      words={SHOW_WORDS}
      value={useStore(player, (state) => state.show)}
      onChange={(chosen) => player.setState(showAs(chosen))}
      onMouseDown={leaveFocus}
    />
  );
}

function Along() {
  return (
    <Segments
      name="Axis"
      words={AXIS_WORDS}
      hints={AXIS_HINTS}
      value={useStore(player, (state) => state.axis)}
      onChange={(chosen) => player.setState(runAlong(chosen))}
      onMouseDown={leaveFocus}
    />
  );
}
