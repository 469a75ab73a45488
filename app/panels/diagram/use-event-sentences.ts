/** The sentences of the diagram's tooltip. They load after the first paint, like the gestures. */
import { useEffect, useState } from 'react';
import { useReportError } from '../../ui/failures/Section.tsx';
import { load } from '../../ui/page/loads.ts';
import type * as Sentences from '../../model/text/sentences.ts';

const fetchSentences = load(() => import('../../model/text/sentences.ts'));

/** Returns null until the sentences have loaded. */
export function useEventSentences(): typeof Sentences | null {
  const [sentences, setSentences] = useState<typeof Sentences | null>(null);
  const fail = useReportError();
  useEffect(() => void fetchSentences().then(setSentences, fail), [fail]);
  return sentences;
}
