/** The stepper's bar: one sentence, *Back* and *Next*. It knows nothing about runs. */
import type { ReactNode } from 'react';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './stepper.module.css';

export interface StepperMove {
  readonly label: string;
  readonly go: () => void;
}

export interface StepperBarProps {
  /** The sentence. */
  readonly children: ReactNode;
  /** `2 / 6` */
  readonly position: string;
  /** Null on the first frame. */
  readonly onBack: (() => void) | null;
  readonly next: StepperMove;
  /** True if *Next* is the screen's main action. */
  readonly isPrimary?: boolean | undefined;
  /** Further buttons, after *Next*. */
  readonly end?: ReactNode;
}

export function StepperBar({ children, position, onBack, next, isPrimary, end }: StepperBarProps) {
  return (
    <div className={styles['stepper']}>
      <div role="status" aria-label="This step" className={styles['sentence']}>
        {children}
      </div>
      <div role="group" aria-label="Steps of the story" className={styles['buttons']}>
        {/* A disabled button would lose the focus. */}
        <Button aria-disabled={onBack === null} onClick={() => onBack?.()}>
          Back
        </Button>
        <span className={styles['position']}>{position}</span>
        <Button {...(isPrimary && { look: 'primary' })} onClick={next.go}>
          {next.label}
        </Button>
        {end}
      </div>
    </div>
  );
}
