/** Playback controls of a live run: play, step, rewind, speed, Undo, Finish and Start over. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { formatTime } from '../../../sim-core/base/time.ts';
import { formatShortTime } from '../../model/text/format-data.ts';
import { finishLive, seekLive, stepBackLive, stepLive } from '../../session/live/controls.ts';
import { pauseLive, undoLive } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { player } from '../../session/player.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { SpeedOptions } from '../../ui/controls/SpeedOptions.tsx';
import { BackIcon, ForwardIcon, PauseIcon, PlayIcon } from '../../ui/controls/icons.tsx';
import { releaseFocus } from '../../ui/page/leave-focus.ts';
import { SPEEDS, startOver, togglePlay } from './keys.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './transport.module.css';

export function Transport() {
  const isPlaying = useStore(live, (state) => state.isPlaying);
  const name = isPlaying ? 'Pause' : 'Play';
  return (
    <div
      role="group"
      aria-label="Playback"
      className={styles['transport']}
      onMouseDown={releaseFocus}
    >
      <div className={styles['buttons']}>
        <Button
          look="icon"
          aria-label="Step back"
          title="Step back (←)"
          onClick={() => void stepBackLive()}
        >
          <BackIcon />
        </Button>
        <button
          type="button"
          className={styles['play']}
          title={`${name} (Space)`}
          onClick={togglePlay}
        >
          {isPlaying ? <PauseIcon /> : <PlayIcon />} <span>{name}</span>
        </button>
        <Button aria-label="Step" title="Step (→)" onClick={() => void stepLive()}>
          <ForwardIcon /> <span>Step</span>
        </Button>
        <Speed />
      </div>
      <Scrubber />
      <RunButtons />
    </div>
  );
}

function Speed() {
  const speed = useStore(live, (state) => state.speed);
  return (
    <select
      className={`${controls['button']} ${styles['speed']}`}
      aria-label="Speed"
      title="Speed ([ and ])"
      value={speed}
      onChange={({ target }) => live.setState({ speed: Number(target.value) })}
    >
      <SpeedOptions speeds={SPEEDS} current={speed} />
    </select>
  );
}

function RunButtons() {
  const canUndo = useStore(live, ({ undo, spec }) => undo.length > 0 || !!spec?.interventions[0]);
  const isOpen = useStore(live, ({ spec }) => spec?.open === true);
  return (
    <div className={styles['buttons']}>
      <Button title="Undo (Ctrl+Z)" disabled={!canUndo} onClick={() => void undoLive()}>
        Undo
      </Button>
      <Button
        title="Let the cluster settle, and decide every claim (F)"
        disabled={!isOpen}
        onClick={() => void finishLive()}
      >
        Finish
      </Button>
      <Button onClick={() => void startOver()}>Start over</Button>
    </div>
  );
}

/** While the run plays, the time changes this often per second at normal speed. */
const TICKS = 4;

function useShownTime(): number {
  const tick = useStore(live, ({ setup, speed }) => ((setup?.pace ?? 0) * speed) / TICKS);
  return useStore(player, ({ at, playing }) => {
    if (!playing || tick < 1) return Math.floor(at);
    const time = at - (at % tick);
    return Math.floor(time - (tick >= 1000 ? time % 1000 : 0));
  });
}

/** The whole run so far, with a mark for each action. */
function Scrubber() {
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
      <span className={styles['time']}>{formatShortTime(at)}</span>
      {past !== null && (
        <Button title="Go to the latest moment (End)" onClick={() => void seekLive(Infinity)}>
          Now
        </Button>
      )}
    </div>
  );
}

/** Rounds to a millisecond, unless the run is too short for that. */
function toSeekTime(at: number, ends: number): number {
  if (at >= ends) return Infinity;
  return ends > 200_000 ? Math.round(at / 1000) * 1000 : at;
}
