/** Next steps after an answer: the outcome rate, the challenge and the next lesson. */
import { useId, useState } from 'react';
import { Prose } from '../panels/story/Prose.tsx';
import { findSafeVariant } from '../run/race.ts';
import { guessRate, openInLab } from '../session/asking.ts';
import controls from '../style/controls.module.css';
import styles from './ask.module.css';
import { openStory } from './choosing.ts';
import { EndPresenting } from './EndPresenting.tsx';
import type { PredictionViewProps } from './PredictionView.tsx';
import { findLessonPosition } from '../session/next-lesson.ts';

export interface NextStepsProps extends Pick<PredictionViewProps, 'asking' | 'mode'> {
  /** True while the outcome rate is on screen. */
  readonly isRateShown: boolean;
  /** @param guess out of 100 runs, or null if the audience guesses aloud */
  readonly onShowRate: (guess: number | null) => void;
}

export function NextSteps({ asking, mode, isRateShown, onShowRate }: NextStepsProps) {
  const { often } = asking.question;
  const offersRate = often !== null && !isRateShown;
  if (mode === 'large')
    return <PresenterSteps asking={asking} offersRate={offersRate} onShowRate={onShowRate} />;
  return (
    <div className={styles['onwards']}>
      {offersRate ? (
        <Guess ask={often.ask} lesson={asking.whole.lesson.id} onShowRate={onShowRate} />
      ) : (
        <YourTurn asking={asking} />
      )}
    </div>
  );
}

/** Controls for a presenter, who takes guesses aloud. */
function PresenterSteps({
  asking,
  offersRate,
  onShowRate,
}: Omit<NextStepsProps, 'mode' | 'isRateShown'> & RateOffer) {
  const { next } = findLessonPosition(asking.whole.lesson.id);
  return (
    <div className={styles['turns']}>
      {offersRate && (
        <button type="button" className={controls['primary']} onClick={() => onShowRate(null)}>
          How often? Run 100
        </button>
      )}
      <button type="button" className={controls['button']} onClick={openStory}>
        Step by step
      </button>
      {next && (
        <a className={controls['button']} href={next.href}>
          {`Next lesson: ${next.title}`}
        </a>
      )}
      <EndPresenting />
    </div>
  );
}

interface RateOffer {
  /** True if the outcome rate has not been shown yet. */
  readonly offersRate: boolean;
}

interface GuessProps {
  readonly ask: string;
  readonly lesson: string;
  readonly onShowRate: (guess: number) => void;
}

function Guess({ ask, lesson, onShowRate }: GuessProps) {
  const id = useId();
  const { next } = findLessonPosition(lesson);
  const [guess, setGuess] = useState(50);
  return (
    <form
      className={styles['guess']}
      onSubmit={(event) => {
        event.preventDefault();
        guessRate(guess);
        onShowRate(guess);
      }}
    >
      <label htmlFor={id}>
        <strong>How often?</strong> <Prose text={ask} />
      </label>
      <span className={styles['slider']}>
        <span aria-hidden="true">0</span>
        <input
          id={id}
          type="range"
          min={0}
          max={100}
          value={guess}
          onChange={({ target }) => setGuess(Number(target.value))}
        />
        <span aria-hidden="true">100</span>
        <output htmlFor={id}>{guess}</output>
      </span>
      <button type="submit" className={controls['primary']}>
        Run 100
      </button>
      <button type="button" className={controls['link']} onClick={openInLab}>
        Open your run
      </button>
      {next && <a href={next.href}>Next lesson</a>}
    </form>
  );
}

function YourTurn({ asking: { whole } }: Pick<NextStepsProps, 'asking'>) {
  const { lesson } = whole;
  const { next } = findLessonPosition(lesson.id);
  const safeVariant = findSafeVariant(whole);
  return (
    <div className={styles['turns']}>
      {/* A course may omit the challenge. */}
      {lesson.challenge !== '' && (
        <p>
          <strong>Your turn</strong> <Prose text={lesson.challenge} />
        </p>
      )}
      <button type="button" className={controls['button']} onClick={openInLab}>
        Open your run
      </button>
      {safeVariant && (
        <a
          className={controls['button']}
          href={`#/${lesson.id}?variant=${safeVariant.id}&seed=${whole.spec.seed}&ask`}
        >
          {`Try “${safeVariant.title}”`}
        </a>
      )}
      {next && (
        <a className={controls['button']} href={next.href}>
          {`Next lesson: ${next.title}`}
        </a>
      )}
    </div>
  );
}
