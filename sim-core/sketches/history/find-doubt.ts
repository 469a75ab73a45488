/** Whether a history's answers depend on the editor that shows it. */
import type { SketchMistake } from '../notation/rows.ts';
import { toHistoryFile } from './convert.ts';
import { decideLinearizable } from './decide.ts';
import { listFillings } from './fillings.ts';
import type { History } from '../notation/history.ts';

/** Only linearizability depends on the time between rows. An unknown answer is in no doubt. */
export function findDoubt(history: History): SketchMistake | null {
  if (history.otherViews.length === 0 || !history.asked.includes('linearizable')) return null;
  const fillings = listFillings(history) ?? [];
  const decide = (view: History): string[] =>
    fillings.map((one) => decideLinearizable(toHistoryFile(view, one), 1 / fillings.length).answer);
  const usual = decide(history);
  if (usual.includes('unknown')) return null;
  const other = history.otherViews.find((view) => decide(view.history).join() !== usual.join());
  return other?.problem ?? null;
}
