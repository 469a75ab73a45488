/** A lesson's default run, computed for its card's thumbnail. */
import { useEffect, useState } from 'react';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { trackPending } from '../../ui/page/loads.ts';
import { openRun, type OpenRun } from '../../model/run/open-run.ts';
import { requestRun } from '../../session/client.ts';

export interface FirstRun {
  readonly run: OpenRun | null;
  readonly failure: Error | null;
}

const NOT_YET: FirstRun = { run: null, failure: null };

/** Computes the run in the worker when the card nears the viewport. Cancels on unmount. */
export function useFirstRun(
  lesson: LessonCard,
  card: React.RefObject<HTMLElement | null>,
): FirstRun {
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
  const variant = lesson.featured ?? lesson.variants[0]?.id ?? '';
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
