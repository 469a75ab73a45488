/**
 * The keys and values of transactions and logs, as Elle draws them. A few keys are in use at a
 * time, and each is twice as likely as the one before it. The values of a key count from 1, and a
 * key that has had all its writes is replaced by a new one.
 */
import type { Draw } from './draw.ts';
import type { WorkloadSettings } from './workload.ts';

const DEFAULT_KEY_COUNT = 10;

export interface KeyPool {
  drawKey(): number;
  drawWrite(): { readonly key: number; readonly value: number };
}

export function createKeyPool(draw: Draw, settings: WorkloadSettings): KeyPool {
  const size = settings.keyCount ?? DEFAULT_KEY_COUNT;
  const slots = new Map<number, { key: number; writes: number }>();
  let nextKey = size;
  const drawSlot = () => {
    let rank = 0;
    while (draw(2) === 0) rank++;
    const index = size - 1 - (rank % size);
    const slot = slots.get(index) ?? { key: index, writes: 0 };
    slots.set(index, slot);
    return slot;
  };
  return {
    drawKey: () => drawSlot().key,
    drawWrite() {
      const slot = drawSlot();
      if (slot.writes >= settings.maxWritesPerKey) {
        slot.key = nextKey++;
        slot.writes = 0;
      }
      return { key: slot.key, value: ++slot.writes };
    },
  };
}
