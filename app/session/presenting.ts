/** Presentation mode: large text and no panels. The mode persists across lessons. */
import { createStore } from '../ui/page/state.ts';

export interface Presenting {
  readonly on: boolean;
}

export const presenting = createStore<Presenting>(() => ({ on: false }));

export function present(on: boolean): void {
  presenting.setState({ on });
}
