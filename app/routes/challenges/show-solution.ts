/** View state for a run that has just solved its challenge. */
import type { OpenRun } from '../../model/run/open-run.ts';
import { findStoryView } from '../../model/run/story-view.ts';
import { getViewEnd } from '../../model/axis/view.ts';
import { clearSelection, findViewOf, type PlayerChange } from '../../session/player.ts';

/**
 * Brings the run's figure and its violations into view, with the playhead after them. The selection
 * is cleared, because its light cone would fade them.
 */
export function showSolution(run: OpenRun): PlayerChange {
  return (before) => {
    const { trace, verdicts } = run;
    const violations = verdicts
      .filter(({ outcome, witness }) => outcome === 'violated' && witness.length > 0)
      .map(({ witness }) => Math.max(...witness));
    const figure = findStoryView(run, before.axis);
    const isInFigure = violations.every((event) => {
      return !figure || (figure.from <= trace.at(event) && trace.at(event) <= figure.until);
    });
    const view = isInFigure ? figure : findViewOf(violations, trace, { ...before, view: figure });
    const at = getViewEnd(view, trace);
    return { ...clearSelection()(before), view, at, stepped: null, playing: false };
  };
}
