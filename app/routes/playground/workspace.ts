/**
 * The text in the editor. An edit is saved as a draft at once, and runs after a pause in typing.
 * An opened file is a draft too. An example or a link's code becomes one when the user edits it.
 */
import { toProblem } from '../../../sim-core/base/result.ts';
import { trackPending } from '../../ui/page/loads.ts';
import { isUrlInSync } from '../../session/address.ts';
import { hasTabCrashed } from '../../session/protocol/consent.ts';
import { takeDroppedSource } from '../../session/protocol/dropped-source.ts';
import { runSource, showFailure, type RunStart } from '../../session/protocol/run-source.ts';
import { protocolStore } from '../../session/protocol-store.ts';
import { follow } from '../../session/visit.ts';
import { IS_WATCHING } from '../../session/watching.ts';
import { drafts, listKept, openDraft, saveDraft, saveEdit } from './drafts.ts';
import { isEditorEntry, leaveEntry, readEntryText, storeEntryText } from './entry-draft.ts';
import { adoptReleasedEntry } from './released-entry.ts';
import { STARTER } from './examples.ts';
import { TAB_ID } from './tab-id.ts';
import { createStore, onReset } from '../../ui/page/state.ts';

export const workspace = createStore<{ readonly text: string }>(() => ({ text: '' }));

export function editText(text: string): void {
  saveEdit(workspace.getState().text, text, TAB_ID);
  storeEntryText(text);
  workspace.setState({ text });
  entryText = null;
  cancelRun();
  const timer = setTimeout(runText, TYPING_PAUSE);
  const release = trackPending();
  cancelRun = () => {
    clearTimeout(timer);
    release();
  };
}

/** Runs the editor's text. Only the button that confirms a link may call this for a link's code. */
export function runText(): void {
  submitText(isAnotherProtocol ? 'new run' : 'same run');
}

/** Opens another protocol in a new history entry, so that Back returns to the present one. */
export function visitText(text: string, start: RunStart = 'new run'): void {
  leaveEntry(workspace.getState().text);
  openText(text, start);
}

/** Opens the protocol that the address asks for. */
export function openText(text: string, start: RunStart = 'new run'): void {
  showText(text);
  storeEntryText(text);
  isAnotherProtocol = true;
  submitText(start);
}

/** Opens a dropped file, the history entry's draft, the latest draft or else the starter. */
export function openLatest(): void {
  const dropped = takeDroppedSource();
  if (dropped !== null) saveDraft(dropped);
  openText(dropped ?? readEntryText() ?? listKept(drafts.getState())[0]?.source ?? STARTER);
}

/** In milliseconds. */
const TYPING_PAUSE = 300;

const CRASHED =
  'The tab crashed while a protocol was running. Edit the code, or press Ctrl+Enter to run it.';

if (!IS_WATCHING) adoptReleasedEntry();

let cancelRun: () => void = () => undefined;
/** The last source that the editor and the session agreed on. */
let submitted: string | null = null;
/** The text of the history entry's draft, while the code in the entry's address loads. */
let entryText = IS_WATCHING ? null : readEntryText();
/** True until an opened protocol has run. An edit before then must not take over the old run. */
let isAnotherProtocol = false;
onReset(() => {
  entryText = null;
  isAnotherProtocol = false;
});

function submitText(start: RunStart): void {
  cancelRun();
  entryText = null;
  submitted = workspace.getState().text;
  void runSource(submitted, start);
}

function showText(text: string): void {
  cancelRun();
  openDraft(text, TAB_ID);
  workspace.setState({ text });
}

/** Shows the code of a link, or of a save in a watched file. The entry's draft takes precedence. */
function followSession(): void {
  const { source, status } = protocolStore.getState();
  if (source === null) cancelRun();
  else if (source !== submitted || status === 'unconfirmed') showText(entryText ?? source);
  submitted = source;
  if (status === 'unconfirmed') queueMicrotask(resumeDraft);
  if (status === 'running') isAnotherProtocol = false;
  if (entryText === null || (status !== 'running' && status !== 'failed')) return;
  // The session is still reporting this status.
  if (entryText !== source) queueMicrotask(runText);
  entryText = null;
}

/** A draft needs no consent, even if the code in the address has none. Only the draft runs. */
function resumeDraft(): void {
  const { text } = workspace.getState();
  const isDraft = drafts.getState().some(({ source }) => source === text);
  if (IS_WATCHING || !isDraft || protocolStore.getState().status !== 'unconfirmed') return;
  if (!hasTabCrashed()) return runText();
  entryText = null;
  submitted = text;
  showFailure(text, toProblem(CRASHED));
}

/** Handles Back, Forward and links, before the session follows the new address. */
function followEntry(): void {
  cancelRun();
  submitted = null;
  isAnotherProtocol = false;
  entryText = readEntryText();
  // Two entries can differ only in their drafts, and the browser then fires no `hashchange`.
  if (isUrlInSync() && isEditorEntry()) void follow(location.hash);
}

followSession();
protocolStore.subscribe(followSession);
if (!IS_WATCHING) addEventListener('popstate', followEntry);
