/** The choice of playback speed. */
import { useStore } from 'zustand';
import { live } from '../../session/live/live.ts';
import { SpeedOptions } from '../../ui/controls/SpeedOptions.tsx';
import { SPEEDS } from './keys.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './transport.module.css';

export function Speed() {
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
