/** The world: all mutable state of a run. Only the kernel changes it. */
import type { Choices } from '../../base/random/choices.ts';
import type { DownLimit } from '../../conventions/down-limits.ts';
import type { Range } from '../../base/random/integers.ts';
import type { Json } from '../../base/json.ts';
import type { Address, NodeId } from '../../base/names.ts';
import type { Instant, Micros } from '../../base/time.ts';
import type { LinkFilter, Network, Rule } from '../../network/rules.ts';
import type { Partition } from '../../network/partitions.ts';
import type { EventQueue } from '../schedule/event-queue.ts';
import type { Clock } from './clock.ts';
import type { DecisionLog, SharedChoices } from './decisions.ts';
import type { Effect, Payload } from '../parts/effects.ts';
import type { NeededEvents } from './emit.ts';
import type { PendingAction, PendingService } from './perform.ts';
import type { Intervention, Step } from '../schedule/interventions.ts';
import type { Transport } from './links.ts';
import type { Scheduler } from '../schedule/scheduler.ts';
import type { Locks, NodeSpec, Part } from '../parts/part.ts';
import type { Recorder } from '../events/recorder.ts';
import type { RepeatDetector } from './repeats.ts';
import type { FaultDrawer, ScriptedFault } from '../schedule/script.ts';
import type { FaultSchedule } from './fault-schedule.ts';
import type { MachineState, Input, Stepper } from '../parts/stepper.ts';
import type { SystemView } from '../events/system-view.ts';
import type { TimerSlot } from './timers.ts';

/** Hard limits on a run. A run that reaches one ends with a `bound` event. */
export interface Bounds {
  readonly time: Micros;
  readonly events: number;
  /** Total size of recorded data, as counted by `estimateBytes`. */
  readonly bytes: number;
  /** Part instances that are open at the same time. */
  readonly instances: number;
  /** Consecutive repeated results, in a run without a planned end (`repeats.ts`). */
  readonly repeats: number;
}

export const BOUNDS: Bounds = {
  time: 3_600_000_000,
  events: 1_000_000,
  bytes: 100_000_000,
  instances: 10_000,
  repeats: 300,
};

export type LinkInputType = 'link.down' | 'link.up';

export interface WorldSpec {
  readonly nodes: readonly NodeSpec[];
  readonly network: Network;
  readonly script: readonly ScriptedFault[];
  readonly drawFaults?: FaultDrawer | undefined;
  /** A scripted or drawn crash that would exceed a limit is skipped. */
  readonly downLimits?: readonly DownLimit[] | undefined;
  readonly interventions: readonly Intervention[];
  readonly bounds: Bounds;
  /** Planned end time, unless the run goes quiet earlier. */
  readonly ends?: Micros | undefined;
  /** Called at each planned end of a busy run. A later time becomes the planned end. */
  readonly postponeEnd?: ((world: World, ends: Micros) => Micros) | undefined;
  /**
   * Minimum duration of a run that goes quiet. Blocked parties count as waiting for that whole
   * time.
   */
  readonly lasts?: Micros | undefined;
  /** True if the run may be continued, so that its end leaves operations open. */
  readonly isOpen?: boolean | undefined;
  /** Disk sync latency. Defaults to zero. */
  readonly disks?: Range | undefined;
  /** True to break ties between simultaneous actions at random. By default names break them. */
  readonly ties?: boolean | undefined;
  readonly choices: Choices;
  /** Picks the next entry. Defaults to the earliest. */
  readonly order?: Scheduler | undefined;
  /** True if a step or a timed edit that matches nothing takes an entry of the same kind. */
  readonly fuzzySteps?: boolean | undefined;
  readonly stepper: Stepper;
  /** If null, no events are built. The run is otherwise the same. */
  readonly recorder: Recorder | null;
  /** Called after each entry of a time-ordered run. Returning false ends the run. */
  readonly afterStep?: ((world: World) => boolean) | undefined;
  /** Returns true if the caller will deliver this input later, as the model checker does. */
  readonly postponesLinkInput?: (node: NodeState, type: LinkInputType, peer: NodeId) => boolean;
  /** Leaves the `text` of messages and calls empty, if no recorder reads it. Saves about 10%. */
  readonly skipPayloadText?: boolean | undefined;
}

