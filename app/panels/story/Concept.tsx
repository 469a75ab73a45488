/** A lesson's concept: its standard name, why it occurs, and a further reading. */
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { Prose } from './Prose.tsx';

export function Concept({ lesson }: { readonly lesson: Lesson }) {
  const { concept, explanation, reading } = lesson;
  if (concept === undefined && explanation === undefined) return null;
  const name = concept && <strong>{`${concept}.`}</strong>;
  return (
    <p>
      {name} {explanation && <Prose text={explanation} />}{' '}
      {reading && (
        <span>
          Further reading:{' '}
          <a href={reading.url} target="_blank" rel="noreferrer">
            {reading.title}
          </a>
        </span>
      )}
    </p>
  );
}
