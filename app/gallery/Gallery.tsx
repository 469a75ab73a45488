/** Gallery page. Lists every lesson by theme, each with a thumbnail of a run. */
import type { KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { CARDS } from '../../scenarios/cards.ts';
import { count as counted } from '../../sim-core/base/numbers-in-words.ts';
import { Banners } from '../panels/notices/Banners.tsx';
import { keyName } from '../page/key-name.ts';
import { OpenFile } from '../share/OpenFile.tsx';
import { Logo } from '../controls/icons.tsx';
import { ThemeSwitch } from '../controls/ThemeSwitch.tsx';
import { Card } from './Card.tsx';
import { Plate } from './Plate.tsx';
import { Filters } from './Filters.tsx';
import { Found, useFinding } from './Found.tsx';
import { shelve, type Shelf } from '../session/themes.ts';
import { wanted } from '../session/wanted.ts';
import styles from './gallery.module.css';
import controls from '../style/controls.module.css';

export function Gallery() {
  const asked = useStore(wanted);
  const shelves = shelve(CARDS, asked.theme);
  const finding = useFinding(asked);
  const shown = shelves.reduce((sum, { lessons }) => sum + lessons.length, 0);
  return (
    <div className={styles['gallery']} onKeyDown={walkCards}>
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
          <Plate />
        </div>
        <Filters
          {...asked}
          onWords={(words) => wanted.setState({ words })}
          onTheme={(theme) => wanted.setState({ theme })}
        />
        <p className={controls['hidden']} role="status">
          {counted(finding?.found.length ?? shown, 'lesson')}
        </p>
        {finding && <Found wanted={asked} finding={finding} />}
        {!finding && shelves.map((shelf) => <ShelfOf key={shelf.theme} shelf={shelf} />)}
      </main>
    </div>
  );
}

function ShelfOf({ shelf: { theme, title, about, lessons } }: { readonly shelf: Shelf }) {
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
function walkCards(event: KeyboardEvent<HTMLElement>): void {
  if (keyName(event.nativeEvent) === '/' && !(event.target instanceof HTMLInputElement)) {
    event.preventDefault();
    document.getElementById('find-scenario')?.focus();
  }
  const cards = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-card]')];
  const place = cards.findIndex((card) => card === document.activeElement);
  if (place < 0 || !event.key.startsWith('Arrow')) return;
  event.preventDefault();
  cardAt(cards, place, event.key)?.focus();
}

function cardAt(cards: readonly HTMLElement[], place: number, key: string) {
  if (key === 'ArrowRight') return cards[place + 1];
  if (key === 'ArrowLeft') return cards[place - 1];
  const here = boxOf(cards[place]);
  const isDown = key === 'ArrowDown';
  const beyond = isDown ? cards.slice(place + 1) : cards.slice(0, place).reverse();
  const next = beyond.find((card) => boxOf(card).top !== here.top);
  const row = beyond.filter((card) => boxOf(card).top === boxOf(next).top);
  const away = (card: HTMLElement): number => Math.abs(boxOf(card).left - here.left);
  return row.toSorted((a, b) => away(a) - away(b))[0];
}

function boxOf(card: HTMLElement | undefined): { readonly top: number; readonly left: number } {
  return card?.closest('li')?.getBoundingClientRect() ?? { top: 0, left: 0 };
}
