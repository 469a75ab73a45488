/** Edit dispatch. Applies edits, and opens the edit menu. */
import { current } from '../../session/current.ts';
import { type OpenRecording, isEditable } from '../../model/run/open-run.ts';
import { intervene } from '../../session/change-run.ts';
import { inspectedEvent, player, stopInspecting } from '../../session/player.ts';
import type { Edit } from './offers/edit.ts';
import { editorStore, openMenu } from './editor-state.ts';
import { withIntervention } from './offers/interventions.ts';
import { messageAt } from './offers/message.ts';
import type * as Offers from './offers/offers.ts';
import { reportPageError } from '../../ui/failures/page-error.ts';
import { load } from '../../ui/page/loads.ts';
import type { EditTarget } from './offers/edit-context.ts';
import type { MenuPlace } from '../../timeline/actions.ts';
import type { ClientPoint } from '../../timeline/props.ts';

/** The offers are loaded when an edit's key is first pressed. */
const loadOffers = load(() => import('./offers/offers.ts'));
let offers: typeof Offers | null = null;

function withOffers(act: (loaded: typeof Offers) => void): void {
  if (offers) return act(offers);
  loadOffers()
    .then((loaded) => act((offers = loaded)))
    .catch(reportPageError);
}

export function applyEdit({ interventions }: Edit): void {
  void intervene((before) => interventions.reduce(withIntervention, before));
}

/** Applies an edit from outside the inspector, and closes an inspector that covers the story. */
export function applyAndShowEdit(edit: Edit): void {
  player.setState(stopInspecting);
  applyEdit(edit);
}

/**
 * Applies the first of these edits that the inspected target allows.
 * @param otherwise called if there is none
 */
export function editInspected(
  run: OpenRecording,
  edits: readonly string[],
  otherwise?: () => void,
): void {
  if (!isEditable(run)) return;
  const target = inspectedTarget(run);
  withOffers(({ findEdit }) => {
    const edit = edits.map((id) => findEdit(run, target, id)).find((found) => found !== null);
    if (edit) applyAndShowEdit(edit);
    else otherwise?.();
  });
}

/** Returns the inspected event as a target, or its node if the playhead has left the event. */
export function inspectedTarget(run: OpenRecording): EditTarget {
  const { trace } = run;
  const state = player.getState();
  const event = inspectedEvent(state, trace);
  const at = Math.floor(state.at);
  if (event < 0) return { on: 'network', at };
  const isAtEvent = trace.at(event) === at || messageAt(trace, event) !== null;
  if (isAtEvent) return { on: 'event', event, now: at };
  const lane = trace.lane(event);
  return lane < 0 ? { on: 'network', at } : { on: 'lane', lane, at };
}

/** Returns the whole network at the playhead as a target. */
export function networkTarget(): EditTarget {
  return { on: 'network', at: Math.floor(player.getState().at) };
}

/** Opens the edit menu for the inspected target, at `at` or beside the focused element. */
export function openInspectedMenu(at?: MenuPlace): void {
  const { run, place } = current.getState();
  if (!run || !isEditable(run) || place !== 'lab') return;
  editorStore.setState(openMenu(run, inspectedTarget(run), at ?? pointNearFocus()));
}

/** Opens the most useful actions on the inspected target, as a click on it would. */
export function openInspectedActions(): void {
  openInspectedMenu({ ...pointNearFocus(), opener: 'point' });
}

/** Returns a point in the focused element: at a table's active row, or a diagram's selection. */
function pointNearFocus(): ClientPoint {
  const focused = document.activeElement;
  const row = document.getElementById(focused?.getAttribute('aria-activedescendant') ?? '');
  const box = (
    row ??
    focused?.querySelector('[data-selection]') ??
    focused ??
    document.body
  ).getBoundingClientRect();
  return { x: box.left + Math.min(box.width / 3, 240), y: box.top + Math.min(box.height / 2, 200) };
}
