/** Diagram of a run, or of two runs when comparing. */
import { lazy, Suspense } from 'react';
import { useStore } from 'zustand';
import { load } from '../../ui/page/loads.ts';
import { PendingLoad } from '../../ui/page/PendingLoad.tsx';
import { OverlayBoundary } from '../../ui/failures/Section.tsx';
import { Diagram } from '../diagram/Diagram.tsx';
import { abandonComparison } from '../../session/pair-view.ts';
import { current } from '../../session/current.ts';
import type { OpenRun } from '../../model/run/open-run.ts';

const Compare = lazy(load(() => import('./Compare.tsx')));

export function Diagrams({ run }: { readonly run: OpenRun }) {
  const isComparing = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  if (!isComparing) return <Diagram run={run} />;
  return (
    <OverlayBoundary instead={<Diagram run={run} />} onFail={abandonComparison}>
      <Suspense
        fallback={
          <>
            <Diagram run={run} />
            <PendingLoad />
          </>
        }
      >
        <Compare run={run} />
      </Suspense>
    </OverlayBoundary>
  );
}
