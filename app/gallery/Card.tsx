/** Gallery card for one lesson, with a live thumbnail of its default run. */
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { LessonCard } from '../../sim-core/run/lesson.ts';
import { count as counted } from '../../sim-core/base/numbers-in-words.ts';
import { wait, NotFetched, WHY_LOST } from '../page/loads.ts';
import { beginningOf } from '../run/asking.ts';
import { wantsAllShown } from '../session/asking.ts';
import { hasPlayed, notebook } from '../session/notebook.ts';
import { askRun } from '../session/client.ts';
import { spaced } from '../words/claim-words.ts';
import { storyStretch } from '../run/stretch.ts';
import { openRun, type OpenRun } from '../run/open-run.ts';
import { Miniature } from '../timeline/Miniature.tsx';
import { strikes } from '../run/shares.ts';
import styles from './gallery.module.css';

export interface CardProps {
  readonly lesson: LessonCard;
  /** The claim that matched the search, if nothing else on the card did. */
  readonly claim?: LessonCard['claims'][number] | null;
}

export function Card({ lesson, claim }: CardProps) {
  const { id, title, question, source, variants } = lesson;
  const card = useRef<HTMLLIElement>(null);
  const isKnown = useStore(notebook, (notes) => wantsAllShown() || hasPlayed(notes, id));
  const { run, failure } = useFirstRun(lesson, card, isKnown);
  return (
    <li className={styles['card']} ref={card}>
      <div className={styles['picture']} aria-hidden="true">
        {run ? (
          <Miniature trace={run.trace} spans={run.spans} view={storyStretch(run, 'physical')} />
        ) : (
          <Waiting />
        )}
      </div>
      <div className={styles['words']}>
        <h3>
          <a href={`#/${id}`} data-card>
            {title}
          </a>
        </h3>
        <p className={styles['question']}>{question}</p>
        {claim && isKnown && (
          <p className={styles['claim']}>
            <strong>{spaced(claim.name)}:</strong> {claim.sentence}
          </p>
        )}
        {failure && <p className={styles['failed']}>{failureWords(failure)}</p>}
        {isKnown ? (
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
function Waiting() {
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
  const rates = lesson.variants.map((variant) => ({ variant, rate: strikes(lesson, variant) }));
  const first = rates[0];
  const spared = rates.find(({ rate }) => rate === 'no run');
  return (
    <dl className={styles['rates']}>
      {[first, spared === first ? undefined : spared].map(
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
function failureWords(failure: Error): string {
  return failure instanceof NotFetched
    ? `The preview failed to load. ${WHY_LOST}`
    : `The preview run failed: ${failure.message}`;
}

interface FirstRun {
  readonly run: OpenRun | null;
  readonly failure: Error | null;
}

const NOT_YET: FirstRun = { run: null, failure: null };

/** Computes the run in the worker when the card nears the viewport. Cancels on unmount. */
/** @param isKnown true if the outcome may be shown; otherwise only the start is drawn */
function useFirstRun(
  lesson: LessonCard,
  card: React.RefObject<HTMLElement | null>,
  isKnown: boolean,
): FirstRun {
  const [first, setFirst] = useState(NOT_YET);
  useEffect(() => {
    let stop = () => undefined as void;
    // The observer reports asynchronously. The page is not idle until it has.
    const isTold = wait();
    const seen = new IntersectionObserver(
      (entries) => {
        isTold();
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        seen.disconnect();
        stop = showFirstRun(lesson, isKnown, setFirst);
      },
      { rootMargin: '200px' },
    );
    if (card.current) seen.observe(card.current);
    return () => {
      seen.disconnect();
      isTold();
      stop();
    };
  }, [lesson, card, isKnown]);
  return first;
}

function showFirstRun(
  lesson: LessonCard,
  isKnown: boolean,
  show: (first: FirstRun) => void,
): () => void {
  const { id: scenario, seed } = lesson;
  const variant = lesson.variants[0]?.id ?? '';
  const spec = { scenario, variant, seed, parameters: {}, interventions: [] };
  const asked = askRun(spec, !isKnown);
  // The card works without a thumbnail. The lab reports the error when the run is opened.
  const draw = (answer: Awaited<typeof asked.answer>) => {
    if (!answer.ok) return;
    const run = openRun(answer.value);
    const { question } = answer.value;
    show({ ...NOT_YET, run: question ? beginningOf(run, question.stop) : run });
  };
  const fail = (thrown: unknown) => {
    show({ ...NOT_YET, failure: thrown instanceof Error ? thrown : new Error(String(thrown)) });
  };
  asked.answer.then(draw).catch(fail);
  return asked.stop;
}
