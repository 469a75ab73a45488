/** Edit commands for keyboard shortcuts and the command palette. */
import { withRun } from '../../session/navigate.ts';
import { editInspected, openInspectedMenu } from './apply-edit.ts';
import { editorStore, showCommands } from './editor-state.ts';
import { current, dismissProblem } from '../../session/current.ts';
import { player, clearSelection } from '../../session/player.ts';

/** Drops the inspected event's message. On a connection, this resets the connection. */
export function dropMessage(): void {
  withRun((run) => editInspected(run, ['drop']));
}

/** Crashes the inspected event's node at the playhead, or restarts it if it is down. */
export function crashNode(): void {
  withRun((run) => editInspected(run, ['crash', 'restart']));
}

/**
 * Partitions the inspected message's sender from its receiver. Opens the edit menu if no message is
 * inspected.
 */
export function partition(): void {
  withRun((run) => editInspected(run, ['partition'], openInspectedMenu));
}

export function listCommands(): void {
  withRun(() => editorStore.setState(showCommands(true)));
}

/** Dismisses a problem, and clears the selection. */
export function clear(): void {
  current.setState(dismissProblem);
  player.setState(clearSelection());
}
