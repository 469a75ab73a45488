/**
 * Claims. A claim is a named safety or liveness property of a run, with its source.
 *
 * A claim's monitor sees every event once, live or from a trace, and returns a verdict: an outcome,
 * a sentence about this run, a witness (event indexes) and optional evidence for the diagram
 * (`evidence.ts`).
 *
 * The checkers in this folder read only operations and facts, so they work with any protocol that
 * reports them. A claim that needs knowledge of one protocol lives with that protocol.
 */
import type { Json } from '../../base/json.ts';
import type { Instant } from '../../base/time.ts';
import type { ClaimRead } from '../../trace/columns.ts';
import type {
  EventKinds,
  Recorder,
  RecorderNeeds,
  SystemView,
  TraceEvent,
} from '../../trace/event.ts';
import type { Evidence } from './evidence.ts';
import type { ClaimMemory, NEEDS_TIME } from './memory.ts';
import type { Predicate } from './predicate.ts';

/**
 * *always*: true at every moment. *never*: true at no moment. *eventually*: true at some moment, or
 * by the end of the run.
 */
export type ClaimKind = 'always' | 'never' | 'eventually';

export interface Claim {
  /** A short hyphenated id in the lesson's terms, such as `silent-conflict`. */
  readonly name: string;
  readonly kind: ClaimKind;
  /** The property as a sentence. */
  readonly sentence: string;
  /** The document, line or section that the property comes from. */
  readonly source: string;
  /** For a claim about a write conflict: how its outcome classifies the conflict. */
  readonly conflict?: ConflictRule;
  /** A more general claim, which every violation of this one also violates. */
  readonly refines?: string;
  /** For a claim about a history: the model that the operations are checked against. */
  readonly historyModel?: HistoryModel;
  /** True for a user's claim that reads the marks or operations, perhaps all pairs of them. */
  readonly readsHistory?: boolean;
  /**
   * Creates a monitor for one run. Its verdict reports the first violation.
   * @param onBreach gets every violation, the first too, for the captions of a live run
   */
  monitor(onBreach?: BreachListener): Monitor;
  /** State for model checking. If omitted, the model checker never merges two runs. */
  readonly memory?: ClaimMemory | typeof NEEDS_TIME;
  /** For a claim about states: the test that the model checker applies to each state. */
  readonly predicate?: Predicate;
  /** True if no code runs in any state of a search, which therefore does not exercise the claim. */
  readonly isIdleInSearch?: true;
  /** True if the claim sets its own time to recover, so that a longer run cannot excuse it. */
  readonly allowsRecovery?: boolean;
  /** True if a live run may report a violation at once. By default `memory` decides. */
  readonly isFinal?: boolean;
  /** The claim treats a node that a user has cut off from this one as crashed. */
  readonly coordinator?: string;
  /** The nodes that count as crashed if they stay paused or cut off. By default, all do. */
  readonly mayBeAbsent?: readonly string[];
}

/**
 * A monitor calls this from `see` or from `verdict`, and may report a violation many times.
 * @param identity equal for reports of the same violation, such as the entry that is lost
 */
export type BreachListener = (violation: Judgement, identity?: string | number) => void;

export interface HistoryModel {
  /** The name of a model. */
  readonly model: string;
  /** Initial state of each object, by key. Other keys start in the model's initial state. */
  readonly initial: { readonly [key: string]: Json };
}

/** A claim without its monitor, as a catalogue lists it. */
export type ClaimInfo = Omit<
  Claim,
  | 'monitor'
  | 'memory'
  | 'predicate'
  | 'isIdleInSearch'
  | 'allowsRecovery'
  | 'isFinal'
  | 'readsHistory'
  | 'coordinator'
  | 'mayBeAbsent'
>;

/**
 * Outcomes of a conflict. *refused*: an error reported the conflict. *noticed*: some client could
 * see the conflict. *silent*: no client was notified.
 */
export type ConflictOutcome = 'silent' | 'noticed' | 'refused';

/**
 * If the claim's outcome equals `when` and its premise was met, the conflict is classified as `is`.
 */
interface ConflictRule {
  readonly is: ConflictOutcome;
  readonly when: Judgement['outcome'];
}

/**
 * A monitor may declare `eventKinds`, and a run then skips the other events. They must not affect
 * the verdict, its sentence or its witness.
 */
