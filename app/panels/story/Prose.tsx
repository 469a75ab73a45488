/**
 * Lesson text with inline markup: `backticks` for code and *asterisks* for emphasis. Glossary terms
 * show a definition on hover, focus or touch.
 */
import { useId, type ReactNode } from 'react';
import type { Names } from '../../../sim-core/trace/guide.ts';
import { splitAtTerm } from '../../model/text/terms.ts';
import styles from './story.module.css';

interface ProseProps {
  readonly text: string;
  /** Terms to explain at their first occurrence. */
  readonly terms?: Names;
}

export function Prose({ text, terms = {} }: ProseProps) {
  const remaining = new Map(Object.entries(terms));
  const explainTerms = (words: string): ReactNode => {
    for (const [name, about] of remaining) {
      const [before, found, after] = splitAtTerm(words, name) ?? [];
      if (found === undefined) continue;
      remaining.delete(name);
      return (
        <>
          {explainTerms(before ?? '')}
          <Term about={about}>{found}</Term>
          {explainTerms(after ?? '')}
        </>
      );
    }
    return words;
  };
  // Index keys are safe, because a lesson's text never changes.
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*|\*[^*]+\*)/).map((piece, index) => {
    // The marked pieces have odd indices. Any other piece may start with a lone asterisk.
    if (index % 2 === 0) return <span key={index}>{explainTerms(piece)}</span>;
    if (piece.startsWith('`')) return <code key={index}>{explainTerms(piece.slice(1, -1))}</code>;
    if (piece.startsWith('**')) return <strong key={index}>{piece.slice(2, -2)}</strong>;
    return <em key={index}>{piece.slice(1, -1)}</em>;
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
