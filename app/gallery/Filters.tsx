/** Gallery filters: a search field and theme buttons. */
import { ToggleGroup } from 'radix-ui';
import { CARDS } from '../../scenarios/cards.ts';
import type { Theme } from '../../sim-core/lesson/lesson.ts';
import { LensIcon } from '../controls/icons.tsx';
import { listThemes } from '../session/themes.ts';
import styles from './gallery.module.css';
import controls from '../style/controls.module.css';

export interface FiltersProps {
  readonly words: string;
  readonly theme: Theme | null;
  readonly onWords: (words: string) => void;
  readonly onTheme: (theme: Theme | null) => void;
}

export function Filters({ words, theme, onWords, onTheme }: FiltersProps) {
  const themes = listThemes(CARDS);
  return (
    <div className={styles['filters']} role="search">
      <label className={styles['search']}>
        <LensIcon />
        <span className={controls['hidden']}>Search lessons</span>
        <input
          id="find-scenario"
          type="search"
          className={controls['field']}
          placeholder="Search: split vote, lock, race …"
          value={words}
          onChange={({ target }) => onWords(target.value)}
        />
      </label>
      <ToggleGroup.Root
        type="single"
        aria-label="Theme"
        className={styles['themes'] ?? ''}
        value={theme ?? 'all'}
        onValueChange={(chosen) =>
          onTheme(themes.find((item) => item.theme === chosen)?.theme ?? null)
        }
      >
        <ToggleGroup.Item value="all" className={controls['button'] ?? ''}>
          All themes
        </ToggleGroup.Item>
        {themes.map((item) => (
          <ToggleGroup.Item
            key={item.theme}
            value={item.theme}
            className={controls['button'] ?? ''}
          >
            {item.title}
          </ToggleGroup.Item>
        ))}
      </ToggleGroup.Root>
    </div>
  );
}
