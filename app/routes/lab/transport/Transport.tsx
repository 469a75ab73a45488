/** Playback controls: step, play, scrub and speed. */
import { useStore } from 'zustand';
import { useSpan } from '../../../session/span.ts';
import { isAtEnd, player, setSpeed, SPEEDS } from '../../../session/player.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { BackIcon, ForwardIcon, PauseIcon, PlayIcon } from '../../../ui/controls/icons.tsx';
import { step, togglePlay } from '../../../session/navigate.ts';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import { formatPosition } from './position.ts';
import { hasLogicalTime } from '../../../../sim-core/trace/annotations.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { SpeedOptions } from '../../../ui/controls/SpeedOptions.tsx';
import styles from './transport.module.css';

/** Loaded lazily, so that it does not delay the diagram. */
const Scrubber = lazyComponent(
  async () => (await import('./Scrubber.tsx')).Scrubber,
  <div className={styles['scrubber']} />,
);

export interface TransportProps {
  readonly run: OpenRecording;
  /** True if the View menu has the step buttons and the speed. */
  readonly isBrief?: boolean;
}

export function Transport({ run, isBrief = false }: TransportProps) {
  return (
    <div role="group" aria-label="Playback" className={styles['transport']}>
      <div className={styles['buttons']}>
        {!isBrief && <StepButton by={-1} />}
        <Play run={run} />
        {!isBrief && <StepButton by={1} />}
      </div>
      <Position run={run} />
      <Scrubber run={run} />
      {!isBrief && <Speed />}
    </div>
  );
}

/** Goes to the previous or the next event. */
export function StepButton({ by }: { readonly by: -1 | 1 }) {
  const [name, key] = by < 0 ? ['Step back', '←'] : ['Step forward', '→'];
  return (
    <Button look="icon" aria-label={name} title={`${name} (${key})`} onClick={() => step(by)}>
      {by < 0 ? <BackIcon /> : <ForwardIcon />}
    </Button>
  );
}

function Play({ run }: { readonly run: OpenRecording }) {
  const playing = useStore(player, (state) => state.playing);
  const span = useSpan(run);
  const isFinished = useStore(player, (state) => isAtEnd(state, span));
  const name = playing ? 'Pause' : isFinished ? 'Play again' : 'Play';
  return (
    <button
      type="button"
      className={styles['play']}
      aria-label={name}
      title={`${name} (Space)`}
      onClick={togglePlay}
    >
      {playing ? <PauseIcon /> : <PlayIcon />}
    </button>
  );
}

function Position({ run }: { readonly run: OpenRecording }) {
  const { ends } = useSpan(run);
  const text = useStore(player, ({ at }) =>
    formatPosition(at, ends, hasLogicalTime(run.trace.data)),
  );
  return <span className={styles['position']}>{text}</span>;
}

export function Speed() {
  const speed = useStore(player, (state) => state.speed);
  return (
    <select
      className={styles['speed']}
      aria-label="Speed"
      value={speed}
      onChange={({ target }) => player.setState(setSpeed(Number(target.value)))}
    >
      <SpeedOptions speeds={SPEEDS} current={speed} />
    </select>
  );
}
