/**
 * A claim: a named property of one run, with its source. Judged by a monitor that sees every event
 * once, live or from a trace, and answers with a verdict whose witness is event numbers.
 */
import type { Json } from '../base/json.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { Evidence } from './evidence.ts';
import type { Memory, NEEDS_TIME } from './memory.ts';

/**
 * *always*: at every moment. *never*: at no moment. *eventually*: at some moment, or by the end.
 */
export type ClaimKind = 'always' | 'never' | 'eventually';

export interface Claim {
  /** Short, in the lesson's words, with hyphens: `silent-conflict`. */
  readonly name: string;
  readonly kind: ClaimKind;
  /** What it says, as a sentence. */
  readonly sentence: string;
  /** The document, line or section it was drawn from. */
  readonly source: string;
  /** What its outcome says about a conflict, for a claim about one. */
  readonly conflict?: ConflictSign;
  /** The model that the run's operations are judged by, for a claim about a history. */
  readonly historyModel?: HistoryModel;
  /** A fresh monitor, for one run. */
  monitor(): Monitor;
  /** For a search through states. Left out: no two runs count as one. */
  readonly memory?: Memory | typeof NEEDS_TIME;
}

export interface HistoryModel {
  /** The name of a model. */
  readonly model: string;
  /** What objects hold before the first operation, by key; the model's own beginning for others. */
  readonly initial: { readonly [key: string]: Json };
}

/** A claim without its monitor: what a catalogue shows of it. @public */
export type ClaimWords = Omit<Claim, 'monitor' | 'memory'>;

/**
 * The three outcomes of a conflict. *Refused*: an error said so. *Noticed*: some client could see
 * it. *Silent*: no client was told.
 */
export type ConflictOutcome = 'silent' | 'noticed' | 'refused';

/** A claim's outcome that shows this outcome of a conflict, if its premise was met. */
interface ConflictSign {
  readonly is: ConflictOutcome;
  readonly when: Judgement['outcome'];
}

export interface Monitor {
  see(event: TraceEvent): void;
  /** Asked once, when the run is over. */
  verdict(run: RunEnd): Judgement;
  /**
   * All of what it has seen that can still decide its outcome, without event numbers: two monitors
   * that say the same judge whatever follows alike (`memory.ts`).
   */
  kept?(): Json;
}

export interface RunEnd {
  /** Events of the run. */
  readonly events: number;
  /** Whether one of the run's bounds cut it off: what had not happened yet may still have. */
  readonly cut: boolean;
}

export interface Judgement {
  readonly outcome: 'holds' | 'violated' | 'unknown';
  /** For the reader of this run: "A read sedan after its put of roadster was answered ok". */
  readonly sentence: string;
  /** Numbers of the events that show it, in order. */
  readonly witness: readonly number[];
  /** How often its premise was met. A claim that held because nothing happened says so. */
  readonly premises: number;
  /** More than events: what a picture can draw of the argument. */
  readonly evidence?: Evidence;
}

/** A judgement, with the claim it is about. */
export interface Verdict extends Judgement {
  readonly claim: string;
  readonly kind: ClaimKind;
}

/** A claim that holds only because its premise never occurred was not exercised. */
export function isExercised({
  outcome,
  premises,
}: Pick<Judgement, 'outcome' | 'premises'>): boolean {
  return outcome !== 'holds' || premises > 0;
}

/** Judges a run by several claims at once: show it every event, then ask. */
export function judge(claims: readonly Claim[]) {
  const monitors = claims.map((claim) => ({ claim, monitor: claim.monitor() }));
  return {
    see(event: TraceEvent): void {
      for (const { monitor } of monitors) monitor.see(event);
    },
    verdicts(run: RunEnd): Verdict[] {
      return monitors.map(({ claim, monitor }) => {
        const { name, kind } = claim;
        return { claim: name, kind, ...monitor.verdict(run) };
      });
    },
  };
}

/** What a run's verdicts say about a conflict: the worst sign, or null if there is none. */
export function conflictOf(
  claims: readonly Pick<Claim, 'name' | 'conflict'>[],
  verdicts: readonly Verdict[],
): ConflictOutcome | null {
  const signs = verdicts.flatMap(({ claim, outcome, premises }) => {
    const sign = claims.find(({ name }) => name === claim)?.conflict;
    return sign && sign.when === outcome && premises > 0 ? [sign.is] : [];
  });
  const worst: readonly ConflictOutcome[] = ['silent', 'noticed', 'refused'];
  return worst.find((conflict) => signs.includes(conflict)) ?? null;
}

/** @public */
export function holds(
  sentence: string,
  premises: number,
  witness: readonly number[] = [],
): Judgement {
  return { outcome: 'holds', sentence, witness, premises };
}

/** @public */
export function violated(sentence: string, witness: readonly number[], premises = 1): Judgement {
  return { outcome: 'violated', sentence, witness, premises };
}

export function unknown(sentence: string, witness: readonly number[] = []): Judgement {
  return { outcome: 'unknown', sentence, witness, premises: 0 };
}
