/** Each storage node's state before and after the event at the playhead. */
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import { handlingOf } from '../../survey/changes.ts';
import { fieldsOf, type DataFields } from '../../words/words.ts';
import { keepersOf } from '../../session/tabs.ts';
import type { OpenRecording } from '../../run/open-run.ts';

export interface Turn {
  /** The last event in the handling of the event at the playhead, or -1 before the first. */
  readonly last: number;
  readonly keepers: readonly Keeper[];
}

export interface Keeper {
  readonly lane: number;
  /** Name of the part that holds the state. */
  readonly part: string;
  readonly now: NodeMoment;
  /** Null if the node was not running before the event or is not running after it. */
  readonly before: NodeMoment | null;
}

type Recorded = Pick<OpenRecording, 'trace' | 'momentAt'>;

/** An event includes its immediate consequences on its node, as in the inspector. */
export function turnAt({ trace, momentAt }: Recorded, event: number, part: string): Turn {
  const { first, last } = event < 0 ? { first: event, last: event } : handlingOf(trace, event);
  const now = momentAt(last).nodes;
  const before = first > 0 ? momentAt(first - 1).nodes : [];
  const keepers = keepersOf(trace, part).flatMap((lane): Keeper[] => {
    const node = now[lane];
    if (!node) return [];
    const old = before[lane];
    const isKnown = old !== undefined && old.state !== null && !old.down && !node.down;
    return [{ lane, part, now: node, before: isKnown ? old : null }];
  });
  return { last, keepers };
}

/** Returns a part's context, or its durable state if the process is down. */
export function fieldsIn({ state, down }: NodeMoment, name: string): DataFields {
  const part = state?.parts.find((one) => one.name === name);
  if (!part) return {};
  return down ? fieldsOf(part.durable) : part.context;
}
