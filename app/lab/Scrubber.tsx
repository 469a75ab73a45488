/**
 * Playhead slider, with marks for verdicts and faults. It uses the diagram's time scale, so that an
 * idle minute does not fill the track.
 */
import { Slider } from 'radix-ui';
import { useMemo, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { useSpan } from '../session/span.ts';
import { player, seek } from '../session/player.ts';
import { passOverMadeUp } from '../page/hold-pointer.ts';
import { paceOf } from '../axis/pace.ts';
import { verdictWords } from '../words/claim-words.ts';
import type { OpenRecording } from '../run/open-run.ts';
import { isMarked, type ToldVerdict } from '../words/tone.ts';
import { showVerdict, step, toEnd, toStart } from '../session/navigate.ts';
import { positionWords } from './position.ts';
import styles from './transport.module.css';
import type { Pace } from '../axis/axis.ts';

export function Scrubber({ run }: { readonly run: OpenRecording }) {
  const { trace, verdicts } = run;
  const axis = useStore(player, (state) => state.axis);
  const span = useSpan(run);
  const pace = paceOf(span, axis);
  const share = useMemo(() => shareOf(trace, pace), [trace, pace]);
  const at = useStore(player, (state) => Math.round(state.at));
  const ends = Math.max(Math.round(pace.toAxis(span.ends)), 1);
  return (
    <div className={styles['scrubber']}>
      <Slider.Root
        className={styles['slider'] ?? ''}
        min={0}
        max={ends}
        step={Math.max(1, Math.floor(ends / 1000))}
        value={[Math.round(pace.toAxis(at))]}
        onPointerDown={passOverMadeUp}
        onKeyDown={stepInstead}
        onValueChange={([value]) => player.setState(seek(pace.at(value ?? 0), span))}
      >
        <Slider.Track className={styles['track'] ?? ''}>
          <Slider.Range className={styles['range'] ?? ''} />
        </Slider.Track>
        <Slider.Thumb
          className={styles['thumb'] ?? ''}
          aria-label="Time"
          aria-valuetext={positionWords(at, span.ends)}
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
function stepInstead(event: KeyboardEvent): void {
  const by = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 } as const;
  const direction = by[event.key as keyof typeof by];
  if (direction !== undefined) step(direction, event.shiftKey);
  else if (event.key === 'Home') toStart();
  else if (event.key === 'End') toEnd();
  else return;
  event.preventDefault();
}

/** Pointer-only shortcut. The verdict table and the verdict chip have the same information. */
function Mark({ verdict, share }: { readonly verdict: ToldVerdict; readonly share: Share }) {
  const last = verdict.witness.at(-1);
  if (!isMarked(verdict) || verdict.tone === 'holds' || last === undefined) return null;
  return (
    <span
      className={styles['mark']}
      aria-hidden="true"
      data-tone={verdict.tone}
      title={verdictWords(verdict)}
      style={{ left: leftOf(share.of(last)) }}
      onClick={() => showVerdict(verdict)}
    />
  );
}

interface FaultsProps {
  readonly run: OpenRecording;
  readonly share: Share;
}

/** Marks faults under the track: partitions and clogs as intervals, crashes as crosses. */
function Faults({ run: { spans }, share }: FaultsProps) {
  const walls = spans.partitions.map(({ started, healed }) => ({ from: started, until: healed }));
  const clogs = spans.intervals.filter(({ kind }) => kind === 'clogged');
  const crashes = spans.intervals.filter(({ kind }) => kind === 'down');
  return (
    <span className={styles['faults']} aria-hidden="true">
      {[...walls, ...clogs].slice(0, MOST_MARKS).map(({ from, until }, place) => {
        const left = share.of(from);
        const right = until < 0 ? 1 : share.of(until);
        const style = { left: leftOf(left), width: widthOf(right - left) };
        return <i key={place} data-kind="wall" style={style} />;
      })}
      {crashes.slice(0, MOST_MARKS).map(({ from, lane }) => (
        <i key={`${lane} ${from}`} data-kind="crash" style={{ left: leftOf(share.of(from)) }} />
      ))}
    </span>
  );
}

/** More marks would merge into a solid colour. */
const MOST_MARKS = 60;

/** Maps an event to its fraction of the track. */
interface Share {
  readonly of: (event: number) => number;
}

function shareOf(trace: Trace, pace: Pace): Share {
  const ends = Math.max(pace.toAxis(pace.ends), 1);
  return { of: (event) => pace.toAxis(trace.at(event)) / ends };
}

/** The thumb's centre stays inside the track. */
function leftOf(share: number): string {
  return `calc(7px + (100% - 14px) * ${share})`;
}

function widthOf(share: number): string {
  return `max(3px, calc((100% - 14px) * ${share}))`;
}
