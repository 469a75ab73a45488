/** Gallery card for one lesson, with a live thumbnail of its default run. */
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { LessonCard } from '../../sim-core/lesson/lesson.ts';
import { count as counted } from '../../sim-core/base/format.ts';
import { trackPending, FetchError, FETCH_ERROR_HINT } from '../page/loads.ts';
import { isSkippingQuestions } from '../session/asking.ts';
import { hasPlayed, notebook } from '../session/notebook.ts';
import { requestRun } from '../session/client.ts';
import { formatClaimId } from '../text/claim-text.ts';
import { openRun, type OpenRun } from '../run/open-run.ts';
import { Miniature } from '../timeline/thumbnail/Miniature.tsx';
import { describeRaceRate } from '../run/race-rates.ts';
import styles from './gallery.module.css';

export interface CardProps {
  readonly lesson: LessonCard;
  /** The claim that matched the search, if nothing else on the card did. */
  readonly claim?: LessonCard['claims'][number] | null;
}

export function Card({ lesson, claim }: CardProps) {
  const { id, title, question, source, variants } = lesson;
  const card = useRef<HTMLLIElement>(null);
  const showsOutcome = useStore(notebook, (notes) => isSkippingQuestions() || hasPlayed(notes, id));
  const { run, failure } = useFirstRun(lesson, card);
  return (
    <li className={styles['card']} ref={card}>
      <div className={styles['picture']} aria-hidden="true">
        {run ? <Miniature run={run} showsOutcome={showsOutcome} /> : <Placeholder />}
      </div>
      <div className={styles['words']}>
        <h3>
          <a href={`#/${id}`} data-card>
            {title}
          </a>
        </h3>
        <p className={styles['question']}>{question}</p>
        {claim && showsOutcome && (
          <p className={styles['claim']}>
            <strong>{formatClaimId(claim.name)}:</strong> {claim.sentence}
          </p>
        )}
        {failure && <p className={styles['failed']}>{describeFailure(failure)}</p>}
        {showsOutcome ? (
          <Variants lesson={lesson} />
        ) : (
          <p className={styles['unplayed']}>Predict the outcome first.</p>
        )}
        <p className={styles['source']}>
          <span>{source.document}</span> <span>{counted(variants.length, 'variant')}</span>
        </p>
      </div>
    </li>
  );
}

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

/** Shows the rate for the default variant, and for a safe variant if there is one. */
function Variants({ lesson }: { readonly lesson: LessonCard }) {
  const rates = lesson.variants.map((variant) => ({
    variant,
    rate: describeRaceRate(lesson, variant),
  }));
  const first = rates[0];
  const safe = rates.find(({ rate }) => rate === 'no run');
  return (
    <dl className={styles['rates']}>
      {[first, safe === first ? undefined : safe].map(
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

interface FirstRun {
  readonly run: OpenRun | null;
  readonly failure: Error | null;
}

const NOT_YET: FirstRun = { run: null, failure: null };

/** Computes the run in the worker when the card nears the viewport. Cancels on unmount. */
function useFirstRun(lesson: LessonCard, card: React.RefObject<HTMLElement | null>): FirstRun {
  const [first, setFirst] = useState(NOT_YET);
  useEffect(() => {
    let stop = () => undefined as void;
    // The observer reports asynchronously. The page is not idle until it has.
    const release = trackPending();
    const observer = new IntersectionObserver(
      (entries) => {
        release();
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        observer.disconnect();
        stop = showFirstRun(lesson, setFirst);
      },
      { rootMargin: '200px' },
    );
    if (card.current) observer.observe(card.current);
    return () => {
      observer.disconnect();
      release();
      stop();
    };
  }, [lesson, card]);
  return first;
}

function showFirstRun(lesson: LessonCard, show: (first: FirstRun) => void): () => void {
  const { id: scenario, seed } = lesson;
  const variant = lesson.variants[0]?.id ?? '';
  const spec = { scenario, variant, seed, parameters: {}, interventions: [] };
  const request = requestRun(spec);
  // The card works without a thumbnail. The lab reports the error when the run is opened.
  const draw = (response: Awaited<typeof request.answer>) => {
    if (response.ok) show({ ...NOT_YET, run: openRun(response.value) });
  };
  const fail = (thrown: unknown) => {
    show({ ...NOT_YET, failure: thrown instanceof Error ? thrown : new Error(String(thrown)) });
  };
  request.answer.then(draw).catch(fail);
  return request.stop;
}
