/**
 * Playhead slider, with marks for verdicts and faults. It uses the diagram's time scale, so that an
 * idle minute does not fill the track.
 */
import { Slider } from 'radix-ui';
import { useMemo, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { useSpan } from '../../session/span.ts';
import { player, seek } from '../../session/player.ts';
import { ignoreSyntheticPress } from '../../ui/page/capture-pointer.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';
import { describeVerdict } from '../../model/text/claim-text.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { isMarked, type DisplayVerdict } from '../../model/text/tone.ts';
import { showVerdict, step, toEnd, toStart } from '../../session/navigate.ts';
import { formatPosition } from './position.ts';
import { hasLogicalTime } from '../../../sim-core/trace/annotations.ts';
import styles from './transport.module.css';
import type { TimeScale } from '../../model/axis/axis.ts';

export function Scrubber({ run }: { readonly run: OpenRecording }) {
  const { trace, verdicts } = run;
  const axis = useStore(player, (state) => state.axis);
  const span = useSpan(run);
  const scale = getTimeScale(span, axis);
  const share = useMemo(() => createTrackScale(trace, scale), [trace, scale]);
  const at = useStore(player, (state) => Math.round(state.at));
  const ends = Math.max(Math.round(scale.toAxis(span.ends)), 1);
  return (
    <div className={styles['scrubber']}>
      <Slider.Root
        className={styles['slider'] ?? ''}
        min={0}
        max={ends}
        step={Math.max(1, Math.floor(ends / 1000))}
        value={[Math.round(scale.toAxis(at))]}
        onPointerDown={ignoreSyntheticPress}
        onKeyDown={stepByKey}
        onValueChange={([value]) => player.setState(seek(scale.at(value ?? 0), span))}
      >
        <Slider.Track className={styles['track'] ?? ''}>
          <Slider.Range className={styles['range'] ?? ''} />
        </Slider.Track>
        <Slider.Thumb
          className={styles['thumb'] ?? ''}
          aria-label="Time"
          aria-valuetext={formatPosition(at, span.ends, hasLogicalTime(trace.data))}
        />
      </Slider.Root>
      <Faults run={run} share={share} />
      {verdicts.map((verdict) => (
        <Mark key={verdict.claim} verdict={verdict} share={share} />
      ))}
    </div>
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
function Mark({
  verdict,
  share,
}: {
  readonly verdict: DisplayVerdict;
  readonly share: TrackScale;
}) {
  const last = verdict.witness.at(-1);
  if (!isMarked(verdict) || verdict.tone === 'holds' || last === undefined) return null;
  return (
    <span
      className={styles['mark']}
      aria-hidden="true"
      data-tone={verdict.tone}
      title={describeVerdict(verdict)}
      style={{ left: cssLeft(share.of(last)) }}
      onClick={() => showVerdict(verdict)}
    />
  );
}

interface FaultsProps {
  readonly run: OpenRecording;
  readonly share: TrackScale;
}

/** Marks faults under the track: partitions and clogs as intervals, crashes as crosses. */
function Faults({ run: { spans }, share }: FaultsProps) {
  const partitions = spans.partitions.map(({ started, healed }) => ({
    from: started,
    until: healed,
  }));
  const clogs = spans.intervals.filter(({ kind }) => kind === 'clogged');
  const crashes = spans.intervals.filter(({ kind }) => kind === 'down');
  return (
    <span className={styles['faults']} aria-hidden="true">
      {[...partitions, ...clogs].slice(0, MAX_MARKS).map(({ from, until }, index) => {
        const left = share.of(from);
        const right = until < 0 ? 1 : share.of(until);
        const style = { left: cssLeft(left), width: cssWidth(right - left) };
        return <i key={index} data-kind="wall" style={style} />;
      })}
      {crashes.slice(0, MAX_MARKS).map(({ from, lane }) => (
        <i key={`${lane} ${from}`} data-kind="crash" style={{ left: cssLeft(share.of(from)) }} />
      ))}
    </span>
  );
}

/** More marks would merge into a solid colour. */
const MAX_MARKS = 60;

/** Maps an event to its fraction of the track. */
interface TrackScale {
  readonly of: (event: number) => number;
}

function createTrackScale(trace: Trace, scale: TimeScale): TrackScale {
  const ends = Math.max(scale.toAxis(scale.ends), 1);
  return { of: (event) => scale.toAxis(trace.at(event)) / ends };
}

/**
 * Returns the CSS offset for a fraction of the track. The thumb's centre stays inside the track.
 */
function cssLeft(share: number): string {
  return `calc(7px + (100% - 14px) * ${share})`;
}

function cssWidth(share: number): string {
  return `max(3px, calc((100% - 14px) * ${share}))`;
}
