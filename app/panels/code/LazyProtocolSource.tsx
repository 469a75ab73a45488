/** A classic lesson's source. The parser and the text load when it is first shown. */
import { lazy, Suspense } from 'react';
import { Fetching } from '../../ui/controls/Fetching.tsx';
import { load } from '../../ui/page/loads.ts';
import type { ProtocolSourceProps } from './ProtocolSource.tsx';

const ProtocolSource = lazy(load(() => import('./ProtocolSource.tsx')));

export function LazyProtocolSource({ lessonId }: ProtocolSourceProps) {
  return (
    <Suspense fallback={<Fetching />}>
      <ProtocolSource lessonId={lessonId} />
    </Suspense>
  );
}
