/**
 * Lesson text with inline markup: `backticks` for code and *asterisks* for emphasis. Glossary terms
 * show a definition on hover, focus or touch.
 */
import { useId, type ReactNode } from 'react';
import type { Names } from '../../../sim-core/trace/guide.ts';
import { cutAt } from '../../words/terms.ts';
import styles from './story.module.css';

interface ProseProps {
  readonly text: string;
  /** Terms to explain at their first occurrence. */
  readonly terms?: Names;
}

export function Prose({ text, terms = {} }: ProseProps) {
  const left = new Map(Object.entries(terms));
  const explained = (words: string): ReactNode => {
    for (const [name, about] of left) {
      const [before, found, after] = cutAt(words, name) ?? [];
      if (found === undefined) continue;
      left.delete(name);
      return (
        <>
          {explained(before ?? '')}
          <Term about={about}>{found}</Term>
          {explained(after ?? '')}
        </>
      );
    }
    return words;
  };
  // Index keys are safe, because a lesson's text never changes.
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*|\*[^*]+\*)/).map((piece, place) => {
    if (piece.startsWith('`')) return <code key={place}>{explained(piece.slice(1, -1))}</code>;
    if (piece.startsWith('**')) return <strong key={place}>{piece.slice(2, -2)}</strong>;
    if (piece.startsWith('*')) return <em key={place}>{piece.slice(1, -1)}</em>;
    return <span key={place}>{explained(piece)}</span>;
  });
}

function Term({ about, children }: { readonly about: string; readonly children: string }) {
  const id = useId();
  return (
    <>
      <button type="button" className={styles['term']} aria-describedby={id}>
        {children}
      </button>
      <span id={id} role="tooltip" className={styles['about']}>
        {about}
      </span>
    </>
  );
}
