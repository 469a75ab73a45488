/**
 * Membership change detection, based on each server's `configuration`. This file is small because
 * the page loads it for every run.
 */
import { FIELD_SEPARATOR } from '../../../../sim-core/trace/columns.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { RaftServer } from '../../../../scenarios/raft/protocol/shown-data.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getPartFields, read, type Shape } from '../../shapes/shape.ts';
import { findLogPart } from './log-parts.ts';

/**
 * True if the run has more than one configuration. Learners and servers that have no configuration
 * yet also count as a membership change.
 */
export function hasChangingMembers(trace: Trace): boolean {
  return memoize(cache, trace, () => {
    const { slot, value } = trace.data.states;
    const slots = trace.nodes.some((_, lane) => hasVoters(trace, lane))
      ? findConfigurationSlots(trace)
      : [];
    // Values are interned, so different ids mean different members. 0 means that the server is
    // down.
    const values = slots.length === 0 ? [] : value.filter((_, row) => slots.includes(slot[row]!));
    return new Set(values.filter(Boolean)).size > 1;
  });
}

const cache = new WeakMap<Trace, boolean>();

/**
 * True if the lane has a `configuration` with voters beside its log. Other protocols use that field
 * name for something else.
 */
function hasVoters(trace: Trace, lane: number): boolean {
  const part = findLogPart(trace.stateAt(lane, trace.length - 1));
  const shape = { configuration: { voters: 'json' } } satisfies Shape<RaftServer>;
  return Array.isArray(read(shape, getPartFields(part)).configuration.voters);
}

/** Returns the state slots that store each server's configuration. */
export function findConfigurationSlots({ data: { states } }: Trace): readonly number[] {
  const field = `${FIELD_SEPARATOR}context${FIELD_SEPARATOR}configuration`;
  return states.fields.flatMap((name, slot) => (name.endsWith(field) ? slot : []));
}
