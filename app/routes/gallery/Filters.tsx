/** Gallery filters: a search field, a button for each system, and the topic that a link named. */
import { ToggleGroup } from 'radix-ui';
import { SYSTEMS } from '../../../scenarios/cards.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CloseIcon, LensIcon } from '../../ui/controls/icons.tsx';
import { galleryFilter, type GalleryFilter } from '../../session/gallery-filter.ts';
import { themeTitle } from '../../session/themes.ts';
import styles from './gallery.module.css';
import controls from '../../ui/style/controls.module.css';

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
      {theme !== null && (
        <Button title="Show all topics" onClick={() => galleryFilter.setState({ theme: null })}>
          {`Topic: ${themeTitle(theme)}`} <CloseIcon />
        </Button>
      )}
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
