/** Colour theme. It follows the system setting until the user chooses one. The choice is stored. */
import { useStore } from 'zustand';
import { StoredValue } from '../page/storage.ts';
import { createStore, onReset } from '../page/state.ts';

export type ColourTheme = 'light' | 'dark';

export interface ThemeState {
  readonly system: ColourTheme;
  /** The user's choice, or null to follow the system. */
  readonly chosen: ColourTheme | null;
  /** The theme set by the embedding page, or null. */
  readonly fixed: ColourTheme | null;
}

const storedTheme = new StoredValue<ColourTheme | null>({
  key: 'lightcone.theme',
  empty: () => null,
  parse: (text) => parseTheme(text) ?? undefined,
  serialise: (chosen) => chosen ?? '',
});

export const theme = createStore<ThemeState>(() => ({
  system: 'light',
  chosen: null,
  fixed: null,
}));

function effectiveTheme({ system, chosen, fixed }: ThemeState): ColourTheme {
  return fixed ?? chosen ?? system;
}

/** Applies the theme of an embed link. Other links cannot override the user's choice. */
export function fixTheme(requested: string | undefined) {
  const fixed = parseTheme(requested);
  return (): Partial<ThemeState> => ({ fixed });
}

export function useTheme(): ColourTheme {
  return useStore(theme, effectiveTheme);
}

/** Watches the system setting and the user's choice, and sets `data-theme` for the style sheets. */
export function startTheme(): void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const system = (): ColourTheme => (dark.matches ? 'dark' : 'light');
  theme.subscribe(applyTheme);
  theme.setState({ system: system(), chosen: storedTheme.getState() });
  storedTheme.subscribe((chosen) => theme.setState({ chosen }));
  const followSystem = (): void => theme.setState({ system: system() });
  dark.addEventListener('change', followSystem);
  onReset(followSystem);
}

export function switchTheme(): void {
  const other = effectiveTheme(theme.getState()) === 'dark' ? 'light' : 'dark';
  storedTheme.update(() => other);
}

function applyTheme(state: ThemeState): void {
  document.documentElement.dataset['theme'] = effectiveTheme(state);
  const paper = getComputedStyle(document.documentElement).getPropertyValue('--paper');
  for (const meta of document.querySelectorAll('meta[name="theme-color"]')) {
    meta.setAttribute('content', paper.trim());
  }
}

function parseTheme(text: string | null | undefined): ColourTheme | null {
  return text === 'dark' || text === 'light' ? text : null;
}
