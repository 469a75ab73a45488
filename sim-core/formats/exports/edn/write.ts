/**
 * Jepsen EDN export. Jepsen's histories have no initial values, and Knossos ignores a failed call
 * and a read of nil, whatever they found. The export makes up for that where it can. It
 * refuses if the text would get another verdict, or lose a doubt (`verify.ts`). The entries of an
 * imported Jepsen history come from its text (`original.ts`), and all others from the trace.
 */
import type { Json } from '../../../base/json.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { adviseAssuming } from '../../../checkers/claims/assumptions.ts';
import type { HistoryModel, Judgement } from '../../../checkers/claims/claim.ts';
import { appliesToObjects } from '../../../checkers/consistency.ts';
import { MODELS, type AnyModel } from '../../../checkers/models/all.ts';
import { DEFAULT_LEVEL, LEVELS } from '../../../checkers/transactions/levels.ts';
import type { RecordedVerdict, Recording } from '../../exchange/recording/recording.ts';
import { TOOLS } from '../../imports/checkable.ts';
import { judgeKeys } from '../../imports/history/judge.ts';
import { WORKLOAD_NAMES } from '../../imports/history/workloads.ts';
import { NO_MODEL } from '../../imports/source.ts';
import type { Choices, ImportOptions, ModelChoice, OriginalHistory } from '../../imports/source.ts';
import { getContent } from '../../../trace/annotations.ts';
import { computeSpans, type Operation } from '../../../trace/spans.ts';
import { openTrace, type Trace } from '../../../trace/trace.ts';
import type { Exported } from '../exported.ts';
import { listInitialCalls, replaceNil, toRegisterCall, type Call } from './calls.ts';
import { formatEntries, type PlacedCall } from './entries.ts';
import { escapeControls } from './forms.ts';
import { prependCalls, readOriginal, type WrittenHistory } from './original.ts';
import { BUDGET, verify, type Expectation } from './verify.ts';

/** How the operations were judged. A read of nil means empty unless the settings deny it. */
type Settings = Omit<ModelChoice, 'offered'>;

/** Returns the choices that stand for the model of a simulated run. */
export function toChoices(declared: HistoryModel | null | undefined): Choices {
  if (!declared) return {};
  const { model: chosen, initial: initialByKey } = declared;
  // A user's protocol has one initial value for all keys, and declares it for the empty key.
  const initial = initialByKey[''];
  return {
    model: { chosen, offered: [], initialByKey, ...(initial !== undefined && { initial }) },
  };
}

/** @param choices without a model for a recording's file, which does not store one */
export function writeEdn(
  recording: Recording,
  choices: Choices,
  original?: OriginalHistory,
): Result<Exported> {
  const { model: settings, stretch } = choices;
  if (stretch && (stretch.from > 0 || stretch.until < stretch.total)) {
    return err(
      'A stretch of a history may have another verdict. Export the whole history. ' +
        'That is possible only if it fits into 71 minutes.',
    );
  }
  const trace = openTrace(recording.trace);
  const { operations } = computeSpans(trace);
  if (operations.length === 0 || getContent(trace.data) === 'spans') {
    return err('There are no client operations, so there is no history to export.');
  }
  const loss = findLoss(recording, choices, original);
  if (loss !== null) return err(loss);
  const written = original ? readOriginal(original) : ok(null);
  if (!written.ok) return written;
  const isRecorded = !settings && getContent(trace.data) === 'history';
  const source = { trace, operations, written: written.value, isRecorded };
  const attempts = settings ? [settings] : guessSettings(recording, operations, isRecorded);
  for (const attempt of attempts) {
    const expected = findExpectation(recording, attempt, choices);
    const exported = tryExport(source, attempt, expected, choices);
    if (!exported.ok) return exported;
    if (exported.value) return ok(exported.value);
  }
  const { reason = '' } = choices.doubts ?? {};
  if (reason) return err(`In Jepsen’s format, this history would hide a doubt. ${reason}`);
  const cause = explainChange(settings, settings?.consistency?.chosen ?? 'linearizable');
  return err(`Jepsen’s format would give this history another verdict. ${cause}`);
}

/** Says what the file shows beyond its operations, and an export would lose. */
function findLoss(
  { verdicts, trace }: Recording,
  { model, doubts }: Choices,
  original: OriginalHistory | undefined,
): string | null {
  const [gap] = doubts?.gaps ?? [];
  if (gap !== undefined) {
    const advice = adviseAssuming(doubts?.offered.slice(-1) ?? []);
    return `The export would look complete, although the file is not. ${gap} ${advice}`;
  }
  const open = !model && trace.annotations && verdicts.find((one) => one.outcome === 'unknown');
  if (open)
    return `A verdict of this recording is unknown. Export the original history. ${open.sentence}`;
  const mayBeJudged = model ? model.offered.length > 0 : getContent(trace) === 'history';
  if (!original && mayBeJudged && verdicts.length === 0 && trace.annotations) return NO_VERDICT;
  const rejection = verdicts.find((one) => isPublished(one) && one.outcome === 'violated');
  const isShown = verdicts.some((one) => !isPublished(one) && one.outcome === 'violated');
  return (original || trace.annotations) && rejection && !isShown
    ? `${rejection.sentence} The history alone does not show that. Name only its file to export it.`
    : null;
}

