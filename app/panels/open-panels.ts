/**
 * Sizes and collapsed state of the panels around the diagram. By default only the story or the
 * editor is open, any panel that the link refers to, and the inspector for a recording that opens
 * at a failure. The user's changes are stored. The tables stay open only within one lesson.
 *
 * A comparison needs the room, so it closes some panels. A panel that the user opens then stays
 * open until the next link, and the stored choice is kept. A protocol's counterexample opens
 * without the editor, unless the user has had the editor open in this tab.
 */
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { findSteps } from '../../sim-core/spec/steps.ts';
import type { LinkView } from '../../sim-core/spec/link.ts';
import { mergeFields } from '../ui/page/merge.ts';
import { StoredValue } from '../ui/page/storage.ts';
import { createStore } from '../ui/page/state.ts';
import { createTabFlag } from '../ui/page/tab-storage.ts';
import { hasSpec, type OpenRecording } from '../model/run/open-run.ts';
import { current, type SessionState } from '../session/current.ts';
import { openTab, player, stopInspecting, type Tab } from '../session/player.ts';

export const PANELS = ['story', 'inspector', 'tables', 'editor'] as const;
export type PanelName = (typeof PANELS)[number];

interface Panel {
  /** Width or height in pixels, or null for the CSS default. */
  readonly size: number | null;
  /** Null for the default. An open inspector is docked beside the diagram. */
  readonly open: boolean | null;
  /** For the tables: the lesson that `open` applies to, or '' for recordings. */
  readonly subject?: string;
}

export type Panels = Readonly<Record<PanelName, Panel>>;

/** Size limits in pixels. They keep each panel visible and leave space for the diagram. */
export const LIMITS: Readonly<Record<PanelName, { readonly min: number; readonly max: number }>> = {
  story: { min: 200, max: 560 },
  inspector: { min: 220, max: 640 },
  tables: { min: 96, max: 620 },
  editor: { min: 320, max: 1200 },
};

const DEFAULT_PANEL: Panel = { size: null, open: null };

export const panels = new StoredValue<Panels>({
  key: 'lightcone.panels',
  empty: () => ({
    story: DEFAULT_PANEL,
    inspector: DEFAULT_PANEL,
    tables: DEFAULT_PANEL,
    editor: DEFAULT_PANEL,
  }),
  parse: (text) => readPanels(text) ?? undefined,
  serialise: (value) => JSON.stringify(value),
  merge: mergeFields,
});

interface PassingChoices {
  /** The view of the link during which the choices were made. */
  readonly linkView: LinkView | null;
  readonly open: Partial<Record<PanelName, boolean>>;
}

const passingChoices = createStore<PassingChoices>(() => ({ linkView: null, open: {} }));

const usesEditor = createTabFlag('lightcone.uses-editor');

export function useIsPanelOpen(name: PanelName): boolean {
  const stored = useStore(panels, (state) => state[name]);
  const passing = useStore(passingChoices);
  return useStore(current, (session) => isPanelOpen(name, session, stored, passing));
}

/** @internal */
export function isPanelOpen(
  name: PanelName,
  session: SessionState,
  stored = panels.getState()[name],
  passing = passingChoices.getState(),
): boolean {
  const { linkView, run } = session;
  if (name === 'editor' && isCounterexample(run) && !usesEditor.isSet()) return false;
  if (isCrowdedOut(name, session)) {
    const chosen = passing.linkView === linkView ? passing.open[name] : undefined;
    const isLinked = name === 'tables' && linkView.against !== undefined;
    return chosen ?? (isLinked && isOpenByDefault(name, linkView, run));
  }
  const applies = name !== 'tables' || stored.subject === getSubject(run);
  return (applies ? stored.open : null) ?? isOpenByDefault(name, linkView, run);
}

function isCrowdedOut(name: PanelName, { comparedSpec }: SessionState): boolean {
  return (name === 'story' || name === 'tables') && comparedSpec !== null;
}

function isCounterexample(run: OpenRecording | null): boolean {
  if (!run || !hasSpec(run)) return false;
  return run.spec.code !== undefined && findSteps(run.spec) !== null;
}

function getSubject(run: OpenRecording | null): string {
  return run && hasSpec(run) ? run.lesson.id : '';
}

function isOpenByDefault(name: PanelName, view: LinkView, run: OpenRecording | null): boolean {
  const culprit = run?.verdicts[0]?.culprit;
  // The figure of a protocol's counterexample shows the values that its claim read.
  const { isStepwise, claimReads } = run?.trace.data ?? {};
  const claim = isStepwise && claimReads ? undefined : view.claim;
  if (name === 'inspector') return (view.selected ?? claim ?? culprit) !== undefined;
  if (name === 'tables') return (view.tab ?? view.find) !== undefined;
  return true;
}

/** Resizes a panel. Dragging it below half of its minimum size collapses it. */
export function resize(name: PanelName, size: number): void {
  const { min, max } = LIMITS[name];
  if (size < min / 2) setOpen(name, false);
  else change(name, { size: Math.round(Math.max(min, Math.min(max, size))), open: true });
}

export function resetSize(name: PanelName): void {
  change(name, { size: null, open: true });
}

/** Renders synchronously, so that the caller can focus an element in the panel. */
export function openPanel(name: PanelName, open = true): void {
  flushSync(() => setOpen(name, open));
}

/** Keeps the editor beside this tab's counterexamples. */
export function keepEditorOpen(): void {
  usesEditor.set(true);
}

export function showTable(tab: Tab): void {
  player.setState(openTab(tab));
  openPanel('tables');
}

/**
 * Parses the stored panels, and preserves fields that a newer version added.
 * @internal
 */
export function readPanels(text: string): Panels | null {
  try {
    const read = JSON.parse(text) as Partial<Record<PanelName, unknown>> | null;
    const [story, inspector, tables] = PANELS.map((name) => readPanel(name, read?.[name]));
    // Earlier versions have no editor.
    const editor = readPanel('editor', read?.editor) ?? DEFAULT_PANEL;
    return story && inspector && tables ? { ...read, story, inspector, tables, editor } : null;
  } catch {
    return null;
  }
}

function readPanel(name: PanelName, read: unknown): Panel | null {
  if (typeof read !== 'object' || read === null) return null;
  const { size = null, open = null } = read as Partial<Record<keyof Panel, unknown>>;
  const { min, max } = LIMITS[name];
  const isValidSize = size === null || (typeof size === 'number' && min <= size && size <= max);
  const isValidOpen = open === null || typeof open === 'boolean';
  return isValidSize && isValidOpen ? { ...read, size, open } : null;
}

/** An inspector that a selection opened would hide the result, so it closes. */
function setOpen(name: PanelName, open: boolean): void {
  if (name !== 'tables') player.setState(stopInspecting);
  change(name, { open });
}

function change(name: PanelName, { open, ...size }: Partial<Panel> & { open: boolean }): void {
  const session = current.getState();
  const { linkView, run } = session;
  if (name === 'editor' && open) keepEditorOpen();
  const isPassing = isCrowdedOut(name, session);
  if (isPassing) {
    passingChoices.setState((before) => {
      return { linkView, open: { ...(before.linkView === linkView && before.open), [name]: open } };
    });
  }
  const choice = isPassing ? {} : { open, ...(name === 'tables' && { subject: getSubject(run) }) };
  panels.update((state) => ({ ...state, [name]: { ...state[name], ...size, ...choice } }));
}
