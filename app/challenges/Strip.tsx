/** Challenge banner above the run that the user edits. Every edit is graded immediately. */
import { useEffect, useEffectEvent } from 'react';
import { CHALLENGES } from '../../scenarios/challenges/all.ts';
import type { ChallengeCard } from '../../sim-core/teaching/challenge.ts';
import { describeTools } from '../../sim-core/teaching/player-actions.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import type { OpenRun } from '../run/open-run.ts';
import { Prose } from '../panels/story/Prose.tsx';
import { current } from '../session/current.ts';
import controls from '../style/controls.module.css';
import styles from './challenges.module.css';
import { Outcome } from './Outcome.tsx';
import { useGrade } from './use-grade.ts';

export interface StripProps {
  readonly run: OpenRun;
  /** Challenge id, such as `make/lost-booking`. */
  readonly challenge: string;
}

export function Strip({ run, challenge }: StripProps) {
  const card = CHALLENGES.find(({ id }) => id === challenge);
  return card ? <Banner key={card.id} run={run} card={card} /> : null;
}

interface BannerProps {
  readonly run: OpenRun;
  readonly card: ChallengeCard;
}

function Banner({ run, card }: BannerProps) {
  const grading = useGrade(card);
  const link = writeLink({ spec: run.spec, view: {} });
  const isChanged = run.spec.interventions.length > 0;
  useAutoGrade(isChanged ? link : null, card, grading.submit);
  const { play } = card;
  return (
    <section className={styles['strip']} aria-label={`Challenge: ${card.title}`}>
      <p>
        <strong>{card.title}</strong>{' '}
        <span>
          <Prose text={card.ask} />
        </span>{' '}
        {play.by === 'hand' && (
          <>
            <small>{`You can ${describeTools(play.tools)}.`}</small>{' '}
            <a href={`${play.start}&challenge=${card.id}`}>Start over</a>
          </>
        )}
      </p>
      {isChanged && <Outcome card={card} grading={grading} />}
      <button
        type="button"
        className={controls['icon']}
        aria-label="Leave the challenge"
        title="Leave the challenge"
        onClick={() => current.setState({ challenge: null })}
      >
        <span aria-hidden="true">✕</span>
      </button>
    </section>
  );
}

/** Grades each run once, when it arrives. */
function useAutoGrade(
  link: string | null,
  { id }: ChallengeCard,
  submit: ReturnType<typeof useGrade>['submit'],
): void {
  const attempt = useEffectEvent((tried: string) => submit({ challenge: id, link: tried }));
  useEffect(() => {
    if (link !== null) attempt(link);
  }, [link]);
}
