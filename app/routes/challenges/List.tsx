/** List of all challenges by level, with the solved ones marked. */
import { useStore } from 'zustand';
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import { quoted } from '../../../sim-core/base/text/quoted.ts';
import type { ChallengeCard } from '../../../sim-core/teaching/challenge.ts';
import { writeChallengeLink } from '../../../sim-core/teaching/pack.ts';
import { HoldsIcon } from '../../ui/controls/icons.tsx';
import { Prose } from '../../panels/story/Prose.tsx';
import { notebook } from '../../session/answers/notebook.ts';
import styles from './challenges.module.css';
import { KIND_LABELS, LEVEL_LABELS } from './kinds.ts';
import { getPoints } from './progress.ts';

const LEVELS = [1, 2, 3, 4] as const;

export interface ListProps {
  /** Unknown challenge id from the URL, if any. */
  readonly missing: string | null;
}

export function List({ missing }: ListProps) {
  return (
    <>
      <h1>Challenges</h1>
      <p className={styles['lead']}>
        Break a run with one edit, fix a rule, put steps in order, or predict what will happen. Your
        answer runs immediately in this tab. Any solution that works is accepted. To write code
        instead, try the <a href="#/assignments">coding assignments</a>.
      </p>
      {missing !== null && (
        <p role="alert">{`Unknown challenge ${quoted(missing)}. Choose one from this list.`}</p>
      )}
      {LEVELS.map((level) => (
        <section key={level} aria-labelledby={`level-${level}`}>
          <h2 id={`level-${level}`}>{LEVEL_LABELS[level]}</h2>
          <ul className={styles['cards']}>
            {CHALLENGES.filter((card) => card.level === level).map((card) => (
              <Card key={card.id} card={card} />
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}

function Card({ card }: { readonly card: ChallengeCard }) {
  const points = useStore(notebook, (notes) => getPoints(notes, card.id));
  return (
    <li className={styles['card']} data-solved={points !== null || undefined}>
      <small>{`${KIND_LABELS[card.kind]} · ${card.minutes} min`}</small>
      <h3>
        <a href={writeChallengeLink({ challenge: card.id })}>{card.title}</a>
      </h3>
      <p>
        <Prose text={card.ask} />
      </p>
      {points !== null && (
        <p className={styles['solved']}>
          <HoldsIcon /> <span>{`Solved: ${points} points`}</span>
        </p>
      )}
    </li>
  );
}
