/** Gallery filters: a search field, a topic menu and a button for each system. */
import { ToggleGroup } from 'radix-ui';
import { CARDS, SYSTEMS, THEMES } from '../../../scenarios/cards.ts';
import { MODELS_ID } from '../../../sim-core/lesson/model-id.ts';
import { LensIcon } from '../../ui/controls/icons.tsx';
import { galleryFilter, type GalleryFilter } from '../../session/gallery-filter.ts';
import { groupByTheme } from '../../session/themes.ts';
import styles from './gallery.module.css';
import controls from '../../ui/style/controls.module.css';

const TOPICS = [...groupByTheme(CARDS), ...THEMES.filter(({ theme }) => theme === MODELS_ID)];

export function Filters({ words, theme, system }: GalleryFilter) {
  return (
    <div className={styles['filters']} role="search">
      <label className={styles['search']}>
        <LensIcon />
        <span className={controls['hidden']}>Search lessons</span>
        <input
          id="find-scenario"
          type="search"
          className={controls['field']}
          placeholder="Search: split brain, fencing, ABA …"
          value={words}
          onChange={({ target }) => galleryFilter.setState({ words: target.value })}
        />
      </label>
      <select
        aria-label="Topic"
        className={controls['field']}
        value={theme ?? ''}
        onChange={({ target }) => galleryFilter.setState({ theme: target.value || null })}
      >
        <option value="">All topics</option>
        {TOPICS.map((topic) => (
          <option key={topic.theme} value={topic.theme}>
            {topic.title}
          </option>
        ))}
      </select>
      <SystemButtons system={system} />
    </div>
  );
}

function SystemButtons({ system }: Pick<GalleryFilter, 'system'>) {
  const choose = (chosen: string): void => {
    galleryFilter.setState({ system: SYSTEMS.find(({ id }) => id === chosen)?.id ?? null });
  };
  return (
    <ToggleGroup.Root
      type="single"
      aria-label="System"
      className={styles['systems'] ?? ''}
      value={system ?? ALL_SYSTEMS.id}
      onValueChange={choose}
    >
      {[ALL_SYSTEMS, ...SYSTEMS].map(({ id, title }) => (
        <ToggleGroup.Item key={id} value={id} className={controls['button'] ?? ''}>
          {title}
        </ToggleGroup.Item>
      ))}
    </ToggleGroup.Root>
  );
}

const ALL_SYSTEMS = { id: '*', title: 'All systems' } as const;
