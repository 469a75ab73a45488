/** Loads the manual's pages. Each is a file of its own. */
import { useEffect, useState } from 'react';
import { LOADERS } from '../../../docs/README.md?contents';
import { useReportError } from '../../ui/failures/Section.tsx';
import { load, trackPending } from '../../ui/page/loads.ts';
import { onReset } from '../../ui/page/state.ts';
import type { ManualPage } from './manual.ts';

/** Resolves to null if there is no such page. */
export async function loadPage(path: string): Promise<ManualPage | null> {
  const fetchPage = LOADERS.get(path);
  if (!fetchPage) return null;
  const page = (await load(fetchPage)()).default;
  loaded.set(path, page);
  return page;
}

/** Returns null while the page loads. The enclosing section reports a failure. */
export function usePage(path: string): ManualPage | null {
  const [, setArrived] = useState<ManualPage | null>(null);
  const fail = useReportError();
  const page = loaded.get(path) ?? null;
  useEffect(() => {
    if (page) return;
    loadPage(path).then(setArrived, fail);
    return trackPending();
  }, [page, path, fail]);
  return page;
}

/** Back renders a page at once, so that the browser can restore its scroll position. */
const loaded = new Map<string, ManualPage>();
onReset(() => loaded.clear());
