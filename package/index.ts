/**
 * Lightcone's public API: write a protocol, run and check it or a lesson, and check histories for
 * linearizability. Anything that is not exported here is private and may change.
 *
 * All results are plain data, and times are integer microseconds. Invalid input throws an
 * `InputError` with the message that the CLI prints. The library works in Node and in browsers, and
 * loads the simulator on the first run.
 *
 *     import { run } from 'lightcone';
 *     const { verdicts, link } = await run({ scenario: 'store/counter', seed: 7 });
 */
import type { TestOptions, TestResult } from '../programs/setup/options.ts';
import { toCatalogueEntry, type CatalogueEntry as Lesson } from '../sim-core/lesson/catalogue.ts';
import type { CheckRow } from '../sim-core/lesson/check-row.ts';
import type { Converted, ConvertOptions, FileContent, NamedFile } from './files.ts';
import type { Followed, FollowOptions } from './follow.ts';
import {
  judgeHistory,
  type AnyJudgement,
  type AnyJudgeOptions,
  type Consistency,
  type History,
  type HistoryInput,
  type JudgeOptions,
  type Judgement,
  type MaelstromJudgement,
} from './judging.ts';
import { loadLessons } from './load.ts';
import { readProtocolSource } from './protocol-input.ts';
import type { ProtocolInput, ProtocolLocation, ProtocolSource } from './protocol-input.ts';
import type { Counterexample, ExploreOptions, ExploreRow, ShrinkOptions } from './protocols.ts';
import type { CheckOptions, Run, RunInput, RunOptions, RunSpec, Trace } from './runs.ts';

export * from '../sim-core/authoring/api/public.ts';
export { API_VERSION } from '../sim-core/conventions/api-version.ts';
export type { ErrorCode } from '../sim-core/base/result.ts';
export { InputError } from './input-error.ts';
export type { CheckOptions, CheckRow, Lesson, Run, RunOptions, RunSpec, Trace };
export type { Counterexample, ExploreOptions, ExploreRow, ProtocolInput, ProtocolSource };
export type { ShrinkOptions };
export type { Followed, FollowOptions };
export type { Consistency, History, JudgeOptions, Judgement, MaelstromJudgement };
export type { Converted, ConvertOptions, FileContent, NamedFile };
export type { TestOptions, TestResult };
export type {
  CustomOperation,
  CustomVerdict,
  CustomWorkload,
  MessageBody,
} from '../programs/workloads/custom-workload.ts';
export type { HistoryEvent } from './judging.ts';
export type { Intervention, TraceEvent, Verdict } from './runs.ts';

/** Lists all lessons in course order. */
export async function catalogue(): Promise<readonly Lesson[]> {
  return (await loadLessons()).map(toCatalogueEntry);
}

/**
 * Reads a protocol for `run`, `check`, `explore`, `shrink` and `follow`. Node need not be able to
 * import TypeScript. The file's code runs directly, so load only a file that you trust.
 *
 * @param location a path, a `file:` URL, or the source text itself
 * @throws {InputError} if the file cannot be read, or has a mistake; the message names the line
 */
export async function loadProtocol(location: ProtocolLocation): Promise<ProtocolSource> {
  const loaded = await readProtocolSource(location);
  const { withProtocol } = await import('./with-protocol.ts');
  return withProtocol(loaded, () => loaded);
}

/**
 * Runs a lesson or a protocol once. The same spec gives a bit-identical run on every machine.
 *
 * @param what a run spec, a link (a full URL or its fragment), or a protocol
 * @throws {InputError} if the link is invalid, or the lesson, variant, parameter or node is unknown
 */
export async function run(what: RunInput, options: RunOptions = {}): Promise<Run> {
  const { makeRun } = await import('./runs.ts');
  return makeRun(what, options);
}

/**
 * Like `run`, but also returns every event. Most lessons have a few thousand events, and the limit
 * is one million.
 *
 * @param what as for `run`
 * @throws {InputError} as `run` does
 */
export async function trace(what: RunInput, options: RunOptions = {}): Promise<Trace> {
  const { traceRun } = await import('./runs.ts');
  return traceRun(what, options);
}

/**
 * Replays the steps of a run and reports whether they violate a claim. The test that
 * `lightcone shrink --test` prints calls this function.
 *
 * Matching is tolerant, so that the steps still work after a protocol change or in another variant.
 * A step without an exact match takes the earliest message or timer of its kind. If there is none,
 * the step is skipped and reported. A test should assert `isConclusive` as well as `isViolated`,
 * since missed steps can hide a violation.
 *
 * @param claim the claim's name, such as `two-leaders-in-a-term`
 * @param what as for `run`
 * @throws {InputError} as `run` does, and if the run has no such claim
 */
