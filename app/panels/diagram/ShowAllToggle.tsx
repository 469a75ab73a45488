/** Toggle that shows every message, including those that the figure folds. */
import { useStore } from 'zustand';
import { player, toggleAll } from '../../session/player.ts';
import styles from './diagram.module.css';

export function ShowAllToggle() {
  const showAll = useStore(player, (state) => state.all);
  return <ShowAllButton isOn={showAll} onToggle={() => player.setState(toggleAll)} />;
}

interface ShowAllButtonProps {
  readonly isOn: boolean;
  readonly onToggle: () => void;
}

export function ShowAllButton({ isOn, onToggle }: ShowAllButtonProps) {
  return (
    <button
      type="button"
      className={styles['everything']}
      aria-pressed={isOn}
      aria-description={DESCRIPTION}
      title={DESCRIPTION}
      onClick={onToggle}
    >
      Show all
    </button>
  );
}

const DESCRIPTION = 'The figure folds what the story does not need. Turn this on to draw it all.';
