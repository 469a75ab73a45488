/**
 * Narrators: the wording of one system's captions. A narrator lives as long as its run, sees each
 * event once and in order, and may remember what it needs. It is never asked about the past,
 * because a rewind shows what it said then.
 */
import type { Fields } from '../../../base/text/fields.ts';
import type { NodeId } from '../../../base/names.ts';
import type { Micros } from '../../../base/time.ts';
import type { Verdict } from '../../../checkers/claims/claim.ts';
import type { PartReading } from '../../../kernel/events/recorder.ts';
import type { LiveOptions } from '../../../lesson/live.ts';
import type { Command } from '../../../spec/spec.ts';
import type { EventKind, TraceEvent } from '../../../trace/event.ts';
import type { Caption, CaptionText } from './caption.ts';

export interface NarratedOptions extends LiveOptions {
  readonly narrate?: () => Narrator;
}

export interface Narrator {
  /**
   * The frequent events that the narrator needs, such as `deliver`. It always gets faults, actions,
   * commands, operations, facts, notes, and the messages that carry the id of an open call.
   */
  readonly eventKinds?: readonly EventKind[];
  /** The messages whose every event it needs. This costs less than all events of a kind. */
  readonly messageTypes?: readonly string[];
  /** The claims whose later violations also go to `tellFinding`. It detects the others' itself. */
  readonly repeatedClaims?: readonly string[];
  introduce?(scene: Scene): CaptionText;
  /** Returns the event's captions: the generic one, others, or none. */
  tell?(event: TraceEvent, scene: Scene, generic: Draft | null): Draft | readonly Draft[] | null;
  /** Words a new violation or observation. It is skipped if `tell` has just named the claim. */
  tellFinding?(verdict: Verdict, scene: Scene, generic: Draft): Draft | null;
  /** "A’s write of 2" */
  nameCall?(call: Call): string;
  /** True for a node that has not joined, which the timeline does not draw. */
  isSpare?(node: NodeId, scene: Scene): boolean;
  /** Returns the present obstacle of an open call as a sentence, or null if it has none. */
  explainWait?(call: Call, scene: Scene, generic: string | null): string | null;
  /** Returns a few words if work other than a call is stuck: "The resize is stuck". */
  findStall?(scene: Scene): string | null;
  /** Has the last word on the current caption, which already mentions a call that waits. */
  reword?(current: Draft, scene: Scene): Wording;
}

export type Wording = Pick<Caption, 'text' | 'reason' | 'isWait'>;

/**
 * A caption before it has a place in the history. Of the drafts since the latest action, the
 * current one is the latest violation, or else finding, or else result, or else the latest of all.
 */
export interface Draft extends Omit<Caption, 'id' | 'at'> {
  /** Until the next action, later drafts of a topic share the first one's entry in the history. */
  readonly topic?: string;
  /** True if the draft rewords its topic's entry, and moves it to the present. */
  readonly isTally?: boolean;
  /** The time of an earlier action whose entry this caption makes needless. */
  readonly replaces?: Micros;
  /** The call that the caption is about. The caption then does not add that this call waits. */
  readonly call?: Call;
  /** True if the caption starts different commands of several nodes, so no one rule fits. */
  readonly isMixed?: boolean;
  /** True if the reason matters more than why another call waits, as a finding's always does. */
  readonly keepsReason?: boolean;
  /** True if the caption never mentions a call that waits. */
  readonly isWhole?: boolean;
  /** True if a lesson's narrator must not shorten the caption. The screen then shrinks it. */
  readonly isUncut?: boolean;
  /** Rewords the caption for a later scene. Null means that it is out of date then. */
  readonly update?: (scene: Scene) => Partial<Wording> | null;
}

/** The system at the end of the present instant. It changes as the run goes on. */
export interface Scene {
  readonly now: Micros;
  readonly nodes: readonly NodeId[];
  /** The operations that have begun and not ended, oldest first. */
  readonly calls: readonly Call[];
  /** The commands that wait for their turn, oldest first. */
  readonly queued: readonly Command[];
  /** The `send` events of the messages that the user holds. */
  readonly held: readonly TraceEvent[];
  getStatus(node: NodeId): 'up' | 'down' | 'paused';
  /** A part of a node that is down has only its `durable` fields. */
  listParts(node: NodeId): readonly PartReading[];
  /** True if a partition blocks the messages in this direction. */
  isCut(from: NodeId, to: NodeId): boolean;
  /** True if both nodes are up, and no partition blocks either direction. */
  canReach(from: NodeId, to: NodeId): boolean;
  /** Returns an earlier event. All but the last few thousand are slow to read. */
  findEvent(index: number): TraceEvent | undefined;
  /** Returns the nearest event of a kind in the chain of an event's causes. */
  findCause(event: TraceEvent, kind: EventKind): TraceEvent | undefined;
  /** Returns the call of a `command`, a `begin` or an `end`, or of an event with its request id. */
  findCall(event: TraceEvent): Call | undefined;
}

/** A client's operation. */
export interface Call {
  readonly node: NodeId;
  readonly name: string;
  readonly key: string;
  readonly args: Fields;
  readonly begin: TraceEvent;
  readonly end: TraceEvent | null;
  /** The user's command that began the call. */
  readonly command: Command | null;
  /** The client's latest request, and how many it has sent. */
  readonly sent: TraceEvent | null;
  readonly attempts: number;
  /** The receivers of that request. A broadcast has several. */
  readonly receivers: readonly NodeId[];
  /** True if a reply has been sent since that request. */
  readonly isAnswered: boolean;
  /** The loss of that request or of its reply. */
  readonly lost: TraceEvent | null;
  /** The first `executed` fact. */
  readonly executed: TraceEvent | null;
  /** The latest overlapping call of another client that was executed earlier on the same key. */
  readonly rival: Call | null;
}
