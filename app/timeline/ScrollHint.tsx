/**
 * Zoom hint for embedded diagrams. In an iframe the wheel scrolls the host page, as readers expect.
 * The first wheel event over the diagram shows how to zoom instead.
 */
import { useEffect } from 'react';
import styles from './timeline.module.css';

export interface ScrollHintProps {
  readonly onSeen: () => void;
}

/** Display time in milliseconds, long enough to read the hint. */
const DURATION_MS = 2500;

export function ScrollHint({ onSeen }: ScrollHintProps) {
  useEffect(() => {
    const timer = setTimeout(onSeen, DURATION_MS);
    return () => clearTimeout(timer);
  }, [onSeen]);
  const key = navigator.platform.startsWith('Mac') ? '⌘' : 'Ctrl';
  return (
    <p role="status" className={styles.scrollHint}>
      {`Hold ${key} and scroll to zoom the diagram.`}
    </p>
  );
}
