/** Messages about a section's invalid link fields. */
import styles from '../explore.module.css';

export interface LinkErrorsProps {
  readonly errors: readonly string[];
  /** What the section does about them. */
  readonly consequence?: string;
}

const MAX_SHOWN = 5;

export function LinkErrors({ errors, consequence = 'The default applies.' }: LinkErrorsProps) {
  if (errors.length === 0) return null;
  return (
    <p role="alert" className={styles['invalid']}>
      {[...errors.slice(0, MAX_SHOWN), consequence].join(' ')}
    </p>
  );
}
