/** Code that the diagram loads after its first paint, like the gestures. */
import { useEffect, useState } from 'react';
import { useReportError } from '../../ui/failures/Section.tsx';
import { load } from '../../ui/page/loads.ts';

/** The sentences of the tooltip. */
export const fetchSentences = load(() => import('../../model/text/sentences.ts'));

/** The comparison with the run before an edit. */
export const fetchPreviousRun = load(() => import('../editing/previous-run.ts'));

/** Returns null until the module has loaded. */
export function useDeferred<Module extends object>(fetch: () => Promise<Module>): Module | null {
  const [loaded, setLoaded] = useState<Module | null>(null);
  const fail = useReportError();
  useEffect(() => void fetch().then(setLoaded, fail), [fetch, fail]);
  return loaded;
}
