/** The space below the lanes. It has the inset's height before the inset's code has loaded. */
import { lazy, Suspense } from 'react';
import { OverlayBoundary } from '../../ui/failures/Section.tsx';
import { load } from '../../ui/page/loads.ts';
import { getInsetHeight, type Inset } from './inset.ts';
import type { InsetViewProps } from './InsetView.tsx';

export interface InsetSlotProps extends Omit<InsetViewProps, 'inset' | 'event'> {
  readonly playhead: number;
  readonly stepped?: number | null;
  /** True for a figure without a playhead. */
  readonly isInset?: boolean;
  readonly inset?: Inset | null;
}

export function InsetSlot(props: InsetSlotProps) {
  const { trace, inset, width, playhead, stepped, isInset, onSelect } = props;
  if (!inset || width === 0) return null;
  const now = isInset ? Infinity : (stepped ?? trace.lastBefore(playhead));
  // The view is laid out again only when the playhead passes a drawing.
  const event = inset.kind === 'graph' ? (inset.events.findLast((one) => one <= now) ?? -1) : -1;
  return (
    <div style={{ flex: 'none', height: getInsetHeight(inset, width) }}>
      <OverlayBoundary>
        <Suspense fallback={null}>
          <InsetView trace={trace} inset={inset} width={width} event={event} onSelect={onSelect} />
        </Suspense>
      </OverlayBoundary>
    </div>
  );
}

const InsetView = lazy(load(() => import('./InsetView.tsx')));