export async function follow(
  claim: string,
  what: RunInput,
  options: FollowOptions = {},
): Promise<Followed> {
  const { followSteps } = await import('./follow.ts');
  return followSteps(claim, what, options);
}

/**
 * Checks a lesson's claims over many seeds. Returns the rows of `lightcone check --json`: one per
 * claim and variant, with `ok` set if the claim is violated as often as the lesson expects.
 * Each run takes milliseconds. The runs block the calling thread, whereas the CLI uses every core.
 *
 * A protocol is also model-checked, and a guided search follows if that is incomplete. A violation
 * counts whichever method finds it. A row with `unchecked` is `ok` unless `strict` is set.
 *
 * @param what a lesson's id, such as `store/counter`, or a protocol
 * @throws {InputError} if the lesson or variant is unknown, or `seeds` is out of range
 */
export async function check(
  what: string | ProtocolInput,
  options: CheckOptions = {},
): Promise<readonly CheckRow[]> {
  return (await import('./protocols.ts')).checkClaims(what, options);
}

/**
 * Model-checks one variant of a lesson or a protocol, and returns one row per claim. A row whose
 * outcome is `holds` covers every state only if `isComplete` is true.
 *
 * @throws {InputError} if the protocol has a mistake, a name is unknown, or the lesson's variant
 *   has no minimal model
 */
export async function explore(
  what: string | ProtocolInput,
  options: ExploreOptions = {},
): Promise<readonly ExploreRow[]> {
  return (await import('./protocols.ts')).exploreStates(what, options);
}

/**
 * Finds a minimal counterexample of a lesson's run, or of a link's. For a protocol, it looks for a
 * failing run: by model checking, then among 1,000 seeds, and then by the guided search. Returns
 * null if it finds no violation.
 *
 * @throws {InputError} as `explore` does
 */
export async function shrink(
  what: string | ProtocolInput,
  options: ShrinkOptions = {},
): Promise<Counterexample | null> {
  return (await import('./protocols.ts')).findCounterexample(what, options);
}

/**
 * Checks whether a history is linearizable (Herlihy and Wing, 1990). It is if some order of its
 * operations explains every response, with each operation taking effect between its invocation and
 * its response. The search is Wing and Gong's (1993) with Lowe's memoization (2017). The option
 * `consistency` checks sequential or causal consistency instead.
 *
 * @param history an object in the format of `docs/reference/history-format.md`, or a file in that
 * format or one of Jepsen's
 * @throws {InputError} if the history is malformed; the message names the first invalid event
 */
export function judge<Checked extends Consistency = 'linearizable'>(
  history: History,
  options?: JudgeOptions<Checked>,
): Judgement<Checked>;
export function judge<Checked extends Consistency>(
  history: History | FileContent,
  options: JudgeOptions<Checked> & { readonly consistency: Exclude<Checked, 'linearizable'> },
): Judgement<Checked>;
/** Checks a file's content, which may also hold transactions or another workload. */
export function judge(
  history: History | FileContent,
  options?: JudgeOptions<Consistency>,
): Judgement;
/** Checks the files of a Jepsen or Maelstrom run. It fails if its own checker rejects it, too. */
export function judge(
  files: readonly NamedFile[],
  options?: JudgeOptions<Consistency>,
): Judgement | MaelstromJudgement;
/** Checks transactions against any of Elle's models, such as `repeatable-read`. */
export function judge(
  history: FileContent | readonly NamedFile[],
  options: AnyJudgeOptions,
): AnyJudgement;
export function judge(history: HistoryInput, options: AnyJudgeOptions = {}): AnyJudgement {
  return judgeHistory(history, options);
}

/**
 * Converts files to a recording, a Mermaid sequence diagram or Jepsen EDN. The format is recognised
 * by content: a history, a Maelstrom run, spans, a ShiViz log or a recording.
 *
 * @throws {InputError} if the files cannot be read, or EDN would change their verdict
 */
export async function convert(
  files: FileContent | readonly NamedFile[],
  options: ConvertOptions = {},
): Promise<Converted> {
  return (await import('./converting.ts')).convertFiles(files, options);
}

/**
 * Tests a program that speaks Maelstrom's protocol, as `lightcone test` does, and shrinks its first
 * failure. It needs Node. The program runs with all the rights of the caller.
 *
 * @throws {InputError} if an option is invalid, the program cannot be built, or it uses an API that
 *   virtual time lacks
 */
export async function testNodes(options: TestOptions): Promise<TestResult> {
  return (await import('./programs.ts')).testProgram(options);
}
