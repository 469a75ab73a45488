/** Diagram of a run, or of two runs when comparing. */
import { lazy, Suspense } from 'react';
import { useStore } from 'zustand';
import { load } from '../page/loads.ts';
import { Waits } from '../page/Waits.tsx';
import { Passing } from '../failures/Section.tsx';
import { Picture } from '../picture/Picture.tsx';
import { stopComparing } from '../session/beside.ts';
import { current } from '../session/current.ts';
import type { OpenRun } from '../run/open-run.ts';

const Compare = lazy(load(() => import('./Compare.tsx')));

export function Pictures({ run }: { readonly run: OpenRun }) {
  const compares = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  if (!compares) return <Picture run={run} />;
  return (
    <Passing instead={<Picture run={run} />} onFail={stopComparing}>
      <Suspense
        fallback={
          <>
            <Picture run={run} />
            <Waits />
          </>
        }
      >
        <Compare run={run} />
      </Suspense>
    </Passing>
  );
}