const NO_VERDICT =
  'This history has no verdict, so the export could change what it shows without notice. ' +
  'Export the original file, with a model and with every value filled in.';

function isPublished({ claim }: RecordedVerdict): boolean {
  return Object.keys(TOOLS).some((tool) => claim.startsWith(`${tool}-`));
}

/** Returns null if the text reads back to another verdict. */
function tryExport(
  source: ExportSource,
  settings: Settings,
  recorded: Expectation | null,
  { doubts }: Choices,
): Result<Exported | null> {
  const { operations, written } = source;
  const options = { ...toOptions(settings), assume: doubts?.assumed ?? [] };
  const model = MODELS.find(({ name }) => name === settings.chosen);
  if (!model || !(written || isModelOf(model, operations))) {
    const { notes, lines } = writeLines(source, operations, [], null);
    if (!WORKLOAD_NAMES.includes(settings.chosen))
      return ok(toExported([...notes, UNJUDGED], lines));
    // The entries of an original are copied, so they need no second check.
    const isCopy = written !== null && recorded?.outcome !== 'unknown';
    const initial = settings.initial === undefined ? {} : { initial: settings.initial };
    const more = verify(lines, { ...options, ...initial }, isCopy ? null : recorded);
    return more.ok ? ok(more.value && toExported([...notes, ...more.value], lines)) : more;
  }
  const expected = recorded ?? judgeOriginal(operations, model, settings);
  // A reader may guess that a register starts as 0, unless the history first writes nil.
  for (const writesNil of [false, true]) {
    const translated = translate(source, model, { ...settings, writesNil });
    if (!translated.ok) return translated;
    const { notes, lines } = translated.value;
    const more = verify(lines, options, expected);
    if (!more.ok) return more;
    if (more.value) return ok(toExported([...notes, ...more.value], lines));
  }
  return ok(null);
}

function toOptions({ chosen, consistency, nilMeansEmpty }: Settings): ImportOptions {
  const name = consistency?.chosen ?? 'linearizable';
  return {
    model: chosen === 'entry-store' ? 'cas-register' : chosen,
    ...(name !== 'linearizable' && name !== DEFAULT_LEVEL && { consistency: name }),
    ...(nilMeansEmpty === false && { nilMeansEmpty }),
  };
}

function explainChange(settings: Settings | undefined, consistency: string): string {
  if (!settings) {
    return 'A recording does not store initial values, and Jepsen ignores why a call failed.';
  }
  return consistency === 'linearizable'
    ? 'This verdict depends on what a call found or why it failed, which Jepsen does not record.'
    : 'It records neither initial values nor why a call failed. Without real time, a write of ' +
        'an initial value need not come first.';
}

const UNJUDGED =
  'No model was applied to these operations. A checker may assume a model or initial values ' +
  'that do not apply.';

const RECORDED =
  'A recording has lost the form of values, such as keywords and sets. Marks such as :final? and ' +
  'the settings of the check are left out. Export the original history to keep them.';

/** Returns the recording's verdict under these settings, or null if it has none. */
function findExpectation(
  { verdicts }: Recording,
  { chosen, consistency }: Settings,
  { doubts }: Choices,
): Expectation | null {
  const isWorkload = WORKLOAD_NAMES.includes(chosen);
  const name = consistency?.chosen ?? 'linearizable';
  const relevant = verdicts.filter((one) => {
    return isWorkload ? !isPublished(one) : one.claim.includes(name.replace(/able$/, 'ab'));
  });
  if (relevant.length === 0) return null;
  return { ...combineOutcomes(relevant), isDoubted: Boolean(doubts?.reason) };
}

function combineOutcomes(verdicts: readonly Judgement[]): Expectation {
  const violations = verdicts.filter(({ outcome }) => outcome === 'violated').length;
  const isUnknown = verdicts.some(({ outcome }) => outcome === 'unknown');
  const outcome = violations > 0 ? 'violated' : isUnknown ? 'unknown' : 'holds';
  return { outcome, violations, isDoubted: false };
}

/** For a run whose claims name a model, but check something other than linearizability. */
function judgeOriginal(
  calls: readonly Operation[],
  model: AnyModel,
  settings: Settings,
): Expectation {
  const operations = calls.map((one) => {
    return { ...one, request: '', point: -1, ended: one.outcome === 'info' ? Infinity : one.ended };
  });
  const initial = Object.fromEntries(listInitialStates(calls, model, settings));
  const history = { model, operations, initial, notices: [] };
  return combineOutcomes(judgeKeys(history, { budget: BUDGET, omitsEvidence: true }));
}

function isModelOf(model: AnyModel, operations: readonly Operation[]): boolean {
  return operations.every(({ name }) => Object.hasOwn(model.operations, name));
}

