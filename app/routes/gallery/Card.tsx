/** Gallery card for one lesson, with a live thumbnail of its default run. */
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { STARTERS } from '../../../scenarios/cards.ts';
import type { LessonCard, Level } from '../../../sim-core/lesson/lesson.ts';
import { HoldsIcon } from '../../ui/controls/icons.tsx';
import { FetchError, FETCH_ERROR_HINT } from '../../ui/page/loads.ts';
import { skipsQuestions } from '../../session/asking.ts';
import { noteShownRun } from '../../session/courses/watch-runs.ts';
import { courseRules, lacksCourseRules } from '../../session/course-rules.ts';
import { hasPlayed, notebook } from '../../session/answers/notebook.ts';
import { formatClaimId } from '../../model/text/claim-text.ts';
import { Miniature } from '../../timeline/thumbnail/Miniature.tsx';
import { describeRaceRate } from '../../model/run/race-rates.ts';
import { getSystemTitle } from '../../session/themes.ts';
import { followStarters, linkToLesson } from '../../session/next-lesson.ts';
import { useFirstRun } from './use-first-run.ts';
import styles from './card.module.css';
import controls from '../../ui/style/controls.module.css';

export interface CardProps {
  readonly lesson: LessonCard;
  /** The claim that matched the search, if nothing else on the card did. */
  readonly claim?: LessonCard['claims'][number] | null;
}

export function Card({ lesson, claim }: CardProps) {
  const showsOutcome = useShowsOutcome(lesson);
  return (
    <li className={styles['card']}>
      <Thumbnail lesson={lesson} />
      <div className={styles['words']}>
        <h4>
          <a href={linkToLesson(lesson.id)} data-card>
            {lesson.title}
          </a>
        </h4>
        <p className={styles['concept']}>{lesson.concept}</p>
        <p className={styles['question']}>{lesson.question}</p>
        {claim && showsOutcome && (
          <p className={styles['claim']}>
            <strong>{formatClaimId(claim.name)}:</strong> {claim.sentence}
          </p>
        )}
        {showsOutcome && <Variants lesson={lesson} />}
        <Footer lesson={lesson} system={getSystemTitle(lesson.id)} />
      </div>
    </li>
  );
}

/** A compact card. Opening it makes "Next lesson" follow the starter lessons. */
export function StarterCard({ lesson }: { readonly lesson: LessonCard }) {
  return (
    <li className={styles['starter']}>
      <Thumbnail lesson={lesson} />
      <div className={styles['words']}>
        <h3>
          <a href={linkToLesson(lesson.id, STARTERS)} data-card onClick={followStarters}>
            {lesson.title}
          </a>
        </h3>
        <p className={styles['concept']}>{lesson.concept}</p>
        <Footer lesson={lesson} />
      </div>
    </li>
  );
}

function useShowsOutcome({ id }: LessonCard): boolean {
  const rules = useStore(courseRules);
  return useStore(notebook, (notes) => {
    const isKnown = skipsQuestions.isSet() || hasPlayed(notes, id);
    const spec = { scenario: id, parameters: {}, interventions: [] };
    return isKnown && !lacksCourseRules() && !rules?.withholdsRun(spec);
  });
}

export function Thumbnail({ lesson }: { readonly lesson: LessonCard }) {
  const box = useRef<HTMLDivElement>(null);
  const showsOutcome = useShowsOutcome(lesson);
  const { run, failure } = useFirstRun(lesson, box);
  useEffect(() => {
    if (run && showsOutcome) noteShownRun(run.spec);
  }, [run, showsOutcome]);
  if (failure) return <p className={styles['failed']}>{describeFailure(failure)}</p>;
  return (
    <div className={styles['picture']} ref={box} aria-hidden="true">
      {run ? <Miniature run={run} showsOutcome={showsOutcome} /> : <Placeholder />}
    </div>
  );
}

function Footer({ lesson, system }: { readonly lesson: LessonCard; readonly system?: string }) {
  const isAnswered = useStore(notebook, (notes) => hasPlayed(notes, lesson.id));
  const facts = [lesson.level && LEVEL_NAMES[lesson.level], system].filter(Boolean);
  return (
    <p className={styles['footer']}>
      <span>{facts.join(' · ')}</span>{' '}
      {isAnswered ? (
        <span className={styles['answered']}>
          <HoldsIcon /> Answered
        </span>
      ) : (
        <span className={styles['unanswered']} title="Not answered">
          <span className={controls['hidden']}>Not answered</span>
        </span>
      )}
    </p>
  );
}

const LEVEL_NAMES: Readonly<Record<Level, string>> = {
  beginner: 'Beginner',
  intermediate: 'Intermediate',
  advanced: 'Advanced',
};

/** Empty lanes, shown until the thumbnail is ready. */
function Placeholder() {
  return (
    <div className={styles['waiting']}>
      <i />
      <i />
      <i />
    </div>
  );
}

/** Shows the rate for the variant that the card opens, and for a safe variant if there is one. */
function Variants({ lesson }: { readonly lesson: LessonCard }) {
  const rates = lesson.variants.map((variant) => ({
    variant,
    rate: describeRaceRate(lesson, variant),
  }));
  const start = rates.findIndex(({ variant }) => variant.id === lesson.featured);
  const [first, ...others] = rates.slice(Math.max(0, start));
  const safe = others.find(({ rate }) => rate === 'no run');
  return (
    <dl className={styles['rates']}>
      {[first, first?.rate === 'no run' ? undefined : safe].map(
        (shown) =>
          shown && (
            <div key={shown.variant.id}>
              <dt>{shown.variant.title}</dt>
              <dd data-spared={shown.rate === 'no run' || undefined}>
                {shown.rate === 'no run'
                  ? 'does not occur'
                  : `${shown.rate}: ${shown.variant.ends}`}
              </dd>
            </div>
          ),
      )}
    </dl>
  );
}

/** A failure affects only this card. */
function describeFailure(failure: Error): string {
  return failure instanceof FetchError
    ? `The preview failed to load. ${FETCH_ERROR_HINT}`
    : `The preview run failed: ${failure.message}`;
}
