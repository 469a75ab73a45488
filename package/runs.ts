/** Library API for single runs and traces. */
import { assert } from '../sim-core/base/assert.ts';
import type { Judgement } from '../sim-core/checkers/claims/claim.ts';
import type { Measurement } from '../sim-core/checkers/claims/measure.ts';
import { writeHistory } from '../sim-core/formats/exchange/write-history.ts';
import type { Intervention } from '../sim-core/kernel/schedule/interventions.ts';
import { checkOldRules } from '../sim-core/run/corrections/check-old-rules.ts';
import { findCauses } from '../sim-core/run/corrections/explain-correction.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { runCluster, type RunResult } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import type { ParsedLink } from '../sim-core/spec/link.ts';
import type { VerdictFlags } from '../sim-core/lesson/words/verdict-flags.ts';
import type { TraceEvent as RecordedEvent } from '../sim-core/trace/event.ts';
import type { NodeSnapshot } from '../sim-core/trace/states.ts';
import { openTrace } from '../sim-core/trace/trace.ts';
import { toRun } from './convert.ts';
import { unwrap } from './input-error.ts';
import type { History } from './judging.ts';
import type { ProtocolInput } from './protocol-input.ts';
import { withRequest } from './with-protocol.ts';

export type { Intervention } from '../sim-core/kernel/schedule/interventions.ts';

/** The complete input of a run. Omitted fields take the lesson's defaults. */
export interface RunSpec {
  /** The lesson's id: `store/counter`. */
  readonly scenario: string;
  readonly variant?: string | undefined;
  /** Values by name: integers in each parameter's unit, or text. */
  readonly parameters?: { readonly [name: string]: number | string } | undefined;
  /** An integer from 0 to 2^32 - 1. */
  readonly seed?: number | undefined;
  /** Edits to the run, such as dropped or delayed messages, crashes and partitions. */
  readonly interventions?: readonly Intervention[] | undefined;
  /** The run lasts exactly this many microseconds, whenever its lesson would end it. */
  readonly ends?: number | undefined;
  /** The run is still going on, so its undecided claims have the code `pending`. */
  readonly open?: true | undefined;
}

/** A lesson's spec, a link, or a user's protocol. */
export type RunInput = RunSpec | string | ProtocolInput;

/** Only a protocol takes the fields of a spec as options. */
export interface RunOptions extends Omit<RunSpec, 'scenario'> {
  /** Runs a link's code directly, with all the rights of the caller, instead of in QuickJS. */
  readonly trust?: boolean | undefined;
}

export interface Run {
  readonly scenario: string;
  readonly variant: string;
  readonly seed: number;
  /** Number of events. */
  readonly events: number;
  /** Simulated duration in microseconds. */
  readonly ends: number;
  /** Sixteen hexadecimal digits. Runs with equal fingerprints have the same events. */
  readonly fingerprint: string;
  readonly verdicts: readonly Verdict[];
  /** Measurements, for lessons about cost. */
  readonly measured: readonly Measurement[];
  /** A fragment that opens the run when appended to the page's URL. */
  readonly link: string;
  /** True if the run matches the link's fingerprint; null if no fingerprint was given. */
  readonly same: boolean | null;
  /** Interventions that matched nothing, or were skipped because they no longer apply. */
  readonly notApplied: readonly Intervention[];
  /**
   * The corrections since an earlier release that changed this link's run, if there are any. For
   * such a release's code: the verdicts that today's rules change.
   */
  readonly corrections?: readonly string[];
}

/** The verdict on a claim: its outcome, an explanation, and the witness events. */
export interface Verdict extends Pick<Judgement, 'outcome' | 'sentence' | 'witness'>, VerdictFlags {
  readonly claim: string;
}

export interface Trace {
  readonly run: Run;
  /** Nodes in the order of their lanes. */
  readonly nodes: readonly { readonly name: string; readonly group: string }[];
  /** Events in order. An event's `index` is its position in this array. */
  readonly events: readonly TraceEvent[];
  /** The clients' operations, in the format that `judge` accepts. */
  readonly history: History;
}

export interface TraceEvent extends Omit<RecordedEvent, 'at' | 'text'> {
  /** Microseconds since the run began. */
  readonly at: number;
  /** The node's state after a `step` event; null for other events. */
  readonly state: NodeSnapshot | null;
}

export interface CheckOptions {
  /** The default is all variants. */
  readonly variant?: string | undefined;
  /** Values by name, for the seeds and for the model. */
  readonly parameters?: RunOptions['parameters'];
  /**
   * Runs per variant, with the seeds from 1 up. The default is 200 and the limit is one million.
   */
  readonly seeds?: number | undefined;
  /** For a protocol: the state limit of each search. The default is 100,000, and 0 skips it. */
  readonly states?: number | undefined;
  /** For a protocol: scales the budget of the guided search. The default is 1, and 0 skips it. */
  readonly effort?: number | undefined;
  /** For a protocol: a row with a warning or an unchecked claim is not `ok`. */
  readonly strict?: boolean | undefined;
}

export async function makeRun(input: RunInput, options: RunOptions): Promise<Run> {
  return withRequest(input, options, (...found) => execute(...found, false).run);
}

export async function traceRun(input: RunInput, options: RunOptions): Promise<Trace> {
  const { run, result } = await withRequest(input, options, (...found) => execute(...found, true));
  assert(result.trace !== null, 'the run was recorded, because its trace is needed');
  const trace = openTrace(result.trace);
  const events = Array.from({ length: trace.length }, (_, index) => trace.event(index));
  return {
    run,
    nodes: trace.nodes.map(({ name, group }) => ({ name, group })),
    events: events.map(({ text: _, ...event }) => ({
      ...event,
      state: event.kind === 'step' ? trace.stateAt(trace.lane(event.index), event.index) : null,
    })),
    // The engine wrote this text.
    history: JSON.parse(writeHistory(events, result.historyModel)) as History,
  };
}

function execute(
  request: ParsedLink,
  scenarios: readonly Scenario[],
  record: boolean,
): { readonly run: Run; readonly result: RunResult } {
  const prepared = unwrap(prepareRun(scenarios, request.spec));
  const result = runCluster(prepared.cluster, prepared.spec, { record });
  const run = toRun(request, result, prepared.scenario.lesson);
  const skipped = prepared.skipped.map(({ intervention }) => intervention);
  const causes = run.same === false ? findCauses(request, prepared) : null;
  const corrections =
    checkOldRules(prepared.scenario, result)?.causes ??
    causes?.corrections.map(({ sentence }) => sentence);
  const notApplied = [...skipped, ...run.notApplied];
  return { result, run: { ...run, notApplied, ...(corrections && { corrections }) } };
}
