/** Challenge banner above the run that the user edits. Every edit is graded immediately. */
import { useEffect, useEffectEvent } from 'react';
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import type { ChallengeCard, ToolId } from '../../../sim-core/teaching/challenge.ts';
import { describeTools } from '../../../sim-core/teaching/player-actions.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { NARROW, useMedia } from '../../ui/page/use-media.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import { current, dismissPreviousRun } from '../../session/current.ts';
import { player } from '../../session/player.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './challenges.module.css';
import { Outcome } from './Outcome.tsx';
import { showSolution } from './show-solution.ts';
import { ToolGuide } from './ToolGuide.tsx';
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
  const isSolved = isChanged && grading.grade?.solved === true;
  useShowSolution(run, isSolved);
  const { play } = card;
  return (
    <section className={styles['strip']} aria-label={`Challenge: ${card.title}`}>
      <p>
        <strong>{card.title}</strong>{' '}
        <span hidden={isSolved}>
          <Prose text={card.ask} />
        </span>{' '}
        {play.by === 'hand' && <a href={`${play.start}&challenge=${card.id}`}>Start over</a>}
      </p>
      {play.by === 'hand' && !isSolved && <Instructions tools={play.tools} isNeeded={!isChanged} />}
      {isChanged && <Outcome card={card} grading={grading} />}
      <Button
        look="icon"
        aria-label="Leave the challenge"
        title="Leave the challenge"
        onClick={() => current.setState({ challenge: null })}
      >
        <span aria-hidden="true">✕</span>
      </Button>
    </section>
  );
}

interface InstructionsProps {
  readonly tools: readonly ToolId[];
  readonly isNeeded: boolean;
}

/** The instructions are folded after the first edit, and where they would crowd the diagram. */
function Instructions({ tools, isNeeded }: InstructionsProps) {
  const narrow = useMedia(NARROW);
  return (
    <details open={isNeeded && !narrow && tools.length <= 2}>
      <summary>{`How to ${describeTools(tools)}`}</summary>
      <ToolGuide tools={tools} />
    </details>
  );
}

/** Shows the violation when an edit solves the challenge. A linked run keeps its own view. */
function useShowSolution(run: OpenRun, isSolved: boolean): void {
  const show = useEffectEvent(() => {
    if (current.getState().before === null) return;
    current.setState(dismissPreviousRun);
    player.setState(showSolution(run));
  });
  useEffect(() => {
    if (isSolved) show();
  }, [isSolved]);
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
