/**
 * Zoom for presentation mode. The smallest text is scaled to 1/45 of the screen height, so that the
 * back row can read it.
 */
import { useLayoutEffect, useSyncExternalStore, type ReactNode } from 'react';
import { magnify } from '../../ui/page/magnified.ts';
import styles from './presented.module.css';

/**
 * Screen height divided by the height of the smallest text. A figure with an inset and a comparison
 * are tall, and the live screen's text is large already.
 */
const LINES = { figure: 45, tall: 60, live: 50 };
/** The page's smallest font size, in pixels. */
const MIN_FONT_SIZE = 11;

export interface MagnifiedProps {
  readonly content: keyof typeof LINES;
  readonly children: ReactNode;
}

export function Magnified({ content, children }: MagnifiedProps) {
  const lines = LINES[content];
  // On an upright screen, a zoom by the height would leave the diagram no width.
  const height = useSyncExternalStore(onResize, () => Math.min(innerHeight, innerWidth));
  const zoom = Math.max(1, Math.round((100 * height) / (lines * MIN_FONT_SIZE)) / 100);
  useLayoutEffect(() => {
    magnify(zoom);
    return () => magnify(1);
  }, [zoom]);
  // WebKit's own `zoom` scales neither viewport units nor the boxes that it reports to scripts.
  const hasStandardZoom = 'currentCSSZoom' in document.body;
  const style = {
    ...(hasStandardZoom ? { zoom } : { transform: `scale(${zoom})` }),
    '--zoom': zoom,
  };
  return (
    <div className={styles['magnified']} style={style}>
      {children}
    </div>
  );
}

function onResize(changed: () => void): () => void {
  addEventListener('resize', changed);
  return () => removeEventListener('resize', changed);
}