export interface Monitor extends RecorderNeeds {
  /**
   * The events that decide the outcome and the number of premises, if the monitor needs the others
   * only for its sentence and witness. Runs that only count outcomes skip the others.
   */
  readonly outcomeEvents?: EventKinds | undefined;
  see(event: TraceEvent): void;
  /** For a claim about states. Called when this event may have changed the system. */
  seeSystem?(event: number, system: SystemView): void;
  /** Called at the end of the run, and at any time in a live run. It must change nothing. */
  verdict(run: RunEnd): Judgement;
  /**
   * Returns everything that can still affect the outcome, without event indexes. Two monitors with
   * equal states must judge every continuation equally (see `memory.ts`).
   */
  state?(): Json;
  /** For a violated claim about states: what its condition read. Called after `verdict`. */
  listReads?(): readonly ClaimRead[];
  /** Returns null if that condition did not read the history. Called after `verdict`. */
  findHistoryChange?(): HistoryChange | null;
  /** For a user's claim: what it reads, or null if that has ever changed. */
  findUnchangedSubjects?(): Subjects | null;
}

export interface Subjects {
  readonly nodes: readonly string[];
  /**
   * The fields that are read, by node. A node without an entry counts whole. Null if the claim also
   * reads messages, the time or the history.
   */
  readonly fields: ReadonlyMap<string, readonly string[]> | null;
}

export interface RunEnd {
  /** Number of events in the run. */
  readonly events: number;
  /** True if the run stopped at one of its bounds, so a longer run might have had more events. */
  readonly cut: boolean;
  /** True if the run is still going on, as a live run is. It is then `cut` too. */
  readonly isOpen?: boolean;
  /** Given if the spec sets the end. True if the run had more to do then. */
  readonly isBusy?: boolean;
  /** True if the sentence and the witness may be incomplete. They take long in a long run. */
  readonly isOutcomeOnly?: boolean;
  /** True if the run has come to rest: no message is in flight, and no timer is set. */
  readonly isAtRest?: boolean;
  /** Time of the last event. It is given whenever a monitor may not have received that event. */
  readonly lastEventAt?: Instant;
}

/** docs/reference/api.md explains each code. */
export const VERDICT_CODES = [
  'handler-error',
  'claim-error',
  'still-busy',
  'ended-early',
  'node-absent',
  'pending',
  'stuck',
  'deadlock',
  'maybe-deadlock',
] as const;

export interface VerdictDetails {
  /** Present if the outcome has a cause other than the property itself. */
  readonly code?: (typeof VERDICT_CODES)[number];
  /** The line of an error in a user's protocol, from 1. */
  readonly line?: number;
  /** Present if that line is in a file that the protocol imports. */
  readonly file?: string;
}

export interface Judgement extends VerdictDetails {
  readonly outcome: 'holds' | 'violated' | 'unknown';
  /** Describes this run to the user: "A read sedan after its put of roadster was acknowledged". */
  readonly sentence: string;
  /** The start of the sentence, if the rest lists the values that a false claim read. */
  readonly headline?: string;
  /** Indexes of the events that show the result, in ascending order. */
  readonly witness: readonly number[];
  /** The nodes, jobs or values that a violation is about, if its witness does not identify them. */
  readonly subjects?: readonly string[];
  /** Number of times that the premise was met. Zero means that the claim held vacuously. */
  readonly premises: number;
  /** Present if the claim holds, but nothing has looked where a violation would show. */
  readonly blindSpot?: string;
  /** Present if the premise was met, but no result of the run could have violated the claim. */
  readonly vacuity?: string;
  /** Data for the diagram in addition to the witness. */
  readonly evidence?: Evidence;
}

/** A judgement together with the name and kind of its claim. */
export interface Verdict extends Judgement {
  readonly claim: string;
  readonly kind: ClaimKind;
  /** Present if the run ends in a verified loop on which the claim stays unmet. */
  readonly lasso?: Lasso;
}

/** The loop of a livelock. It lasts until the end of the run. */
export interface Lasso {
  /** Index of the loop's first event. */
  readonly from: number;
  /** "Livelock" or "Improbable livelock". */
  readonly title: string;
  /** "steps 7 to 18 repeat forever" */
  readonly label: string;
}

export function toClaimInfo({
  name,
  kind,
  sentence,
  source,
  conflict,
  historyModel,
}: Claim): ClaimInfo {
  const optional = { ...(conflict && { conflict }), ...(historyModel && { historyModel }) };
  return { name, kind, sentence, source, ...optional };
}

