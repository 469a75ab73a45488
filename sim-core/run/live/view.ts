/** Requests and responses of a live run. They are plain data, and the page may import this file. */
import type { Range } from '../../base/random/integers.ts';
import type { NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { Verdict } from '../../checkers/claims/claim.ts';
import type { NodeCommand } from '../commands.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import type { LiveReading, LiveSettings } from '../../lesson/live.ts';
import type { NotApplied } from '../../spec/intervention-key.ts';
import type { LinkKind, MessageName, RunSpec, TimedAction, TimerName } from '../../spec/spec.ts';
import type { TraceData } from '../../trace/columns.ts';
import type { LiveAction } from './actions.ts';
import type { Narration } from './captions/caption.ts';

export interface LiveRequest {
  /** Its `ends` is the present. Without `ends`, the run is open and has just started. */
  readonly spec: RunSpec;
  /** Actions or console lines. Each takes one microsecond. If one is invalid, none is done. */
  readonly actions?: readonly (LiveAction | string)[];
  /** An earlier time to look at. It does not change the run, and excludes `actions`. */
  readonly at?: Micros;
  /** How much of the past the view's trace should have: simulated time, or seconds of playback. */
  readonly span?: Micros | { readonly seconds: number };
  readonly needsSetup?: boolean;
  /** Lets the cluster settle before the run ends. The view has the end (`toFinishRequest`). */
  readonly settles?: boolean;
  /** Moves on to the next caption. An open run grows by its time to settle, or to an event. */
  readonly toNextCaption?: boolean;
}

export interface LiveView {
  /** The spec's new `ends`. Actions and settling move it on, and a limit may hold it back. */
  readonly ends: Micros;
  /** The interventions that the actions have added to the spec. */
  readonly added: readonly TimedAction[];
  /** The time that `trace` and `status` show. */
  readonly at: Micros;
  /** Nothing happens after `at` and before this time. Null if nothing more will happen. */
  readonly nextAt: Micros | null;
  /** The recent events, and the earlier ones that still matter (`window.ts`). */
  readonly trace: TraceData;
  /** The index in the whole run of each event of `trace`. */
  readonly indexes: Uint32Array;
  readonly episode: LiveEpisode;
  readonly status: LiveStatus;
  readonly narration: Narration;
  /** These three describe the whole run, up to `ends`. Witnesses are indexes in the whole run. */
  readonly verdicts: readonly LiveVerdict[];
  readonly fingerprint: string;
  readonly events: number;
  /** The reason why the run cannot go on, if it has reached a limit. */
  readonly limit: string | null;
  readonly setup?: LiveSetup;
  /** Comes with the setup. Describes each action so far that had no effect. */
  readonly notApplied?: readonly NotApplied[];
}

/** A second window, on the latest action and its effects (`episode.ts`). */
export interface LiveEpisode extends Pick<LiveView, 'trace' | 'indexes'> {
  /** The window has every event from this time on. */
  readonly starts: Micros;
  readonly from: Micros;
  /** The episode ends then, unless something changes. The window ends soon after. */
  readonly until: Micros;
  /** The time of the last change. */
  readonly changedAt: Micros;
  /** The window's later events only repeat messages. */
  readonly revisedAt: Micros;
  /** The times of the episode's actions. */
  readonly actions: readonly Micros[];
  /** The queues that end in the window, and those that stand at the view's time. */
  readonly queues: readonly LiveQueue[];
  /** The restarts after which the episode has the first call. */
  readonly restarts: readonly { readonly lane: number; readonly at: Micros }[];
}

/** The messages that wait at one node, from the first one until none is left. */
export interface LiveQueue {
  readonly lane: number;
  /** Null if the queue stands. */
  readonly until: Micros | null;
  /** Its latest length, and its greatest. */
  readonly length: number;
  readonly most: number;
}

interface LiveVerdict extends Verdict {
  /** The time of the last event of the witness, or null if there is none. */
  readonly at: Micros | null;
  readonly isObservation?: true;
}

/** What does not change while a run goes on. */
export interface LiveSetup extends LiveSettings {
  readonly lesson: Lesson;
  readonly links: LinkKind;
}

/** What actions can refer to at one moment. */
export interface LiveStatus extends LiveReading {
  readonly nodes: readonly LiveNode[];
  /** The messages in flight, oldest first. */
  readonly messages: readonly LiveMessage[];
  readonly commands: readonly NodeCommand[];
  readonly isPartitioned: boolean;
  readonly network: NetworkSettings;
}

export interface LiveNode {
  readonly name: NodeId;
  readonly group: string;
  readonly is: 'up' | 'down' | 'paused';
  /** The armed timers. The first is the one that a timeout fires by default. */
  readonly timers: readonly (TimerName & { readonly due: Micros })[];
}

export interface LiveMessage extends MessageName {
  /** The `from` of its span in the view's trace. */
  readonly event: number;
  /** When it will arrive or be lost. Null while it is held, by the user or by a partition. */
  readonly due: Micros | null;
  /** True if the user holds it. */
  readonly isHeld: boolean;
}

export interface NetworkSettings {
  /** The percentage of messages that are lost. */
  readonly loss: number;
  /** Null for the cluster's own latency. */
  readonly latency: Range | null;
}

/** Returns the spec that a view shows. */
export function applyView(spec: RunSpec, { ends, added }: LiveView): RunSpec {
  const isOpen = spec.open ?? (spec.ends === undefined || added.length > 0);
  const interventions = added.length > 0 ? [...spec.interventions, ...added] : spec.interventions;
  return { ...spec, interventions, ends, ...(isOpen && { open: true }) };
}

/** Returns the run as it was at an earlier time, without the later actions. */
export function rewindSpec(spec: RunSpec, ends: Micros): RunSpec {
  const interventions = spec.interventions.filter((one) => !('at' in one) || one.at <= ends);
  return { ...spec, interventions, ends, open: true };
}

/** Returns the request that lets the cluster settle, and then ends the run. */
export function toFinishRequest({ open: _, ...spec }: RunSpec): LiveRequest {
  return { spec: { ...spec, ends: spec.ends ?? 0 }, settles: true };
}
