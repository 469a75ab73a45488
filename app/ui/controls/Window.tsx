/** Modal window: a centred dialog or a side sheet. */
import { Dialog } from 'radix-ui';
import type { ReactNode } from 'react';
import { Section } from '../failures/Section.tsx';
import { CloseIcon } from './icons.tsx';
import styles from './window.module.css';
import controls from '../style/controls.module.css';

export interface WindowProps {
  readonly id?: string;
  readonly title: string;
  readonly side?: 'left' | 'right';
  readonly children: ReactNode;
}

export function Window({ title, side, children, ...content }: WindowProps) {
  return (
    <Dialog.Portal>
      {/* Radix's overlay locks scrolling with a style element, which the CSP forbids. */}
      <div className={styles['overlay']} />
      <Dialog.Content
        className={styles[side ? 'sheet' : 'window'] ?? ''}
        data-side={side}
        aria-describedby={undefined}
        {...content}
      >
        <div className={styles['head']}>
          <Dialog.Title>{title}</Dialog.Title>
          <Dialog.Close className={controls['icon'] ?? ''} aria-label="Close">
            <CloseIcon />
          </Dialog.Close>
        </div>
        <Section name={`“${title}”`}>{children}</Section>
      </Dialog.Content>
    </Dialog.Portal>
  );
}
