/**
 * The space-time diagram. React owns the elements, `computeLayout` the geometry and `paint` the
 * pixels. This component only connects them.
 */
import { lazy, Suspense, useMemo, useRef, useState, type UIEvent } from 'react';
import { getContent } from '../../sim-core/trace/annotations.ts';
import { AfterDiagram } from '../ui/controls/AfterDiagram.tsx';
import { lazyComponent } from '../ui/controls/lazy-component.tsx';
import { OverlayBoundary } from '../ui/failures/Section.tsx';
import { load } from '../ui/page/loads.ts';
import { formatTraceDuration } from '../model/text/trace-time.ts';
import { Caption, HiddenNote } from './Caption.tsx';
import { defaultArrangement, type Arrangement } from '../model/run/arrangement.ts';
import { showAllLanes } from './arranging/arranging.ts';
import { computeGutter } from './plot/gutter.ts';
import { InsetSlot } from './insets/InsetSlot.tsx';
import { computeLayout } from './layout.ts';
import { logsWidth } from './logs/width.ts';
import { FitButton } from './FitButton.tsx';
import { LaneHeads } from './LaneHeads.tsx';
import { getTimeScale } from '../model/axis/time-scale.ts';
import type { Scene } from './scene.ts';
import { computeMinHeight } from './plot/plot.ts';
import { describeCuts } from './marks/partitions.ts';
import { Surface } from './Surface.tsx';
import { getNotes } from './plot/notes.ts';
import { getTraceIndex } from '../model/trace-index/trace-index.ts';
import { useDisplayState } from './use-display-state.ts';
import { useLaneScroll } from './use-lane-scroll.ts';
import { useSize, type Size } from '../ui/page/use-size.ts';
import { fit } from '../model/axis/view.ts';
import styles from './timeline.module.css';
import type { TimelineProps } from './props.ts';

export function Timeline(props: TimelineProps) {
  const { trace, spans, pairing } = props;
  const plot = useRef<HTMLDivElement>(null);
  const size = useSize(plot);
  const lanes = useMemo(() => defaultArrangement(trace), [trace]);
  const arrangement = props.arrangement ?? lanes;
  const [scrolled, setScrolled] = useState(0);
  const onScroll = ({ currentTarget }: UIEvent): void => setScrolled(currentTarget.scrollTop);
  const hasPinned = arrangement.lanes.some(({ pinned }) => pinned);
  const ownLogs = size && !props.isInset ? logsWidth(trace, size.width, props.inset) : 0;
  const logs = pairing?.logs ?? ownLogs;
  // A recording's sheet stays in place with its axis, and the plot moves the lanes.
  const isSticky = trace.data.annotations !== undefined && !props.inset;
  const scene = useScene(props, size, { logs, scrolled: hasPinned || isSticky ? scrolled : 0 });
  const minHeight =
    isSticky || pairing ? 0 : computeMinHeight(getTraceIndex(trace, spans), arrangement);
  const scroller = useRef<HTMLDivElement>(null);
  const reveal = useLaneScroll(scroller, scene?.plot ?? null, { ...props, scrolled });
  return (
    <figure className={styles.timeline}>
      {scene && props.above?.(scene.plot)}
      <div ref={scroller} className={styles.scroller} onScroll={onScroll}>
        <div ref={plot} className={isSticky ? styles.sticky : styles.sheet} style={{ minHeight }}>
          {scene && (
            <Surface
              {...props}
              scene={scene}
              title={describeDiagram(props) + describeCuts(scene)}
            />
          )}
          {scene && (
            <LaneHeads {...props} scene={scene} arrangement={arrangement} onReveal={reveal} />
          )}
          {scene && props.overlay?.(scene)}
          {scene && logs > 0 && ownLogs > 0 && (
            <OverlayBoundary>
              <Suspense fallback={null}>
                <LaneLogs {...props} rows={scene.plot.rows} width={logs} />
              </Suspense>
            </OverlayBoundary>
          )}
          <AfterDiagram>
            {scene?.plot.hasAxis && !props.isFixed && (
              <FitButton {...props} timeScale={scene.plot.timeScale} />
            )}
          </AfterDiagram>
        </div>
        {isSticky && <div style={{ flex: `0 0 ${scene?.plot.overflow ?? 0}px` }} />}
        {size && <InsetSlot {...props} width={size.width} />}
      </div>
      {pairing && scene && <pairing.Caption {...props} scene={scene} />}
      {!pairing && (!props.isFixed || props.children) && (
        <OwnCaption {...props} scene={scene} arrangement={arrangement} />
      )}
    </figure>
  );
}

interface OwnCaptionProps extends TimelineProps {
  readonly scene: Scene | null;
  readonly arrangement: Arrangement;
}

function OwnCaption({ scene, ...props }: OwnCaptionProps) {
  const hasLegend = !props.isFixed && !props.covered;
  return (
    <Caption
      note={scene?.leftOut}
      legend={
        <OverlayBoundary>
          <AfterDiagram>
            {scene && hasLegend && <DiagramLegend {...props} scene={scene} />}
          </AfterDiagram>
        </OverlayBoundary>
      }
    >
      <HiddenNote
        lanes={scene?.plot.hidden.length ?? 0}
        onShow={() => props.onArrange(showAllLanes(props.arrangement))}
      />
      {props.children}
    </Caption>
  );
}

const DiagramLegend = lazyComponent(
  async () => (await import('./DiagramLegend.tsx')).DiagramLegend,
  null,
);
const LaneLogs = lazy(load(() => import('./logs/LaneLogs.tsx')));

interface Viewport {
  /** Width reserved for logs on the right. */
  readonly logs: number;
  readonly scrolled: number;
}

function useScene(
  props: TimelineProps,
  size: Size | null,
  { logs, scrolled }: Viewport,
): Scene | null {
  const { trace, spans, view, arrangement, axis, timeScale = null } = props;
  const { pairing } = props;
  const display = useDisplayState(props);
  const hasQuestion = props.covered === true;
  return useMemo(() => {
    if (!size || size.width === 0 || size.height === 0) return null;
    const gutter = pairing?.gutter ?? computeGutter(trace, size.width, arrangement);
    const plot = {
      height: size.height,
      width: size.width - logs,
      view: view ?? fit(timeScale ?? getTimeScale(trace, axis)),
      furniture: 'whole',
      gutter,
      arrangement,
      axis,
      timeScale,
      scrolled,
      hasQuestion,
      pairing,
    } as const;
    return computeLayout(getTraceIndex(trace, spans), plot, display);
  }, [
    trace,
    spans,
    view,
    display,
    size,
    logs,
    arrangement,
    axis,
    timeScale,
    scrolled,
    hasQuestion,
    pairing,
  ]);
}

function describeDiagram({ trace, isFixed, verdicts }: TimelineProps): string {
  const { nodes, ends } = trace;
  // A log's edges belong to its entries.
  const isLog = getContent(trace.data) === 'log';
  const length = isLog
    ? getNotes({ trace }).reduce((sum, notes) => sum + notes.length, 0)
    : trace.length;
  const names = nodes.map(({ name }) => name).join(', ');
  const duration = formatTraceDuration(trace, ends);
  const summary = `${length} events${duration === null ? '' : ` in ${duration}`}`;
  const lasso = verdicts.find((verdict) => verdict.lasso)?.lasso;
  const loop = lasso ? ` ${lasso.title}: ${lasso.label}.` : '';
  const alternative = isFixed ? '' : ' The event table lists them.';
  return `Space-time diagram of ${names}: ${summary}.${alternative}${loop}`;
}