export interface World {
  readonly spec: WorldSpec;
  /** Sorted by name. */
  readonly nodes: readonly NodeState[];
  readonly byName: ReadonlyMap<NodeId, NodeState>;
  /** Sorted node names, passed to each state machine when it starts. */
  readonly peers: readonly NodeId[];
  /** Cache of resolved addresses. */
  readonly addresses: Map<Address, Mailbox>;
  readonly queue: EventQueue<PendingAction>;
  /** Threads to run after the current action. */
  readonly awake: ThreadState[];
  readonly transport: Transport;
  readonly faultSchedule: FaultSchedule;
  /** Active partitions. */
  partitions: readonly Partition[];
  /** Clogged links. */
  clogs: readonly LinkFilter[];
  /** Active rules: the current network conditions, then random faults, then the network's own. */
  rules: readonly Rule[];
  weather: readonly Rule[];
  /** The rules of each active fault profile. */
  profileRules: readonly (readonly Rule[])[];
  /** The healed nodes in liveness mode, during which no more faults are injected. */
  core: readonly NodeId[] | null;
  now: Instant;
  /** Number of events so far, which is the next event's index. */
  events: number;
  /** Time of the latest event. It is only reported, and never affects the run. */
  lastEventAt: Instant;
  bytes: number;
  /** Number of open instances. */
  instances: number;
  /** Number of queue entries performed. */
  happened: number;
  readonly repeats: RepeatDetector;
  /** Passes events to the spec's recorder and to fault triggers. Null if there are neither. */
  readonly recorder: Recorder | null;
  readonly needs: NeededEvents;
  /** True if a recorder may read the `text` of messages or calls. */
  readonly needsPayloadText: boolean;
  /** The RNG, wrapped to report every draw to the recorder. Only a look ahead replaces it. */
  choices: Choices;
  decisions: DecisionLog;
  /** Replaced on each change, so that a saved environment can keep it. */
  sharedChoices: SharedChoices;
  /** Created when a recorder first needs it. */
  view: SystemView | null;
}

/** A resolved address. */
export interface Mailbox {
  readonly node: NodeState;
  readonly part: string;
}

export interface NodeState {
  readonly name: NodeId;
  readonly spec: NodeSpec;
  /** Index among all nodes sorted by name. */
  readonly index: number;
  /** Sorted by name. Changes as instances open and close. */
  parts: readonly PartState[];
  readonly threads: readonly ThreadState[];
  /** True if the node has started and not crashed since. */
  running: boolean;
  paused: boolean;
  /** Service times that ended during a pause. They complete when the node resumes. */
  readonly late: PendingService[];
  /** All instances ever opened, by name, so that their counters survive. */
  readonly opened: Map<string, PartState>;
  /**
   * Number of crashes so far. A pending action is stale if this number has changed since it was
   * scheduled.
   */
  lives: number;
  clock: Clock;
  /** Disk sync latency. */
  sync: Range;
  /** Number of operations begun. */
  operations: number;
  /** Jepsen's process number. It increases after each operation with an unknown outcome. */
  process: number;
  /** Named counters. They survive crashes. */
  readonly counters: Map<string, number>;
}

/** A thread, which handles one input at a time. */
export interface ThreadState {
  readonly name: string;
  readonly node: NodeState;
  /** Parts waiting to start. They take priority over all inputs. */
  readonly starts: PendingStart[];
  /** FIFO queue of calls between this thread's parts. They are handled even in a blocking state. */
  readonly calls: Mail[];
  /** Waiting inputs, in arrival order. */
  readonly inbox: Mail[];
  /** The input whose service time is running. */
  busy: Mail | null;
  /** A step that blocks the thread until the disk syncs or a link has room. */
  waiting: SuspendedStep | null;
  /** Steps that wait for the disk, in order. Each blocks only the inputs that need its locks. */
  syncing: readonly SuspendedStep[];
  /** Parts in blocking states, with their `blocked` events. */
  readonly blocking: { readonly part: PartState; readonly event: number }[];
  /** True if the thread is in `World.awake`. */
  awake: boolean;
}

