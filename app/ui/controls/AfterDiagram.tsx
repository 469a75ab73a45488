/**
 * Deferred rendering for the controls and panels around the diagram, so that a link shows its
 * diagram as early as possible. After the first diagram is drawn, children render immediately.
 */
import { startTransition, useEffect, useState, type ReactNode } from 'react';
import { drawOnNextFrame, cancelDraw } from '../page/frames.ts';
import { trackPending } from '../page/loads.ts';
import { onReset } from '../page/state.ts';

let isDrawn = false;
onReset(() => (isDrawn = false));

export function AfterDiagram({ children }: { readonly children: ReactNode }) {
  const [shown, setShown] = useState(isDrawn);
  useEffect(() => {
    if (shown) return;
    // The page is not idle until the children are shown.
    const release = trackPending();
    // The diagram is drawn in the same frame or an earlier one.
    const reveal = (): void => {
      isDrawn = true;
      startTransition(() => setShown(true));
    };
    drawOnNextFrame(reveal);
    return () => {
      cancelDraw(reveal);
      release();
    };
  }, [shown]);
  return shown ? <>{children}</> : null;
}
