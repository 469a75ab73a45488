/** The full tables of a live run's state. They load when the user first opens them. */
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';

export const StateDetails = lazyComponent<object>(
  async () => (await import('./StateTables.tsx')).StateTables,
);
