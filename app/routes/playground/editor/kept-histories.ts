/**
 * The undo histories of the files that this tab has edited last. They survive a reload. A history
 * is a list of changes at offsets, so it is restored only onto the text that it ended with.
 */
import { historyField } from '@codemirror/commands';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { onReset } from '../../../ui/page/state.ts';
import { onLeave } from '../../../ui/page/storage.ts';
import { createTabValue } from '../../../ui/page/tab-storage.ts';

/** @param owner names the editor, so that two assignments never share a history */
export function createKeptState(owner: string, text: string, extension: Extension): EditorState {
  const doc = text.replaceAll(/\r\n?/g, '\n');
  const found = files.find((one) => one.owner === owner && one.serialise().doc === doc);
  let file = found;
  const recorder = EditorView.updateListener.of(({ docChanged, state }) => {
    if (!docChanged) return;
    const others = files.filter((one) => one !== file);
    file = { owner, serialise: () => state.toJSON(FIELDS) as StoredState };
    files = [file, ...others].slice(0, MAX_FILES);
  });
  const extensions = [recorder, extension];
  return (found && restore(found, extensions)) ?? EditorState.create({ doc, extensions });
}

const MAX_FILES = 5;
/** In characters of JSON, for each file. */
const MAX_LENGTH = 200_000;
const FIELDS = { history: historyField };

interface StoredState {
  readonly doc: string;
  /** Each list ends with its next step. */
  readonly history: { readonly done: readonly unknown[]; readonly undone: readonly unknown[] };
}

interface EditedFile {
  readonly owner: string;
  readonly serialise: () => StoredState;
}

const stored = createTabValue('lightcone.code-undo');
/** The latest comes first. */
let files = readFiles();
onReset(() => (files = []));

onLeave(() => {
  const entries = files.flatMap(({ owner, serialise }) => {
    const state = shorten(serialise());
    return state ? [[owner, state]] : [];
  });
  // If storage is full, an outdated history must not stay.
  stored.set(null);
  if (entries.length > 0) stored.set(JSON.stringify(entries));
});

function readFiles(): readonly EditedFile[] {
  try {
    const entries = JSON.parse(stored.get() ?? '[]') as [string, StoredState][];
    return entries.map(([owner, state]) => ({ owner, serialise: () => state }));
  } catch {
    return [];
  }
}

/** Returns null if this version of CodeMirror cannot read the history. */
function restore(file: EditedFile, extensions: Extension): EditorState | null {
  try {
    return EditorState.fromJSON(file.serialise(), { extensions }, FIELDS);
  } catch {
    return null;
  }
}

/** Leaves out the most distant steps until the state fits. Returns null if no step fits. */
function shorten(state: StoredState): StoredState | null {
  const { done, undone } = state.history;
  if (done.length + undone.length === 0) return null;
  if (JSON.stringify(state).length <= MAX_LENGTH) return state;
  const halve = (steps: readonly unknown[]) => steps.slice(Math.ceil(steps.length / 2));
  return shorten({ ...state, history: { done: halve(done), undone: halve(undone) } });
}
