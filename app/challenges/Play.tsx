/** Page of one challenge, with the task, the answer form and the result. */
import type { MouseEvent } from 'react';
import type { ChallengeCard, Play as PlayWay } from '../../sim-core/teaching/challenge.ts';
import { toolsInWords } from '../../sim-core/teaching/deeds.ts';
import { Prose } from '../panels/story/Prose.tsx';
import controls from '../style/controls.module.css';
import styles from './challenges.module.css';
import { Guesses } from './Guesses.tsx';
import { KIND_WORDS } from './kinds.ts';
import { Outcome } from './Outcome.tsx';
import { Switches } from './Switches.tsx';
import { Tiles } from './Tiles.tsx';
import { useGrade, type Grading } from './use-grade.ts';

export function Play({ card }: { readonly card: ChallengeCard }) {
  const grading = useGrade(card);
  return (
    <article className={styles['play']}>
      <p className={styles['kind']}>{`${KIND_WORDS[card.kind]} · level ${card.level}`}</p>
      <h1>{card.title}</h1>
      <p className={styles['ask']}>
        <Prose text={card.ask} />
      </p>
      {/* Changing any switch or tile makes the previous grade obsolete. */}
      <div onChange={grading.clear} onClick={(event) => clearAt(event, grading)}>
        <Way card={card} grading={grading} />
      </div>
      <Outcome card={card} grading={grading} />
    </article>
  );
}

function clearAt({ target }: MouseEvent, { grade, clear }: Grading): void {
  const isMove = target instanceof Element && target.closest('li button') !== null;
  if (isMove && grade) clear();
}

interface WayProps {
  readonly card: ChallengeCard;
  readonly grading: Grading;
}

function Way({ card, grading }: WayProps) {
  const { id, play } = card;
  const { submit } = grading;
  if (play.by === 'hand') return <ByHand id={id} play={play} />;
  if (play.by === 'tiles') {
    return <Tiles play={play} onTry={(tiles) => submit({ challenge: id, tiles })} />;
  }
  if (play.by === 'switches') {
    return <Switches play={play} onTry={(switches) => submit({ challenge: id, switches })} />;
  }
  return <Guesses play={play} onTry={(guesses) => submit({ challenge: id, guesses })} />;
}

interface ByHandProps {
  readonly id: string;
  readonly play: Extract<PlayWay, { by: 'hand' }>;
}

/** Links to the run, which opens in the lab with the challenge above it. */
function ByHand({ id, play: { start, tools } }: ByHandProps) {
  return (
    <p>
      <a className={controls['primary']} href={`${start}&challenge=${id}`}>
        Open the run
      </a>{' '}
      <span>{`You can ${toolsInWords(tools)}.`}</span>
    </p>
  );
}