/** False if the claim holds only because its premise was never met. */
export function isExercised({
  outcome,
  premises,
}: Pick<Judgement, 'outcome' | 'premises'>): boolean {
  return outcome !== 'holds' || premises > 0;
}

export interface HistoryChange {
  /** The last event that has changed the operations or the marks. */
  readonly event: number;
  /** True if the claim may count them to a limit that no run reaches. */
  readonly hasFarLimit: boolean;
}

export interface Monitors {
  readonly see: (event: TraceEvent) => void;
  /** Use this instead of `see` while the kernel runs, because a claim may read states. */
  readonly recorder: {
    readonly event: Monitors['see'];
    readonly changed?: (event: number, system: SystemView) => void;
  };
  /** Like `recorder`, but with one recorder per claim, which needs only that claim's events. */
  listRecorders(outcomesOnly: boolean): Recorder[];
  verdicts(run: RunEnd): Verdict[];
  /** Returns the state that the violated claims read. Call it after `verdicts`. */
  listReads(): ClaimRead[];
}

/** Creates monitors for several claims. Pass every event to `see`, then call `verdicts`. */
export function createMonitors(claims: readonly Claim[]): Monitors {
  const monitors = claims.map((claim) => ({ claim, monitor: claim.monitor() }));
  const see = (event: TraceEvent): void => {
    for (const { monitor } of monitors) monitor.see(event);
  };
  const changed = (event: number, system: SystemView): void => {
    for (const { monitor } of monitors) monitor.seeSystem?.(event, system);
  };
  return {
    see,
    recorder: { event: see, ...(monitors.some(({ monitor }) => monitor.seeSystem) && { changed }) },
    listRecorders: (outcomesOnly) =>
      monitors.map(({ monitor }) => toRecorder(monitor, outcomesOnly)),
    verdicts(run: RunEnd): Verdict[] {
      return monitors.map(({ claim, monitor }) => {
        const { name, kind } = claim;
        return { claim: name, kind, ...monitor.verdict(run) };
      });
    },
    listReads: () => monitors.flatMap(({ monitor }) => monitor.listReads?.() ?? []),
  };
}

function toRecorder(monitor: Monitor, outcomesOnly: boolean): Recorder {
  const { ignoresPayloadText, outcomeEvents } = monitor;
  const eventKinds = outcomesOnly && outcomeEvents ? outcomeEvents : monitor.eventKinds;
  const changed = monitor.seeSystem?.bind(monitor);
  return { eventKinds, ignoresPayloadText, event: (event) => monitor.see(event), changed };
}

/** Returns the worst conflict outcome that the verdicts indicate, or null if there is none. */
export function classifyConflict(
  claims: readonly Pick<Claim, 'name' | 'conflict'>[],
  verdicts: readonly Verdict[],
): ConflictOutcome | null {
  const outcomes = verdicts.flatMap(({ claim, outcome, premises }) => {
    const rule = claims.find(({ name }) => name === claim)?.conflict;
    return rule && rule.when === outcome && premises > 0 ? [rule.is] : [];
  });
  const worstFirst: readonly ConflictOutcome[] = ['silent', 'noticed', 'refused'];
  return worstFirst.find((conflict) => outcomes.includes(conflict)) ?? null;
}

export function holds(
  sentence: string,
  premises: number,
  witness: readonly number[] = [],
): Judgement {
  return { outcome: 'holds', sentence, witness, premises };
}

export function violated(sentence: string, witness: readonly number[], premises = 1): Judgement {
  return { outcome: 'violated', sentence, witness, premises };
}

export function unknown(sentence: string, witness: readonly number[] = []): Judgement {
  return { outcome: 'unknown', sentence, witness, premises: 0 };
}

/** Returns the violation for the verdict, and passes the next one on. */
export function keepFirst(
  first: Judgement | null,
  next: Judgement | null,
  onBreach: BreachListener | undefined,
  identity?: string | number,
): Judgement | null {
  if (next) onBreach?.(next, identity);
  return first ?? next;
}

/**
 * For a verdict that searches a record. Returns the violation of the first offender, and describes
 * the others only if there is a listener.
 */
export function reportFirst<Offender>(
  offenders: Iterable<Offender>,
  onBreach: BreachListener | undefined,
  describe: (offender: Offender) => Judgement,
  identify?: (offender: Offender) => string | number,
): Judgement | null {
  let first: Judgement | null = null;
  for (const offender of offenders) {
    first = keepFirst(first, describe(offender), onBreach, identify?.(offender));
    if (!onBreach) break;
  }
  return first;
}
