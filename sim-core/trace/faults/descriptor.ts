/** The shape of a fault descriptor. `descriptors.ts` collects one for each fault. */
import { getFields } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import type { NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { EventKind, TraceEvent } from '../../kernel/events/event.ts';
import type { Fault, FaultOfType } from '../../network/faults.ts';
import type { Harm } from './harm.ts';
import type { Voice } from './phrases.ts';

export type FaultDescriptors = {
  readonly [Type in Fault['type']]: FaultDescriptor<FaultOfType<Type>>;
};

export interface FaultDescriptor<Own extends Fault = Fault> {
  /** The sentence of stories, captions and steps: "S1 crashes", with no capital or full stop. */
  describe(fault: Own, voice: Voice): string;
  /** Replaces the sentence in a list of faults: "a partition around S1". */
  name?(fault: Own): string;
  /** What the fault means, for the second line of a live caption. */
  explain?(fault: Own, voice: Voice): string;
  /** A story's short label, if the sentence is too long for one. */
  getLabel?(fault: Own): string | null;
  /** The label of a live caption's mark, by default "fault". Empty if the timeline has its own. */
  readonly mark?: string;
  /** True if the description starts with a word, which can take a capital, and not with a node. */
  readonly startsWithWord?: true;
  /** The words that follow "You" in a story, if the user injects the fault. */
  describeAction(fault: Own): FaultAction;
  /** "S1 is down", for a live story that starts while the fault lasts. */
  describeStanding?(fault: Own): string | null;
  /**
   * Classifies the fault for fault models. A repair does no harm.
   * @param isEndless true if no later fault ends this one
   */
  listHarms(fault: Own, isEndless: boolean): readonly Harm[];
  /** Only for a fault that injects a sequence of other faults: the time until the last one. */
  getDuration?(fault: Own): Micros;
  /** True if the fault stops a node or a link. A trial run omits it unless it has applied. */
  readonly interrupts?: true;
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
  /** A clause without the event's data, if the fault's own sentence needs that data. */
  summarise?(event: TraceEvent): string;
  /** The event's text in a transcript. */
  transcribe(event: TraceEvent): string;
  /** By default, a sequence diagram shows the summary. A witness also shows an omitted event. */
  readonly sequenceDiagram?: 'omitted' | 'with data';
}

/**
 * Adds an event's data to a fault. The kernel wrote that data from such a fault, or a recording's
 * reader validates the result. The given fields come first, and the data cannot replace them.
 */
export function assembleFault(given: { type: Fault['type']; node?: NodeId }, data: Json): Fault {
  return { ...given, ...getFields(data), ...given } as Fault;
}

interface FaultAction {
  /** "restart S1" */
  readonly action: string;
  /** Continues the sentence, but not the caption: " with an empty disk". */
  readonly details?: string;
  /** Replaces the action in the caption. */
  readonly label?: string;
  /** True if the action ends with a node, which ", the leader in term 2" may follow. */
  readonly namesRole?: true;
}

type FaultEventFields = Pick<TraceEvent, 'node' | 'peer' | 'data'>;
