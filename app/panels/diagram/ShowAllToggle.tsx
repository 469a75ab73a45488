/** Toggle that shows every message, including those that the figure dims or hides. */
import { useStore } from 'zustand';
import { player, toggleAll } from '../../session/player.ts';
import styles from './diagram.module.css';

export function ShowAllToggle() {
  const showAll = useStore(player, (state) => state.all);
  return (
    <button
      type="button"
      className={styles['everything']}
      aria-pressed={showAll}
      aria-description={DESCRIPTION}
      title={DESCRIPTION}
      onClick={() => player.setState(toggleAll)}
    >
      Show all
    </button>
  );
}

const DESCRIPTION =
  'Messages that the story is not about are dimmed or hidden. Turn this on to show them all.';
