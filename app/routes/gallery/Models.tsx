/** The gallery's section of standalone models. Their cards load when it opens, or with a query. */
import { THEMES } from '../../../scenarios/cards.ts';
import { MODELS_ID } from '../../../sim-core/spec/model-id.ts';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { hasSearchQuery, isFiltering, type GalleryFilter } from '../../session/gallery-filter.ts';
import { TopicHeading, useIsTopicOpen } from './TopicHeading.tsx';
import styles from './topic.module.css';

const ModelCards = lazyComponent(async () => (await import('./ModelCards.tsx')).ModelCards, null);

export function Models({ filter }: { readonly filter: GalleryFilter }) {
  const canFold = !isFiltering(filter);
  const isOpen = useIsTopicOpen(MODELS_ID, canFold);
  const { title, about } = THEMES.find(({ theme }) => theme === MODELS_ID) ?? {};
  const summary = (
    <div className={styles['summary']}>
      <TopicHeading id="models" theme={MODELS_ID} title={title} canFold={canFold} />
      <p className={styles['about']}>{about}</p>
    </div>
  );
  const frame = (cards: React.ReactNode) => (
    <section aria-labelledby="models" className={styles['models']}>
      {summary}
      {cards}
    </section>
  );
  return (
    <Section name="The models">
      {hasSearchQuery(filter) ? (
        <ModelCards query={filter.words} frame={frame} />
      ) : (
        frame(isOpen && <ModelCards query="" frame={(cards) => cards} />)
      )}
    </Section>
  );
}
