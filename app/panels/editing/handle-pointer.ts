/** Clicks on the timeline or the topology. The edits themselves load with the menu. */
import { type OpenRecording, isEditable } from '../../model/run/open-run.ts';
import { editorStore, openMenu } from './editor-state.ts';
import type { EditTarget } from './offers/edit-context.ts';
import type { MenuPlace } from '../../timeline/actions.ts';

/** Opens the menu of a target's edits. */
export function handlePointer(run: OpenRecording, target: EditTarget, at: MenuPlace): void {
  if (!isEditable(run)) return;
  const ownsSelection = at.opener === 'point' || at.opener === 'node';
  editorStore.setState(openMenu(run, target, at, ownsSelection));
}
