/**
 * The inspector as a selection opens it. It lies over the story, so that the diagram does not move.
 * If there is no story column, it floats over the diagram, away from the click. A narrow screen has
 * room only for a selected node's statechart.
 */
import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import { hasStatechart } from '../../model/run/diagram-settings.ts';
import { hasSpec } from '../../model/run/open-run.ts';
import { ChartDock } from '../../panels/inspector/machine/ChartDock.tsx';
import { current } from '../../session/current.ts';
import { player, stopInspecting, type Player } from '../../session/player.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { NARROW, useMedia } from '../../ui/page/use-media.ts';
import { useIsPanelOpen } from '../../panels/open-panels.ts';
import styles from './inspector-overlay.module.css';

export interface InspectorOverlayProps {
  readonly hasStory: boolean;
  readonly hasEditor: boolean;
  readonly children: ReactNode;
}

type Placement = 'story' | 'left' | 'right';

export function InspectorOverlay(props: InspectorOverlayProps) {
  const run = useStore(current, (state) => state.run);
  if (!useMedia(NARROW)) return <WideOverlay {...props} />;
  return run && hasSpec(run) && <ChartDock run={run} />;
}

function WideOverlay({ hasStory, hasEditor, children }: InspectorOverlayProps) {
  const isDocked = useIsPanelOpen('inspector');
  const coversStory = useIsPanelOpen('story') && hasStory;
  // The editor marks the line of a selected event. A node has none, and its run must stay in view.
  const isNode = useStore(player, ({ isPinned }) => isPinned);
  const coversEditor = useIsPanelOpen('editor') && hasEditor && isNode;
  const isOpen = useStore(player, isInspectorRequested);
  const awayFromClick = useSideAwayFromClick();
  // A recording's culprit is at the right edge of the diagram.
  const isAtCulprit = useStore(player, ({ selected }) => {
    return current.getState().run?.verdicts.some(({ culprit }) => culprit === selected);
  });
  const freeSide = isAtCulprit ? 'left' : awayFromClick;
  if (isDocked || !isOpen) return null;
  return <Overlay placement={coversStory || coversEditor ? 'story' : freeSide}>{children}</Overlay>;
}

function isInspectorRequested({ isInspecting, selected, claim, lane }: Player): boolean {
  const { run } = current.getState();
  const followsNode = run !== null && hasStatechart(run, lane ?? -1);
  return isInspecting && (selected !== null || claim !== null || followsNode);
}

interface OverlayProps {
  readonly placement: Placement;
  readonly children: ReactNode;
}

function Overlay({ placement, children }: OverlayProps) {
  const panel = useRef<HTMLElement>(null);
  const [opener] = useState(() => document.activeElement);
  // A control in the covered story cannot keep the focus.
  useLayoutEffect(() => {
    if (opener?.closest('aside')) panel.current?.focus();
  }, [opener]);
  useEffect(() => () => returnFocus(opener), [opener]);
  return (
    <aside
      ref={panel}
      className={styles['overlay']}
      data-placement={placement}
      aria-label="Inspector"
      tabIndex={0}
    >
      <div className={styles['title']}>
        <span aria-hidden="true">Inspector</span>
        <Button
          look="icon"
          aria-label="Close the inspector"
          title="Close the inspector"
          onClick={() => player.setState(stopInspecting)}
        >
          <CloseIcon />
        </Button>
      </div>
      {children}
    </aside>
  );
}

/** Focuses the element that opened the inspector, unless the user has moved the focus elsewhere. */
function returnFocus(opener: Element | null): void {
  if (document.activeElement === document.body && opener instanceof HTMLElement) {
    opener.focus({ preventScroll: true });
  }
}

/** Distance from the right edge, in CSS pixels, within which the inspector would cover a click. */
const RIGHT_ZONE = 360;

/** Prefers the right side, because the lanes' names are on the left. */
function useSideAwayFromClick(): Placement {
  const [side, setSide] = useState<Placement>('right');
  useEffect(() => {
    const avoid = ({ target, clientX }: MouseEvent): void => {
      if (!(target instanceof Element) || !target.closest('main') || target.closest('aside'))
        return;
      setSide(clientX > innerWidth - RIGHT_ZONE ? 'left' : 'right');
    };
    addEventListener('pointerup', avoid, true);
    return () => removeEventListener('pointerup', avoid, true);
  }, []);
  return side;
}
