/** Toolbar menu. It holds a list, or controls that do not fit in the toolbar. */
import { Suspense, useState, type MouseEvent, type ReactNode } from 'react';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { Fetching } from '../../ui/controls/Fetching.tsx';
import styles from './diagram-bar.module.css';
import controls from '../../ui/style/controls.module.css';

export interface BarMenuProps {
  readonly name: string;
  /** Highlights the button when a setting inside differs from its default. */
  readonly highlighted?: boolean;
  /** Closes the menu after a choice. */
  readonly closesOnChoice?: boolean;
  readonly children: ReactNode;
}

export function BarMenu({
  name,
  highlighted = false,
  closesOnChoice = false,
  children,
}: BarMenuProps) {
  const [open, setOpen] = useState(false);
  const closeAtChoice = ({ target }: MouseEvent): void => {
    if (closesOnChoice && target instanceof Element && target.closest('button')) setOpen(false);
  };
  return (
    <PopupButton
      button={{
        className: controls['button'],
        'data-on': highlighted || undefined,
        children: name,
      }}
      open={open}
      onOpenChange={setOpen}
      className={styles['menu']}
      aria-label={name}
      align="start"
      onClick={closeAtChoice}
    >
      <Section name={`“${name}”`}>
        <Suspense fallback={<Fetching />}>{children}</Suspense>
      </Section>
    </PopupButton>
  );
}
