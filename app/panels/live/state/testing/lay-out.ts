/** The state column of a live run, for tests. */
import { unwrap } from '../../../../../scenarios/shared/live/testing/play.ts';
import type { LivePlayer } from '../../../../../sim-core/run/live/player.ts';
import type { LiveView } from '../../../../../sim-core/run/live/view.ts';
import { placeStateRows } from '../../../../model/run/row-places.ts';
import { openView } from '../../../../session/live/open-view.ts';
import { layOutState, type StateLayout } from '../layout.ts';
import { layOutLesson } from '../lessons/layout.ts';

export const BESIDE = { width: 272, height: 583, hasNames: false };
export const PRESENT = { width: 415, height: 415, hasNames: true };
export const PHONE = { width: 390, height: 190, hasNames: true };

/** @param span the length of the window, which by default has as little of the past as possible */
export function layOut(player: LivePlayer, cell = BESIDE, span = 0): StateLayout {
  const run = openView(unwrap(player.look(player.view.ends, span)), player, null);
  return layOutState(run, placeStateRows(run, cell.height), cell);
}

export function layOutView(lesson: LivePlayer, view: LiveView, cell = BESIDE): StateLayout {
  const run = openView(view, lesson, null);
  return layOutLesson(run, placeStateRows(run, cell.height), cell);
}

/** Returns the text of each node's row, in a column that has room for everything. */
export function readRows(lesson: LivePlayer, view = lesson.view): Record<string, string> {
  const { rows } = layOutView(lesson, view, { width: 2000, height: 2000, hasNames: true });
  const texts = rows.map(({ name, heading, cells, note }) => [
    name,
    [heading, ...cells.map(({ text }) => text), note].filter(Boolean).join(' | '),
  ]);
  return Object.fromEntries(texts);
}