/** A part waiting to start, either with its node or as a new instance. */
export interface PendingStart {
  readonly part: PartState;
  readonly cause: number;
  readonly key: string;
  readonly opened: Payload;
}

/** The remaining effects of a step. */
export interface RestOfStep {
  readonly stepContext: StepContext;
  readonly effects: readonly Effect[];
  /** Index of the next effect. `within` is the index of the next message in that effect. */
  readonly next: number;
  readonly within: number;
}

/** A suspended step and the resource that it waits for. */
export interface SuspendedStep extends RestOfStep {
  readonly for: 'disk' | 'room';
  /** True once the resource is ready. The step then waits only if its node is paused. */
  readonly freed: boolean;
}

/** The step whose effects are running, with its reply address. */
export interface StepContext {
  readonly node: NodeState;
  readonly part: PartState;
  readonly step: number;
  readonly replyTo: Mailbox | null;
  readonly request: string;
  /** The locks of its input, or null if it locks the whole thread. */
  readonly locks: Locks | null;
}

export interface PartState {
  readonly spec: Part;
  /** The spec's name, or a name such as `watcher#7` for an instance. */
  readonly name: string;
  readonly node: NodeState;
  readonly thread: ThreadState;
  readonly address: Address;
  readonly index: number;
  /** True if the state machine has a blocking state. */
  readonly mayBlock: boolean;
  snapshot: MachineState | null;
  /** The durable fields on disk. */
  durable: DiskImage | null;
  /** Initial values of the durable fields, before anything was written. */
  blank: DiskImage | null;
  /** Pending writes, oldest first. Only a part with `locks` can have more than one. */
  unsynced: readonly DiskImage[];
  /** Timers by name, then by key. Their counters are never reset. */
  readonly timers: Map<string, Map<string, TimerSlot>>;
  operation: OpenOperation | null;
}

export type DiskImage = { readonly [field: string]: Json };

/** A client operation that has begun but not ended. */
export interface OpenOperation {
  readonly n: number;
  readonly type: string;
  /** The key that the operation accesses, or ''. */
  readonly key: string;
  readonly begun: number;
  readonly request: string;
}

export interface Mail {
  readonly part: PartState;
  readonly input: Input;
  /** The input's name in the trace. For a timer this is its name, not XState's event type. */
  readonly type: string;
  readonly cause: number;
  /** Destination of a `reply`. Null for timers and calls. */
  readonly replyTo: Mailbox | null;
  readonly request: string;
  /** The timer that fired this input, if any. */
  readonly timer: TimerSlot | null;
}

/**
 * The reason that a run ended. `steps` means that it stopped after its last step with actions still
 * pending.
 */
export type EndReason = 'quiet' | 'planned' | keyof Bounds | 'order' | 'steps';

export interface RunOutcome {
  readonly ended: EndReason;
  /** Index of the `bound` event, or -1. */
  readonly bound: number;
  readonly at: Instant;
  readonly lastEventAt: Instant;
  readonly events: number;
  /** Number of queue entries performed. The kernel's speed is measured in this unit. */
  readonly happened: number;
  /** Interventions that took effect. The others changed nothing. */
  readonly acted: ReadonlySet<Intervention>;
  /** Present for a run that follows explicit steps. */
  readonly followed?: FollowedSteps;
}

export interface FollowedSteps {
  /** One item per step, until a bound was reached. Null for a step that matched nothing. */
  readonly taken: readonly (TakenStep | null)[];
  /** Names of the actions pending after the last step, earliest first. */
  readonly pending: readonly string[];
}

export interface TakenStep {
  /** The step, with the exact name of the action that it matched. */
  readonly step: Step;
  /** Index of its first event. */
  readonly event: number;
  readonly at: Micros;
  /** Delay past its due time, caused by the preceding steps. */
  readonly late: Micros;
  /** Present if the step fires a timer out of its order (`saved/timer-order.ts`). */
  readonly overtakes?: true;
}
