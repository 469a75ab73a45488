/** The key that a live store's rows show, and the colours of its values. */
import { getItem } from '../../../../sim-core/base/checked.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';

/** Returns the key of the latest call, or null before the first. */
export function findActiveKey({ spans }: Pick<OpenRecording, 'spans'>): string | null {
  return spans.operations.findLast(({ key }) => key !== '')?.key ?? null;
}

/** Term colours, in an order in which neighbours differ most. */
const COLORS = [4, 1, 0, 2, 3, 5];

/** A value has the colour of the version that wrote it, which is the same in every window. */
export function getVersionColor(version: number): number {
  return getItem(COLORS, version % COLORS.length);
}

/** A store's first version is blue, like the call that wrote it. */
export function getEntryColor(version: number): number {
  return getVersionColor(version + 1);
}
