/** Each storage node's state before and after the event at the playhead. */
import type { NodeMoment } from '../../../../sim-core/trace/moment.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { findStorageLanes } from '../../../session/tabs.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { read, getPartFields, type AnyShape } from '../../../model/shapes/shape.ts';

export interface StoreStep {
  /** The last immediate consequence of the event at the playhead, or -1 before the first event. */
  readonly last: number;
  readonly stores: readonly StoreNode[];
}

export interface StoreNode {
  readonly lane: number;
  /** Name of the part that holds the state. */
  readonly part: string;
  readonly now: NodeMoment;
  /** Null if the node was not running before the event or is not running after it. */
  readonly before: NodeMoment | null;
}

type RunData = Pick<OpenRecording, 'trace' | 'momentAt'>;

/**
 * Returns the storage nodes before and after an event. The event includes its immediate
 * consequences on its node, as in the inspector.
 */
export function computeStoreStep(
  { trace, momentAt }: RunData,
  event: number,
  part: string,
): StoreStep {
  const { first, last } = findInputRange(trace, event);
  const now = momentAt(last).nodes;
  const before = first > 0 ? momentAt(first - 1).nodes : [];
  const stores = findStorageLanes(trace, part).flatMap((lane): StoreNode[] => {
    const node = now[lane];
    if (!node) return [];
    const old = before[lane];
    const isKnown = old !== undefined && old.state !== null && !old.down && !node.down;
    return [{ lane, part, now: node, before: isKnown ? old : null }];
  });
  return { last, stores };
}

/** Reads a part's context, or its durable state if the process is down. */
export function readPart<S extends AnyShape>(shape: S, { state }: NodeMoment, part: string) {
  return read(shape, getPartFields(state?.parts.find(({ name }) => name === part)));
}
