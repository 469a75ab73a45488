/**
 * The text in the editor. An edit is saved as a draft at once, and runs after a pause in typing.
 * An opened file is a draft too. An example or a link's code becomes one when the user edits it.
 */
import { trackPending } from '../../ui/page/loads.ts';
import { takeDroppedSource } from '../../session/protocol/dropped-source.ts';
import { runSource, type RunStart } from '../../session/protocol/run-source.ts';
import { protocolStore } from '../../session/protocol-store.ts';
import { IS_WATCHING } from '../../session/watching.ts';
import { deleteDraft, drafts, saveDraft } from './drafts.ts';
import { STARTER } from './examples.ts';
import { keepOverReload, readKeptText } from './reload.ts';
import { createStore, onReset } from '../../ui/page/state.ts';

export interface Workspace {
  readonly text: string;
  /** The draft that the next edit replaces. */
  readonly draftId: string | null;
  /** False until the first edit of this text in this tab. */
  readonly isEdited: boolean;
}

export const workspace = createStore<Workspace>(() => ({
  text: '',
  draftId: null,
  isEdited: false,
}));

export function editText(text: string): void {
  const { draftId } = workspace.getState();
  // The storage listener must not take this tab's save for another tab's.
  workspace.setState({ draftId: null });
  workspace.setState({ text, draftId: saveDraft(text, draftId), isEdited: true });
  keptText = null;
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
  submitText('same run');
}

export function openText(text: string, start: RunStart = 'same run'): void {
  keptText = null;
  showText(text);
  submitText(start);
}

/** Opens a file's text as a draft, so that a course can use it. The other drafts stay. */
export function openFileText(text: string): void {
  if (!drafts.getState().some(({ source }) => source === text)) saveDraft(text, null);
  openText(text, 'without steps');
}

/** Opens a dropped file, the text from before a reload, the latest draft or else the starter. */
export function openLatest(): void {
  const dropped = takeDroppedSource();
  if (dropped !== null) return openFileText(dropped);
  openText(keptText ?? drafts.getState()[0]?.source ?? STARTER);
}

/** The text of a deleted draft stays in the editor. */
export function discardDraft(id: string): void {
  if (workspace.getState().draftId === id) workspace.setState({ draftId: null });
  deleteDraft(id);
}

/** In milliseconds. */
const TYPING_PAUSE = 300;

let cancelRun: () => void = () => undefined;
/** The last source that the editor and the session agreed on. */
let submitted: string | null = null;
let keptText = IS_WATCHING ? null : readKeptText();
onReset(() => (keptText = null));

function submitText(start: RunStart): void {
  cancelRun();
  submitted = workspace.getState().text;
  void runSource(submitted, start);
}

function showText(text: string): void {
  cancelRun();
  const draftId = drafts.getState().find(({ source }) => source === text)?.id ?? null;
  workspace.setState({ text, draftId, isEdited: false });
}

/** Shows the code of a link, or of a save in a watched file. */
function followSession(): void {
  const { source, status } = protocolStore.getState();
  if (source === null) cancelRun();
  else if (source !== submitted || status === 'unconfirmed') showText(source);
  // The kept text belongs to the first address only.
  if (submitted !== null && source !== submitted) keptText = null;
  submitted = source;
  if (status !== 'running' || keptText === null) return;
  const text = keptText;
  keptText = null;
  // The session is still reporting this status.
  if (text !== source) queueMicrotask(() => openText(text));
}

followSession();
protocolStore.subscribe(followSession);

keepOverReload(() => {
  const { status } = protocolStore.getState();
  if (IS_WATCHING || status === 'none' || status === 'unconfirmed') return null;
  return workspace.getState().text;
});

// If another tab replaces the draft that this tab wrote, this tab's text becomes a draft again. A
// shorter list means that the user deleted the draft.
drafts.subscribe((now, before) => {
  const { text, draftId, isEdited } = workspace.getState();
  if (!isEdited || draftId === null || now.some(({ id }) => id === draftId)) return;
  workspace.setState({ draftId: null });
  if (now.length >= before.length) workspace.setState({ draftId: saveDraft(text, null) });
});
