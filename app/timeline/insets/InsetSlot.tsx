/** The space below the lanes. It has the inset's height before the inset's code has loaded. */
import { lazy, Suspense } from 'react';
import { OverlayBoundary } from '../../failures/Section.tsx';
import { load } from '../../page/loads.ts';
import { getInsetHeight, type Inset } from './inset.ts';
import type { InsetViewProps } from './InsetView.tsx';

export interface InsetSlotProps extends Omit<InsetViewProps, 'inset'> {
  readonly inset?: Inset | null;
}

export function InsetSlot({ trace, inset, width, onSelect }: InsetSlotProps) {
  if (!inset || width === 0) return null;
  return (
    <div style={{ flex: 'none', height: getInsetHeight(inset, width) }}>
      <OverlayBoundary>
        <Suspense fallback={null}>
          <InsetView trace={trace} inset={inset} width={width} onSelect={onSelect} />
        </Suspense>
      </OverlayBoundary>
    </div>
  );
}

const InsetView = lazy(load(() => import('./InsetView.tsx')));
