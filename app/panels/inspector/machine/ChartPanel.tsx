/** The frame of a statechart outside the inspector. It fills its cell. */
import type { ReactNode } from 'react';
import { Button } from '../../../ui/controls/Button.tsx';
import { CloseIcon } from '../../../ui/controls/icons.tsx';
import styles from './machine.module.css';

interface ChartPanelProps {
  readonly node: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function ChartPanel({ node, onClose, children }: ChartPanelProps) {
  const close = 'Close the state machine';
  return (
    <section className={styles['panel']} aria-label="Chart">
      <h2>
        State machine of <b>{node}</b>
      </h2>
      <Button look="icon" aria-label={close} title={close} onClick={onClose}>
        <CloseIcon />
      </Button>
      {children}
    </section>
  );
}
