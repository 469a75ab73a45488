/**
 * The scrubber: a minimap of the whole run, with the playhead, the verdicts and the visible range.
 * It uses the diagram's time scale, so that an idle minute does not fill the track.
 */
import { Slider } from 'radix-ui';
import { useMemo, useRef, useSyncExternalStore, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { hasLogicalTime } from '../../../../sim-core/trace/annotations.ts';
import type { TimeScale } from '../../../model/axis/axis.ts';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import type { Brush } from '../../../model/canvas/brush.ts';
import { Layer } from '../../../model/canvas/Layer.tsx';
import { onPalette, palette } from '../../../model/canvas/palette.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { describeVerdict } from '../../../model/text/claim-text.ts';
import { isMarked, type DisplayVerdict } from '../../../model/text/tone.ts';
import { getTraceIndex } from '../../../model/trace-index/trace-index.ts';
import { showVerdict, step, toEnd, toStart } from '../../../session/navigate.ts';
import { player, seek } from '../../../session/player.ts';
import { useSpan } from '../../../session/span.ts';
import { layOutMinimap } from '../../../timeline/marks/overview/minimap.ts';
import { paintMinimap } from '../../../timeline/marks/overview/paint-minimap.ts';
import { ignoreSyntheticPress } from '../../../ui/page/capture-pointer.ts';
import { useSize } from '../../../ui/page/use-size.ts';
import { formatPosition } from './position.ts';
import { toPercent } from './track.ts';
import { VisibleRange } from './VisibleRange.tsx';
import styles from './transport.module.css';
import { findMarkedEvent } from '../../../../sim-core/run/story/marked-event.ts';

export function Scrubber({ run }: { readonly run: OpenRecording }) {
  const axis = useStore(player, (state) => state.axis);
  const scale = getTimeScale(useSpan(run), axis);
  return (
    <div className={styles['scrubber']}>
      <Minimap run={run} scale={scale} />
      <VisibleRange scale={scale} />
      <Playhead run={run} scale={scale} />
      {run.verdicts.map((verdict) => (
        <Mark key={verdict.claim} run={run} scale={scale} verdict={verdict} />
      ))}
    </div>
  );
}

interface TrackProps {
  readonly run: OpenRecording;
  readonly scale: TimeScale;
}

/** The minimap has thousands of strokes. It is not repainted on playback, pan or zoom. */
function Minimap({ run, scale }: TrackProps) {
  const box = useRef<HTMLDivElement>(null);
  const { width = 0, height = 0 } = useSize(box) ?? {};
  const { trace, spans } = useStore(player, (state) => state.excerpt) ?? run;
  const isShared = useSpan(run) !== trace;
  const colors = useSyncExternalStore(onPalette, palette);
  const draw = useMemo(() => {
    // The scale of two compared runs numbers the events of both.
    const firstEvent = (position: number): number => trace.lastBefore(scale.at(position) - 1) + 1;
    const own = isShared ? { ...scale, firstEvent } : scale;
    const area = { left: 0, top: 0, right: width, bottom: height };
    return (brush: Brush) =>
      paintMinimap(brush, layOutMinimap(getTraceIndex(trace, spans), area, own), colors);
  }, [trace, spans, scale, isShared, width, height, colors]);
  return (
    <div ref={box} className={styles['minimap']}>
      {width > 0 && <Layer width={width} height={height} draw={draw} />}
    </div>
  );
}

function Playhead({ run, scale }: TrackProps) {
  const span = useSpan(run);
  const at = useStore(player, (state) => Math.round(state.at));
  const ends = Math.max(Math.round(scale.toAxis(span.ends)), 1);
  return (
    <Slider.Root
      className={styles['slider'] ?? ''}
      style={{ left: `${toPercent(0, scale)}%`, right: `${100 - toPercent(span.ends, scale)}%` }}
      min={0}
      max={ends}
      step={Math.max(1, Math.floor(ends / 1000))}
      value={[Math.round(scale.toAxis(at))]}
      onPointerDown={ignoreSyntheticPress}
      onKeyDown={stepByKey}
      onValueChange={([value]) => player.setState(seek(scale.at(value ?? 0), span))}
    >
      <Slider.Thumb
        className={styles['thumb'] ?? ''}
        aria-label="Time"
        aria-valuetext={formatPosition(at, span.ends, hasLogicalTime(run.trace.data))}
      />
    </Slider.Root>
  );
}

/** Arrow keys move the slider from event to event, as elsewhere in the lab. */
function stepByKey(event: KeyboardEvent): void {
  const by = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 } as const;
  const direction = by[event.key as keyof typeof by];
  if (direction !== undefined) step(direction, event.shiftKey);
  else if (event.key === 'Home') toStart();
  else if (event.key === 'End') toEnd();
  else return;
  event.preventDefault();
}

/**
 * A verdict's mark on the track. Only a pointer can use it, but the verdict table and the verdict
 * chip have the same information.
 */
function Mark({ run, scale, verdict }: TrackProps & { readonly verdict: DisplayVerdict }) {
  const event = findMarkedEvent(run.trace, verdict);
  if (!isMarked(verdict) || verdict.tone === 'holds' || event < 0) return null;
  return (
    <span
      className={styles['mark']}
      aria-hidden="true"
      data-tone={verdict.tone}
      title={describeVerdict(verdict)}
      style={{ left: `${toPercent(run.trace.at(event), scale)}%` }}
      onClick={() => showVerdict(verdict)}
    />
  );
}
