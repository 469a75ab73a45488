/** Page of one challenge, with the task, the answer form and the result. */
import type { MouseEvent } from 'react';
import type { ChallengeCard, PlayMode } from '../../../sim-core/teaching/challenge.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './challenges.module.css';
import { Guesses } from './Guesses.tsx';
import { KIND_LABELS } from './kinds.ts';
import { Outcome } from './Outcome.tsx';
import { Switches } from './Switches.tsx';
import { Tiles } from './Tiles.tsx';
import { ToolGuide } from './ToolGuide.tsx';
import { useGrade, type Grading } from './use-grade.ts';

export function Play({ card }: { readonly card: ChallengeCard }) {
  const grading = useGrade(card);
  return (
    <article className={styles['play']}>
      <p className={styles['kind']}>{`${KIND_LABELS[card.kind]} · level ${card.level}`}</p>
      <h1>{card.title}</h1>
      <p className={styles['ask']}>
        <Prose text={card.ask} />
      </p>
      {card.play.by !== 'hand' && <p className={styles['how']}>{INSTRUCTIONS[card.play.by]}</p>}
      {/* Changing any switch or tile makes the previous grade obsolete. */}
      <div onChange={grading.clear} onClick={(event) => clearOnMove(event, grading)}>
        <AnswerForm card={card} grading={grading} />
      </div>
      <Outcome card={card} grading={grading} />
    </article>
  );
}

const INSTRUCTIONS: Readonly<Record<Exclude<PlayMode['by'], 'hand'>, string>> = {
  tiles:
    'Choose the steps that you need, in order. Their ↑, ↓ and ✕ buttons move or remove them. ' +
    'Then choose “Run it”. By keyboard, Tab moves to a button and Enter presses it.',
  switches:
    'Choose one option in each group, then “Run it”. By keyboard, Tab moves to a group, Space ' +
    'or the arrow keys choose an option, and Enter runs it.',
  guess:
    'Answer each question, then choose “See what happens”. By keyboard, Tab moves on, Space or ' +
    'the arrow keys set an answer, and Enter submits the answers.',
};

function clearOnMove({ target }: MouseEvent, { grade, clear }: Grading): void {
  const isMove = target instanceof Element && target.closest('li button') !== null;
  if (isMove && grade) clear();
}

interface AnswerFormProps {
  readonly card: ChallengeCard;
  readonly grading: Grading;
}

function AnswerForm({ card, grading }: AnswerFormProps) {
  const { id, play } = card;
  const { submit } = grading;
  if (play.by === 'hand') return <RunLink id={id} play={play} />;
  if (play.by === 'tiles') {
    return <Tiles play={play} onTry={(tiles) => submit({ challenge: id, tiles })} />;
  }
  if (play.by === 'switches') {
    return <Switches play={play} onTry={(switches) => submit({ challenge: id, switches })} />;
  }
  return <Guesses play={play} onTry={(guesses) => submit({ challenge: id, guesses })} />;
}

interface RunLinkProps {
  readonly id: string;
  readonly play: Extract<PlayMode, { by: 'hand' }>;
}

/** Links to the run, which opens in the lab with the challenge above it. */
function RunLink({ id, play: { start, tools } }: RunLinkProps) {
  return (
    <div className={styles['start']}>
      <ToolGuide tools={tools} />
      <a className={controls['primary']} href={`${start}&challenge=${id}`}>
        Open the run
      </a>
    </div>
  );
}
