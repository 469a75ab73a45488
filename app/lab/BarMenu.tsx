/** Toolbar menu. It holds a list, or controls that do not fit in the toolbar. */
import { Popover } from 'radix-ui';
import { Suspense, useState, type MouseEvent, type ReactNode } from 'react';
import { Popup } from '../controls/Popup.tsx';
import { Section } from '../failures/Section.tsx';
import { Fetching } from '../controls/Fetching.tsx';
import styles from './diagram-bar.module.css';
import controls from '../style/controls.module.css';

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
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger className={controls['button'] ?? ''} data-on={highlighted || undefined}>
        {name}
      </Popover.Trigger>
      <Popup className={styles['menu']} aria-label={name} align="start" onClick={closeAtChoice}>
        <Section name={`“${name}”`}>
          <Suspense fallback={<Fetching />}>{children}</Suspense>
        </Section>
      </Popup>
    </Popover.Root>
  );
}
