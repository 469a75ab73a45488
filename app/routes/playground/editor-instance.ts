/** The page's one code editor, connected to the workspace and the language service. */
import { splitSource } from '../../../sim-core/spec/protocol-source.ts';
import { protocolStore } from '../../session/protocol-store.ts';
import { IS_WATCHING } from '../../session/watching.ts';
import { CheckedEditor } from './editor/checked-editor.ts';
import { openSourceFile } from './files.ts';
import { editText, runText, workspace } from './workspace.ts';
import { onReset } from '../../ui/page/state.ts';

export const editor = new CheckedEditor({
  // The editor shows only the protocol's own file.
  onEdit: (typed) => editText(splitSource(typed).rest === '' ? typed + getCarried() : typed),
  onRun: () => void (isReadOnly() || runText()),
  onDropFile: (file) => void (IS_WATCHING || openSourceFile(file)),
  hasImports: () => getCarried() !== '',
  historyName: IS_WATCHING ? null : 'playground',
});

function getCarried(): string {
  return splitSource(workspace.getState().text).rest;
}

/** An edit would run a link's code, so the user must confirm the link first. */
function isReadOnly(): boolean {
  return IS_WATCHING || protocolStore.getState().status === 'unconfirmed';
}

editor.open(splitSource(workspace.getState().text).main);
onReset(() => editor.forgetView());
onReset(() => editor.cancelTypeCheck());
onReset(() => editor.typeProblems.setState([], true));
editor.setReadOnly(isReadOnly());
protocolStore.subscribe(() => editor.setReadOnly(isReadOnly()));
workspace.subscribe(({ text }, before) => {
  if (text === before.text) return;
  editor.scheduleTypeCheck();
  const { main } = splitSource(text);
  if (main !== editor.getText()) editor.open(main);
});
