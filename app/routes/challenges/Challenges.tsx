/** Challenges page. Shows the list of challenges by level, or the selected challenge. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import { ThemeSwitch } from '../../ui/controls/ThemeSwitch.tsx';
import { Banners } from '../../panels/notices/Banners.tsx';
import { notebook } from '../../session/answers/notebook.ts';
import { Brand } from '../../ui/controls/Brand.tsx';
import styles from './challenges.module.css';
import { List } from './List.tsx';
import { Play } from './Play.tsx';
import { totalPoints } from './progress.ts';

export interface ChallengesProps {
  /** Query string of the URL, without the `?`. */
  readonly query: string;
  /** The form for submitting answers, which follows the list. */
  readonly handIn: ReactNode;
}

export function Challenges({ query, handIn }: ChallengesProps) {
  const requestedId = new URLSearchParams(query).get('play');
  const card = CHALLENGES.find(({ id }) => id === requestedId);
  const points = useStore(notebook, totalPoints);
  return (
    <div className={styles['page']}>
      <header className={styles['top']}>
        <Brand />
        <a href="#/challenges">Challenges</a>
        <span className={styles['points']}>{`${points} points`}</span>
        <ThemeSwitch />
      </header>
      <Banners />
      <main>
        {card ? <Play key={card.id} card={card} /> : <List missing={requestedId} />}
        {!card && handIn}
      </main>
    </div>
  );
}