function listInitialStates(
  calls: readonly Operation[],
  model: AnyModel,
  { initial = model.initial, initialByKey = {} }: Settings,
): [key: string, state: Json][] {
  return [...new Set(calls.map(({ key }) => key))].map((key) => {
    return [key, Object.hasOwn(initialByKey, key) ? (initialByKey[key] ?? null) : initial];
  });
}

/** The claims of a recorded history name its check. */
function guessSettings(
  { verdicts }: Recording,
  operations: readonly Operation[],
  isRecorded: boolean,
): Settings[] {
  const claims = verdicts.map(({ claim }) => claim);
  const [first = ''] = isRecorded ? claims : [];
  const consistency = { chosen: first, offered: [] };
  if (LEVELS.some((level) => level === first)) return [{ chosen: 'transactions', consistency }];
  if (WORKLOAD_NAMES.includes(first)) return [{ chosen: first }];
  const isJudged = appliesToObjects(first) || claims.some((one) => one.includes('linearizab'));
  const fitting = isJudged ? MODELS.filter((model) => isModelOf(model, operations)) : [];
  const names = fitting.map(({ name }) => name);
  return (names.length > 0 ? names : [NO_MODEL]).flatMap((chosen) =>
    [true, false].map((nilMeansEmpty) => {
      return { chosen, nilMeansEmpty, ...(appliesToObjects(first) && { consistency }) };
    }),
  );
}

interface Translation {
  readonly notes: readonly string[];
  readonly lines: readonly string[];
}

interface ExportSource {
  readonly trace: Trace;
  readonly operations: readonly Operation[];
  /** Only an imported Jepsen history has it. */
  readonly written: WrittenHistory | null;
  /** True for an imported history that was saved as a recording. */
  readonly isRecorded: boolean;
}

/**
 * @param first the calls that set the initial values
 * @param empty the value that replaces nil, if any
 */
function writeLines(
  { trace, written, isRecorded }: ExportSource,
  calls: readonly PlacedCall[],
  first: readonly Call[],
  empty: string | null,
): Translation {
  if (written) {
    const { entries, keySource, notes } = written;
    return { notes, lines: prependCalls(entries, first, keySource) };
  }
  const rest = empty === null ? calls : calls.map((one) => ({ ...one, ...replaceNil(one, empty) }));
  const placed = first.map((call) => ({ ...call, begun: -1, ended: -1 }));
  return { notes: isRecorded ? [RECORDED] : [], lines: formatEntries(trace, [...placed, ...rest]) };
}

function translate(
  source: ExportSource,
  model: AnyModel,
  settings: Settings & { readonly writesNil: boolean },
): Result<Translation> {
  const { operations } = source;
  const { nilMeansEmpty = true, writesNil } = settings;
  const isStore = model.name === 'entry-store';
  const calls: PlacedCall[] = [];
  for (const operation of operations) {
    const call = isStore ? toRegisterCall(operation) : operation;
    if (!call) return err(`Jepsen’s models have nothing like the operation ${operation.name}.`);
    calls.push({ ...operation, ...call });
  }
  // A write of a guessed initial value would turn the guess into a fact.
  const states = settings.isInitialGuessed ? [] : listInitialStates(operations, model, settings);
  const reads = model.noun === 'register' ? ['read', 'get'] : ['read'];
  const readsNil = calls.some(
    ({ name, outcome, value }) => reads.includes(name) && outcome === 'ok' && value === null,
  );
  const empty =
    nilMeansEmpty && readsNil && !source.written ? findUnusedValue(calls, states) : null;
  const first = states
    .filter(([, state]) => writesNil || (state ?? empty) !== null)
    .flatMap(([key, state]) => listInitialCalls(model.name, key, state ?? empty));
  const isRefused = ({ name, outcome, error }: PlacedCall): boolean =>
    outcome === 'fail' && (isStore || (model.operations[name]?.refusals?.includes(error) ?? false));
  const notes = [
    isStore && 'The store’s calls are written as the read, write and cas of a register.',
    first.length > 0 && 'An extra process sets the initial values before all other calls.',
    empty !== null && `A read of nil says nothing in Knossos, so "${empty}" stands for nil.`,
    calls.some(isRefused) && 'Jepsen ignores a failed call, whatever its error says.',
  ].filter((note) => note !== false);
  const { notes: changes, lines } = writeLines(source, calls, first, empty);
  return ok({ notes: [...changes, ...notes], lines });
}

function findUnusedValue(calls: readonly PlacedCall[], states: readonly [string, Json][]): string {
  const used = new Set(calls.flatMap(({ args, value }) => [...Object.values(args), value]));
  for (const [, state] of states) used.add(state);
  let name = 'empty';
  for (let number = 2; used.has(name); number++) name = `empty-${number}`;
  return name;
}

function toExported(given: readonly string[], lines: readonly string[]): Exported {
  const notes = given.map(escapeControls);
  return { text: [...notes.map((note) => `; ${note}`), ...lines].join('\n'), notes };
}
