/** Loads the manual's protocols into the editor. The text that they replace is already a draft. */
import { addNotices, current } from '../../session/current.ts';
import { protocolStore } from '../../session/protocol-store.ts';
import { TUTORIAL } from '../../ui/page/manual-address.ts';
import { loadPage } from '../docs/load-page.ts';
import type { TutorialStep } from '../docs/manual.ts';
import { editor } from './editor-instance.ts';
import { changeTutorial } from './tutorial-state.ts';
import { openLatest, openText, visitText } from './workspace.ts';

/** Each step has its own run, whatever was open before. */
export function loadStep(steps: readonly TutorialStep[], step: number, open = visitText): void {
  const found = steps[step - 1];
  if (!found) return;
  changeTutorial({ step });
  const { source, variant, line } = found;
  open(source, variant ? { spec: { variant } } : 'new run');
  if (line > 0) editor.revealLine(line);
}

/** Follows `#/playground?tutorial=2` or `#/playground?page=guide/…&example=mine.ts`. */
export async function openFromManual(fields: URLSearchParams, visit: AbortSignal): Promise<void> {
  const isTutorial = fields.has('tutorial');
  const page = await loadPage(isTutorial ? TUTORIAL : (fields.get('page') ?? ''));
  if (visit.aborted) return;
  if (isTutorial && page) {
    const step = Number(fields.get('tutorial'));
    changeTutorial({ isOpen: true });
    return loadStep(page.steps, page.steps[step - 1] ? step : 1, openText);
  }
  const found = Object.entries(page?.examples ?? {}).find(
    ([name]) => name === fields.get('example'),
  );
  if (found) return openText(found[1]);
  openLatest();
  // A new run replaces the notices, so this one waits for it.
  const stop = protocolStore.subscribe(({ status }) => {
    if (status === 'loading') return;
    stop();
    current.setState(addNotices(['The manual has no such example.']));
  });
}
