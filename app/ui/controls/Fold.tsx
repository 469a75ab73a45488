/** Collapsible section. Collapsed content is unmounted, so it costs nothing to render. */
import { useId, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { Section } from '../failures/Section.tsx';
import { folds, openFold, type FoldName } from './folds.ts';
import styles from './fold.module.css';

export interface FoldProps {
  readonly name: FoldName;
  readonly title: string;
  /** The landmark name, if it differs from the title. Automation relies on these names. */
  readonly landmark?: string;
  /** An identifier shown after the title, in code font. */
  readonly of?: string;
  /** True if the section is open until the user toggles it. */
  readonly defaultOpen: boolean;
  /** A section that failed is rendered again when this value changes. */
  readonly about?: unknown;
  readonly children: ReactNode;
}

export function Fold({ name, title, landmark, of = '', defaultOpen, about, children }: FoldProps) {
  const open = useStore(folds, (state) => state[name] ?? defaultOpen);
  const id = useId();
  return (
    <section aria-label={landmark ?? `${title} ${of}`.trim()} className={styles['fold']}>
      <h3>
        <button
          type="button"
          aria-expanded={open}
          aria-controls={id}
          onClick={() => openFold(name, !open)}
        >
          {title}
          {of !== '' && <code>{of}</code>}
        </button>
      </h3>
      <div id={id} hidden={!open}>
        {open && (
          <Section name={`“${`${title} ${of}`.trim()}”`} about={about}>
            {children}
          </Section>
        )}
      </div>
    </section>
  );
}
