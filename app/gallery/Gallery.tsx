/** Gallery page. Lists every lesson by theme, each with a thumbnail of a run. */
import type { KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { CARDS } from '../../scenarios/cards.ts';
import { count as counted } from '../../sim-core/base/format.ts';
import { Banners } from '../panels/notices/Banners.tsx';
import { keyName } from '../page/key-name.ts';
import { OpenFile } from '../share/OpenFile.tsx';
import { Logo } from '../controls/icons.tsx';
import { ThemeSwitch } from '../controls/ThemeSwitch.tsx';
import { Card } from './Card.tsx';
import { HeroFigure } from './HeroFigure.tsx';
import { Filters } from './Filters.tsx';
import { SearchResults, useSearch } from './SearchResults.tsx';
import { groupByTheme, type ThemeGroup } from '../session/themes.ts';
import { galleryFilter } from '../session/gallery-filter.ts';
import styles from './gallery.module.css';
import controls from '../style/controls.module.css';

export function Gallery() {
  const filter = useStore(galleryFilter);
  const shelves = groupByTheme(CARDS, filter.theme);
  const finding = useSearch(filter);
  const shown = shelves.reduce((sum, { lessons }) => sum + lessons.length, 0);
  return (
    <div className={styles['gallery']} onKeyDown={handleCardKeys}>
      <header className={styles['top']}>
        <span className={styles['brand']}>
          <Logo /> Lightcone
        </span>
        <nav className={styles['ways']} aria-label="Places">
          <a href="#/teach">Courses</a>
          <a href="#/challenges">Challenges</a>
        </nav>
        <OpenFile />
        <ThemeSwitch />
      </header>
      <Banners />
      <main>
        <div className={styles['opening']}>
          <div>
            <h1>What do you want to understand?</h1>
            <p className={styles['lead']}>
              Real protocols, simulated in this tab and drawn as space-time diagrams. Watch races,
              trace their causes, change one message, and share a link that replays the run exactly.
            </p>
            <p className={styles['begin']}>
              <a className={controls['primary']} href="#/teach?course=ninety-minutes">
                Start the 90-minute course
              </a>
              <a className={controls['button']} href="#/challenges">
                Break something
              </a>
            </p>
          </div>
          <HeroFigure />
        </div>
        <Filters
          {...filter}
          onWords={(words) => galleryFilter.setState({ words })}
          onTheme={(theme) => galleryFilter.setState({ theme })}
        />
        <p className={controls['hidden']} role="status">
          {counted(finding?.found.length ?? shown, 'lesson')}
        </p>
        {finding && <SearchResults wanted={filter} finding={finding} />}
        {!finding && shelves.map((shelf) => <ThemeSection key={shelf.theme} shelf={shelf} />)}
      </main>
    </div>
  );
}

function ThemeSection({ shelf: { theme, title, about, lessons } }: { readonly shelf: ThemeGroup }) {
  return (
    <section aria-labelledby={`theme-${theme}`} className={styles['shelf']}>
      <h2 id={`theme-${theme}`}>
        {title} <span>{about}</span>
      </h2>
      <ul className={styles['cards']}>
        {lessons.map((lesson) => (
          <Card key={lesson.id} lesson={lesson} />
        ))}
      </ul>
    </section>
  );
}

/** Moves the focus between cards. Left and Right follow the tab order. Up and Down change rows. */
function handleCardKeys(event: KeyboardEvent<HTMLElement>): void {
  if (keyName(event.nativeEvent) === '/' && !(event.target instanceof HTMLInputElement)) {
    event.preventDefault();
    document.getElementById('find-scenario')?.focus();
  }
  const cards = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-card]')];
  const index = cards.findIndex((card) => card === document.activeElement);
  if (index < 0 || !event.key.startsWith('Arrow')) return;
  event.preventDefault();
  findNextCard(cards, index, event.key)?.focus();
}

function findNextCard(cards: readonly HTMLElement[], index: number, key: string) {
  if (key === 'ArrowRight') return cards[index + 1];
  if (key === 'ArrowLeft') return cards[index - 1];
  const here = getCardBox(cards[index]);
  const isDown = key === 'ArrowDown';
  const beyond = isDown ? cards.slice(index + 1) : cards.slice(0, index).reverse();
  const next = beyond.find((card) => getCardBox(card).top !== here.top);
  const row = beyond.filter((card) => getCardBox(card).top === getCardBox(next).top);
  const distance = (card: HTMLElement): number => Math.abs(getCardBox(card).left - here.left);
  return row.toSorted((a, b) => distance(a) - distance(b))[0];
}

function getCardBox(card: HTMLElement | undefined): {
  readonly top: number;
  readonly left: number;
} {
  return card?.closest('li')?.getBoundingClientRect() ?? { top: 0, left: 0 };
}
