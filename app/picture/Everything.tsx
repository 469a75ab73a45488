/** Toggle that shows background traffic at full strength. */
import { useStore } from 'zustand';
import { player, showAll } from '../session/player.ts';
import styles from './picture.module.css';

export function Everything() {
  const all = useStore(player, (state) => state.all);
  return (
    <button
      type="button"
      className={styles['everything']}
      aria-pressed={all}
      aria-description={ABOUT}
      title={ABOUT}
      onClick={() => player.setState(showAll)}
    >
      Show all
    </button>
  );
}

const ABOUT =
  'Messages that this lesson is not about are dimmed. Turn this on to show them normally.';
