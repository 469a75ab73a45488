/** The shape of a fault descriptor. `descriptors.ts` has one for each fault. */
import type { NodeId } from '../../base/names.ts';
import type { EventKind, TraceEvent } from '../../kernel/event.ts';
import type { Fault } from '../../network/faults.ts';

export interface FaultDescriptor<Own extends Fault = Fault> {
  /** "S1 crashes", without an initial capital or a full stop. */
  describe(fault: Own): string;
  /** Lists the nodes that the fault names. They must exist in the run. */
  listNodes(fault: Own): readonly NodeId[];
  /** Only a lasting fault has this test. True if the later fault repairs or replaces it. */
  isEndedBy?(fault: Own, later: Fault): boolean;
  /** True if the fault may release held messages, so that the model checker must load them all. */
  readonly releasesMessages?: true;
  /** The event that records the fault. Faults with the same kind of event share one object. */
  readonly event: FaultEventDescriptor;
}

export interface FaultEventDescriptor {
  readonly kind: EventKind;
  /** The fields that a recording must give. Required data must pass the fault's schema. */
  readonly required: readonly (keyof FaultEventFields)[];
  /** Returns the fault that would produce this event. */
  toFault(event: FaultEventFields): Fault;
  /** A clause without the event's data, for comparisons and sequence diagrams. */
  summarise(event: TraceEvent): string;
  /** The event's text in a transcript. */
  transcribe(event: TraceEvent): string;
  /** By default, a sequence diagram shows the summary. A witness also shows an omitted event. */
  readonly sequenceDiagram?: 'omitted' | 'with data';
}

type FaultEventFields = Pick<TraceEvent, 'node' | 'peer' | 'data'>;
