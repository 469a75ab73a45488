/** Cards of the standalone models that match a query. This module loads on demand. */
import type { ReactNode } from 'react';
import { MODEL_CARDS } from '../../../scenarios/models/model-cards.ts?data';
import { Thumbnail } from './Card.tsx';
import styles from './card.module.css';
import { search } from './search.ts';

export interface ModelCardsProps {
  /** An empty query matches every model. */
  readonly query: string;
  /** Wraps the list. It is not called if no model matches. */
  readonly frame: (cards: ReactNode) => ReactNode;
}

export function ModelCards({ query, frame }: ModelCardsProps) {
  const models = search(MODEL_CARDS, query).found.map(({ lesson }) => lesson);
  if (models.length === 0) return null;
  return frame(
    <ul className={styles['cards']}>
      {models.map((model) => (
        <li key={model.id} className={styles['card']}>
          <Thumbnail lesson={model} />
          <div className={styles['words']}>
            <h4>
              <a href={`#/${model.id}`} data-card>
                {model.title}
              </a>
            </h4>
            <p className={styles['concept']}>{model.id}</p>
            <p className={styles['question']}>{model.question}</p>
          </div>
        </li>
      ))}
    </ul>,
  );
}
