/** Standing faults: the lasting faults that no later fault has ended. */
import type { Fault } from '../../network/faults.ts';
import { getDescriptor } from './descriptors.ts';

/** @param items in the order in which they occur */
export function listStanding<Item extends { readonly fault: Fault }>(
  items: readonly Item[],
): Item[] {
  return items.reduce<Item[]>((standing, item) => {
    const left = standing.filter(
      ({ fault }) => !getDescriptor(fault).isEndedBy?.(fault, item.fault),
    );
    return getDescriptor(item.fault).isEndedBy ? [...left, item] : left;
  }, []);
}
