/** A worker that starts early, while the user is still choosing or dragging files. */
import { onReset } from './state.ts';

export interface SpareWorker {
  readonly prepare: () => void;
  /** Returns the prepared worker, or starts one. The caller replaces its handlers. */
  readonly take: () => Worker;
}

export function createSpareWorker(start: () => Worker): SpareWorker {
  let spare: Worker | null = null;
  const drop = (): void => {
    spare?.terminate();
    spare = null;
  };
  onReset(drop);
  return {
    prepare: () => {
      spare ??= start();
      // A worker without a request reports only that it did not load.
      spare.onmessage = spare.onerror = drop;
    },
    take: () => {
      const worker = spare ?? start();
      spare = null;
      return worker;
    },
  };
}
