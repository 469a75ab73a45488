/**
 * The panels about the picture: how large each is, and which are folded away. As the room allows,
 * until the visitor says otherwise; what they said is kept for their next visit.
 */
import { flushSync } from 'react-dom';
import { mergeFields } from '../../page/merge.ts';
import { StoredValue } from '../../page/storage.ts';

export const PANELS = ['story', 'inspector', 'tables'] as const;
export type PanelName = (typeof PANELS)[number];

interface Panel {
  /** In pixels, across or down; null: as the style sheet has it. */
  readonly size: number | null;
  /** Null: as the width of the page suggests. */
  readonly open: boolean | null;
}

export type Panels = Readonly<Record<PanelName, Panel>>;

/** In pixels. No panel can be dragged out of sight, and the picture keeps its room. */
export const LIMITS: Readonly<
  Record<PanelName, { readonly least: number; readonly most: number }>
> = {
  story: { least: 200, most: 560 },
  inspector: { least: 220, most: 640 },
  tables: { least: 96, most: 620 },
};

const PLAIN: Panel = { size: null, open: null };

export const panels = new StoredValue<Panels>({
  key: 'lightcone.panels',
  empty: () => ({ story: PLAIN, inspector: PLAIN, tables: PLAIN }),
  parse: (text) => readPanels(text) ?? undefined,
  serialise: (value) => JSON.stringify(value),
  merge: mergeFields,
});

/** Pulled to less than half of its least size, a panel folds. */
export function resize(name: PanelName, size: number): void {
  const { least, most } = LIMITS[name];
  if (size < least / 2) change(name, { open: false });
  else change(name, { size: Math.round(Math.max(least, Math.min(most, size))), open: true });
}

export function resetSize(name: PanelName): void {
  change(name, { size: null, open: true });
}

/** At once: what is about to be focused is there. */
export function openPanel(name: PanelName, open = true): void {
  flushSync(() => change(name, { open }));
}

/**
 * Parses the stored panels, and preserves fields that a newer version added.
 * @internal
 */
export function readPanels(text: string): Panels | null {
  try {
    const read = JSON.parse(text) as Partial<Record<PanelName, unknown>> | null;
    const [story, inspector, tables] = PANELS.map((name) => readPanel(name, read?.[name]));
    return story && inspector && tables ? { ...read, story, inspector, tables } : null;
  } catch {
    return null;
  }
}

function readPanel(name: PanelName, read: unknown): Panel | null {
  if (typeof read !== 'object' || read === null) return null;
  const { size = null, open = null } = read as Partial<Record<keyof Panel, unknown>>;
  const { least, most } = LIMITS[name];
  const isSize = size === null || (typeof size === 'number' && least <= size && size <= most);
  const isOpen = open === null || typeof open === 'boolean';
  return isSize && isOpen ? { ...read, size, open } : null;
}

function change(name: PanelName, by: Partial<Panel>): void {
  panels.update((state) => ({ ...state, [name]: { ...state[name], ...by } }));
}
