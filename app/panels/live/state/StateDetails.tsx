/** The full tables of a live run's state. They load when the user first opens them. */
import { lazy, Suspense } from 'react';

const StateTables = lazy(() => import('./StateTables.tsx'));

export function StateDetails() {
  return (
    <Suspense>
      <StateTables />
    </Suspense>
  );
}
