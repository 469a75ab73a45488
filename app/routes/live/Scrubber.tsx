/** The slider that rewinds a live run, and its clock. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { formatTime } from '../../../sim-core/base/time.ts';
import { pauseLive, seekLive } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { player } from '../../session/player.ts';
import { formatClock } from '../../model/text/format-clock.ts';
import styles from './transport.module.css';

/** While the run plays, the time changes this often per second at normal speed. */
const TICKS = 4;

function useShownTime(): number {
  const tick = useStore(live, ({ setup, speed }) => ((setup?.pace ?? 0) * speed) / TICKS);
  const isPlaying = useStore(player, ({ playing }) => playing);
  // Rounding must not turn the clock back when the run resumes.
  const resumedAt = useMemo(() => (isPlaying ? player.getState().at : 0), [isPlaying]);
  return useStore(player, ({ at, playing }) => {
    if (!playing || tick < 1) return Math.floor(at);
    const time = at - (at % tick);
    const rounded = time - (tick >= 1000 ? time % 1000 : 0);
    return Math.floor(resumedAt <= at ? Math.max(rounded, resumedAt) : rounded);
  });
}

/** The whole run so far, with a mark for each action. */
export function Scrubber() {
  const at = useShownTime();
  const past = useStore(live, ({ view }) => (view && view.at < view.ends ? view.ends : null));
  const actions = useStore(live, ({ spec }) => spec?.interventions);
  const marks = useMemo(
    () => actions?.map((one) => ('at' in one ? `M${one.at / 1000} 0v1` : '')).join(''),
    [actions],
  );
  const ends = Math.max(1, at, past ?? 0);
  return (
    <div className={styles['rewind']}>
      <div className={styles['scrubber']}>
        <svg viewBox={`0 0 ${ends / 1000} 1`} preserveAspectRatio="none" aria-hidden>
          <path d={marks} />
        </svg>
        <input
          type="range"
          aria-label="Rewind"
          aria-valuetext={formatTime(at)}
          min={0}
          max={ends}
          step="any"
          value={at}
          onPointerDown={() => void pauseLive()}
          onChange={({ target }) => void seekLive(toSeekTime(Number(target.value), ends))}
        />
      </div>
      <span className={styles['time']}>{formatClock(at)}</span>
    </div>
  );
}

/** Rounds to a millisecond, unless the run is too short for that. */
function toSeekTime(at: number, ends: number): number {
  if (at >= ends) return Infinity;
  return ends > 200_000 ? Math.round(at / 1000) * 1000 : at;
}
