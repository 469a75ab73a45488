/** Expanded state of the inspector's sections. It lasts until the page is reloaded. */
import { createStore } from '../page/state.ts';

export type FoldName =
  | 'about'
  | 'operation'
  | 'chart'
  | 'transitions'
  | 'source'
  | 'context'
  | 'why'
  | 'file'
  | 'log';

/** Sections that the user has toggled. The others use their default. */
export type Folds = { readonly [name in FoldName]?: boolean };

export const folds = createStore<Folds>(() => ({}));

export function openFold(name: FoldName, open: boolean): void {
  folds.setState({ [name]: open });
}
