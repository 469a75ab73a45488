/** Gallery, the home page: live clusters, the tour, starter lessons, and every lesson by topic. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { CARDS, STARTERS } from '../../../scenarios/cards.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { MODELS_ID } from '../../../sim-core/spec/model-id.ts';
import { Banners } from '../../panels/notices/Banners.tsx';
import { SaveOffline } from '../../panels/offline/SaveOffline.tsx';
import { OpenFile } from '../../panels/share/OpenFile.tsx';
import { Logo, PlayIcon } from '../../ui/controls/icons.tsx';
import { ThemeSwitch } from '../../ui/controls/ThemeSwitch.tsx';
import { listenForSearchKey } from '../../ui/page/search-key.ts';
import { groupByTheme, type ThemeGroup } from '../../session/themes.ts';
import {
  galleryFilter,
  hasSearchQuery,
  isFiltering,
  narrowLessons,
} from '../../session/gallery-filter.ts';
import { StarterCard } from './Card.tsx';
import { handleCardKeys } from './card-keys.ts';
import { HeroFigure } from './HeroFigure.tsx';
import { Filters } from './Filters.tsx';
import { Models } from './Models.tsx';
import { useSearch } from './use-search.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { SiteCourse } from './SiteCourse.tsx';
import { Topic } from './Topic.tsx';
import { rememberScroll, useArrivalScroll } from './use-arrival-scroll.ts';
import styles from './gallery.module.css';
import controls from '../../ui/style/controls.module.css';
import { RACES, SYSTEM_LINKS } from './live-links.ts';
import { linkToLesson } from '../../session/next-lesson.ts';

const loadResults = () => import('./SearchResults.tsx');
const SearchResults = lazyComponent(async () => (await loadResults()).SearchResults, null);
const NoResults = lazyComponent(async () => (await loadResults()).NoResults, null);

export function Gallery() {
  useEffect(() => listenForSearchKey('find-scenario'), []);
  return (
    <div className={styles['gallery']} onKeyDown={handleCardKeys} onClick={rememberScroll}>
      <header className={styles['top']}>
        <span className={styles['brand']}>
          <Logo /> Lightcone
        </span>
        <nav className={styles['ways']} aria-label="Places">
          <a href="#/teach">Courses</a>
          <a href="#/challenges">Challenges</a>
          <a href="#/sketch">Sketch</a>
          <a href="#/playground">Playground</a>
          <a href="#/docs">Manual</a>
        </nav>
        <OpenFile />
        <ThemeSwitch />
      </header>
      <Banners />
      <main>
        <SiteCourse />
        <Opening />
        <Races />
        <Starters />
        <Catalogue />
      </main>
    </div>
  );
}

function Opening() {
  return (
    <div className={styles['opening']}>
      <div>
        <h1>A distributed systems simulator</h1>
        <p className={styles['lead']}>
          Lightcone runs Raft, key-value stores, RPC and locks in your browser, and draws every
          message. Send a request, crash the leader, and see why the protocol holds or breaks.
        </p>
        <p className={styles['begin']}>
          <a className={controls['primary']} href={SYSTEM_LINKS.Raft}>
            <PlayIcon /> Play with a live cluster
          </a>
          <a className={controls['button']} href="#/tour">
            Take the three-minute tour
          </a>
        </p>
        <p className={styles['more']}>
          <a href="#/playground">Write your own protocol</a>
          <a href="#/sketch?kind=diagram&ask=1">Practise exam questions</a>
          <a href="#/teach?course=ninety-minutes">Follow the 90-minute course</a>
        </p>
        <SaveOffline />
      </div>
      <nav className={styles['live']} aria-label="Live clusters">
        <a href={SYSTEM_LINKS.Raft} tabIndex={-1} aria-hidden>
          <HeroFigure />
        </a>
        <p>
          Live:
          {Object.entries(SYSTEM_LINKS).map(([title, link]) => (
            <a key={title} className={controls['button']} href={link}>
              {title}
            </a>
          ))}
        </p>
      </nav>
    </div>
  );
}

function Races() {
  return (
    <ul className={styles['races']} aria-label="Three races">
      {RACES.map(({ title, about, lesson, live }) => (
        <li key={title}>
          <h2>{title}</h2>
          <p>{about}</p>
          <a
            className={controls['button']}
            href={linkToLesson(lesson)}
            aria-label={`${title}: lesson`}
          >
            Lesson
          </a>
          <a className={controls['button']} href={live} aria-label={`${title}: live`}>
            <PlayIcon /> Live
          </a>
        </li>
      ))}
    </ul>
  );
}

function Starters() {
  const lessons = STARTERS.flatMap((starter) => CARDS.filter(({ id }) => id === starter));
  return (
    <section aria-labelledby="starters">
      <div className={styles['heading']}>
        <h2 id="starters">Start here</h2>
        <p>Six classic problems, in order.</p>
      </div>
      <ol className={styles['starters']}>
        {lessons.map((lesson) => (
          <StarterCard key={lesson.id} lesson={lesson} />
        ))}
      </ol>
    </section>
  );
}

function Catalogue() {
  const section = useRef<HTMLElement>(null);
  useArrivalScroll(section);
  const filter = useStore(galleryFilter);
  const lessons = narrowLessons(CARDS, filter);
  const outcome = useSearch(lessons, filter.words);
  const found = outcome?.found.length ?? lessons.length;
  return (
    <div className={styles['catalogue']}>
      <section aria-labelledby="catalogue" ref={section}>
        <div className={styles['heading']}>
          <h2 id="catalogue">Lessons by topic</h2>
          <p role="status">{filter.theme === MODELS_ID ? '' : count(found, 'lesson')}</p>
        </div>
        <Filters {...filter} />
        {outcome && <SearchResults filter={filter} outcome={outcome} />}
        {!outcome && lessons.length === 0 && (filter.theme !== MODELS_ID || filter.system) && (
          <NoResults suggestions={[]}>This system has no lesson in this topic.</NoResults>
        )}
        {!hasSearchQuery(filter) &&
          listTopics(lessons, filter.system).map((topic) => (
            <Topic key={topic.theme} topic={topic} canFold={!isFiltering(filter)} />
          ))}
      </section>{' '}
      {filter.system === null && (filter.theme ?? MODELS_ID) === MODELS_ID && (
        <Models filter={filter} />
      )}
    </div>
  );
}

/** For one system, its largest topic comes first: Raft starts with consensus. */
function listTopics(lessons: readonly LessonCard[], system: string | null): readonly ThemeGroup[] {
  const topics = groupByTheme(lessons);
  return system === null ? topics : topics.toSorted((a, b) => b.lessons.length - a.lessons.length);
}
