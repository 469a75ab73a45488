/** One topic of the gallery. A folded topic renders no cards, so it computes no thumbnails. */
import { useStore } from 'zustand';
import { count } from '../../../sim-core/base/text/format.ts';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { hasPlayed, notebook } from '../../session/answers/notebook.ts';
import type { ThemeGroup } from '../../session/themes.ts';
import { Card } from './Card.tsx';
import { TopicHeading, useIsTopicOpen } from './TopicHeading.tsx';
import cardStyles from './card.module.css';
import styles from './topic.module.css';

export interface TopicProps {
  readonly topic: ThemeGroup;
  /** False while a filter is set, because the user has then asked to see these lessons. */
  readonly canFold: boolean;
}

export function Topic({ topic, canFold }: TopicProps) {
  const { theme, title, about, lessons } = topic;
  const isOpen = useIsTopicOpen(theme, canFold);
  return (
    <section aria-labelledby={`theme-${theme}`} className={styles['topic']}>
      <div className={styles['summary']}>
        <TopicHeading id={`theme-${theme}`} theme={theme} title={title} canFold={canFold} />
        <p className={styles['about']}>{isOpen ? about : sampleConcepts(topic).join(' · ')}</p>
        <Progress lessons={lessons} />
      </div>
      {isOpen && (
        <ul className={cardStyles['cards']}>
          {lessons.map((lesson) => (
            <Card key={lesson.id} lesson={lesson} />
          ))}
        </ul>
      )}
    </section>
  );
}

function Progress({ lessons }: { readonly lessons: readonly LessonCard[] }) {
  const notes = useStore(notebook);
  const answered = lessons.filter(({ id }) => hasPlayed(notes, id)).length;
  const total = count(lessons.length, 'lesson');
  return (
    <p className={styles['progress']}>
      <span>{answered === 0 ? total : `${answered} of ${total} answered`}</span>
      <progress max={lessons.length} value={answered} aria-hidden="true" />
    </p>
  );
}

/** Returns the topic's five shortest concepts, which tend to be the best known. */
function sampleConcepts({ title, lessons }: ThemeGroup): readonly string[] {
  const concepts = new Set(lessons.flatMap(({ concept }) => concept ?? []));
  concepts.delete(title);
  return [...concepts].sort((a, b) => a.length - b.length).slice(0, 5);
}
