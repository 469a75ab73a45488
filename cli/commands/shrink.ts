/** `lightcone shrink`: finds a minimal counterexample from a failing run or a protocol's file. */
import { relative, sep } from 'node:path';
import { assert } from '../../sim-core/base/assert.ts';
import { count, formatNumber } from '../../sim-core/base/text/format.ts';
import { printable } from '../../sim-core/base/text/quoted.ts';
import { err, ok, type Problem, type Result } from '../../sim-core/base/result.ts';
import { formatTime } from '../../sim-core/base/time.ts';
import { runJob } from '../../sim-core/jobs/execute.ts';
import { generateTest } from '../../sim-core/jobs/generate-test.ts';
import type { JobOptions } from '../../sim-core/jobs/schemas.ts';
import { isModelId } from '../../sim-core/spec/model-id.ts';
import {
  DEFAULT_SEEDS,
  DEFAULT_STATES,
  SEEDS_TO_TRY,
  type MinimizeReport,
} from '../../sim-core/reports/search.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { getDisplayName } from '../../sim-core/lesson/protocol-names.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { flagVerdict } from '../../sim-core/lesson/words/verdict-flags.ts';
import { findTiming, replayExample } from '../../sim-core/run/steps/example.ts';
import { isPerturbed } from '../../sim-core/spec/steps.ts';
import { writeRunLink } from '../../sim-core/spec/link.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import { parseSpec, type PartialSpec } from '../../sim-core/spec/schema.ts';
import {
  commandResult,
  toJson,
  inputError,
  type CommandResult,
} from '../terminal/command-result.ts';
import {
  parseNumber,
  readArguments,
  readCount,
  readStateLimit,
  type Arguments,
} from '../input/arguments.ts';
import { getOptions } from '../input/command-options.ts';
import { formatCommand, toArgument } from '../protocol/format-command.ts';
import { getOrigin, quoteLine } from '../protocol/load.ts';
import { readEffort } from '../protocol/read-effort.ts';
import { readParameters, toParameterFlags } from '../input/read-parameters.ts';
import { readLinkArgument } from '../input/link-argument.ts';
import { formatVerdictRow } from '../terminal/report.ts';
import {
  formatFacts,
  type Fact,
  formatBlock,
  withProgress,
  type Ink,
  type Terminal,
} from '../terminal/terminal.ts';

const MAX_SEEDS = 1000;

type ShrinkLimits = Omit<JobOptions<'shrink'>, 'from'>;

interface ShrinkContext {
  readonly read: Arguments;
  readonly options: ShrinkLimits;
  readonly terminal: Terminal;
  readonly family: (scenario: Scenario) => string | null;
}

/** @param family returns the file that defines an outside scenario, or null for a built-in one */
export function shrink(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
  family: ShrinkContext['family'] = () => null,
): CommandResult {
  const fromFile = scenarios.find((scenario) => getOrigin(scenario)?.file);
  const read = readArguments(args, getOptions('shrink'));
  if (!read.ok) return inputError(read);
  const options = readOptions(read.value);
  if (!options.ok) return inputError(options);
  const context = { read: read.value, options: options.value, terminal, family };
  return fromFile ? shrinkFile(fromFile, context) : shrinkLink(scenarios, context);
}

function shrinkLink(scenarios: readonly Scenario[], context: ShrinkContext): CommandResult {
  const { read, options, terminal } = context;
  const stray = ['variant', 'param', 'seed', 'effort'].find(
    (option) => read.values.has(option) || read.lists.has(option),
  );
  if (stray) return inputError(`--${stray} applies only to a protocol’s file, such as ./mine.ts.`);
  const named = readLinkArgument(read.names);
  if (!named.ok) return inputError(named);
  const { spec, view } = named.value.link;
  const prepared = prepareRun(scenarios, spec);
  if (!prepared.ok) return inputError(prepared);
  const { scenario, skipped } = prepared.value;
  const errors = skipped.map(({ sentence }) => sentence);
  const request = { job: 'shrink', from: 'run', spec: prepared.value.spec, ...options } as const;
  const found = withProgress(terminal, (show) => {
    // Prefers the claim that is selected in the link, if the run violates it.
    const selected =
      view.claim === undefined ? null : runJob({ claim: view.claim, ...request }, [scenario], show);
    return selected?.ok ? selected : runJob(request, [scenario], show);
  });
  if (!found.ok) return refuse(found, scenario, request.spec, errors);
  assert(found.value.report !== null, 'a failing run has a counterexample');
  return { ...commandResult(format(scenario, found.value.report, context)), errors };
}

function shrinkFile(scenario: Scenario, context: ShrinkContext): CommandResult {
  const { read, options, terminal } = context;
  if (read.names.length > 1) return inputError('Shrink one protocol at a time.');
  const variant = read.values.get('variant');
  const typedSeed = parseNumber(read.values.get('seed'));
  const parameters = readParameters(read, []);
  if (!parameters.ok) return inputError(parameters);
  const spec = parseSpec({
    scenario: PROTOCOL_ID,
    parameters: parameters.value,
    ...(variant !== undefined && { variant }),
    ...(typedSeed !== undefined && { seed: typedSeed }),
  });
  if (!spec.ok) return inputError(spec);
  const effort = readEffort(read);
  if (!effort.ok) return inputError(effort);
  const limits = { ...options, effort: effort.value, fixesParameters: true };
  const request = { job: 'shrink', from: 'any', spec: spec.value, ...limits } as const;
  const found = withProgress(terminal, (show) => runJob(request, [scenario], show));
  if (!found.ok) return refuse(found, scenario, spec.value);
  if (found.value.report) return commandResult(format(scenario, found.value.report, context));
  const search = options.states === 0 ? '' : ' or the search';
  const tried = `${formatNumber(SEEDS_TO_TRY)} seeds${search}`;
  const advice = 'To look further, raise --effort, --states, or the budgets in sim.explore.';
  const error = `No violation was found by ${tried}, so there is nothing to shrink. ${advice}`;
  return { out: '', errors: [error], code: 'no-violation', exit: 1 };
}

/** For a user's protocol, adds a command that looks for another failing run. */
function refuse(
  { error, code, line }: Problem,
  scenario: Scenario,
  { variant, parameters }: PartialSpec,
  notices: readonly string[] = [],
): CommandResult {
  const origin = getOrigin(scenario);
  const errors = [...notices, error];
  const flags = [
    ...(variant === undefined ? [] : ['--variant', variant]),
    ...toParameterFlags(parameters),
  ];
  if (
    origin &&
    (code === 'no-violation' || code === 'other-violation' || code === 'not-shrinkable')
  ) {
    const command = formatCommand('check', toArgument(origin), ...flags);
    errors.push(`To find other failing runs, and a link to each, run: ${command} --json`);
  }
  if (isModelId(scenario.lesson.id) && code === 'no-violation') {
    const command = formatCommand('explore', scenario.lesson.id, ...flags);
    errors.push(`To search all runs for a minimal counterexample, run: ${command}`);
  }
  return { out: '', errors, code, line, exit: code === 'no-violation' ? 1 : 2 };
}

function format(scenario: Scenario, shortest: MinimizeReport, context: ShrinkContext): string {
  const { read, terminal, family } = context;
  if (read.switches.has('test')) {
    const origin = getOrigin(scenario);
    const file = origin ? origin.file : family(scenario);
    const path = file === null ? undefined : `./${relative('.', file).replaceAll(sep, '/')}`;
    return generateTest(scenario, shortest.spec, shortest.claim, path?.replace(/^\.\/\.\./, '..'));
  }
  const report = buildReport(scenario, shortest);
  return read.switches.has('json') ? toJson(report) : formatText(report, scenario, terminal);
}

function readOptions(read: Arguments): Result<ShrinkLimits> {
  if (read.switches.size > 1) return err('Choose one of --json and --test.');
  const seeds = readCount(read, 'seeds', MAX_SEEDS, DEFAULT_SEEDS);
  if (!seeds.ok) return seeds;
  const states = readStateLimit(read, DEFAULT_STATES);
  if (!states.ok) return states;
  const claim = read.values.get('claim');
  return ok({
    seeds: seeds.value,
    states: states.value,
    ...(claim === undefined ? {} : { claim }),
  });
}

/** Builds the report, in the form that `--json` prints. */
function buildReport(scenario: Scenario, shortest: MinimizeReport) {
  const { spec, claim, steps, search, isProven, isGivenUp } = shortest;
  const { result, verdict, trace, ...described } = replayExample(scenario, shortest, steps.length);
  const { events, fingerprint } = result;
  // The Elastic axis gives each step a column.
  const view = { claim, axis: 'story' };
  return {
    scenario: spec.scenario,
    variant: spec.variant,
    seed: spec.seed,
    claim,
    before: shortest.before,
    seedsTried: shortest.seedsTried,
    ...(shortest.isGuided && { isGuided: true }),
    events,
    steps: described.steps.map(({ sentence, event }, index) => {
      return { step: steps[index], sentence, event, at: trace.at(event) };
    }),
    verdict: { ...verdict, ...flagVerdict(verdict, scenario.lesson, spec.variant) },
    shorter: {
      isProven,
      isGivenUp,
      sentence: shortest.shorter,
      ...(search && { depth: search.depth, states: search.states, budgets: search.budgets }),
    },
    ...findTiming(scenario, shortest),
    fingerprint,
    link: writeRunLink(result, view),
  };
}

type ShrinkReport = ReturnType<typeof buildReport>;

function formatText(report: ShrinkReport, scenario: Scenario, terminal: Terminal): string {
  const { steps, before, verdict, shorter } = report;
  const { ink, width } = terminal;
  const size = (steps: number, events: number) => `${count(steps, 'step')}, ${events} events`;
  const seeds = `the best of ${count(report.seedsTried, 'failing seed')}`;
  const advice = shorter.isGivenUp && !report.isGuided ? ` ${ADVICE}` : '';
  const isSearched = report.seedsTried === 0;
  const seed = isSearched ? '' : `, seed ${report.seed}`;
  const origin = getOrigin(scenario);
  const [line] = origin ? quoteLine(verdict, origin) : [];
  const sizes: Fact[] = [
    ['before', size(before.steps, before.events)],
    ['after', `${size(steps.length, report.events)} (${seeds}); * marks the witness`],
  ];
  const method = report.isGuided ? 'the guided search' : 'model checking';
  const found: Fact = [
    'found',
    `${count(steps.length, 'step')}, by ${method}; * marks the witness`,
  ];
  const facts: Fact[] = [
    ['source', line?.trim()],
    ...(isSearched ? [found] : sizes),
    ['timing', report.timing && printable(report.timing.sentence)],
    ['shorter', shorter.sentence + advice],
    ['link', report.link],
    ['timed run', report.timing?.link],
  ];
  return [
    `${getDisplayName(scenario.lesson)}, ${report.variant}${seed}`,
    formatBlock(formatSteps(report, ink), width),
    formatBlock([formatVerdictRow(verdict, ink, verdict.observation)], width),
    formatTimedSteps(report, terminal),
    formatFacts(facts, terminal),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** The shrunk steps may be late, so the run that confirms them can have other times and steps. */
function formatTimedSteps({ steps, timing }: ShrinkReport, { ink, width }: Terminal): string {
  const timed = timing?.steps ?? [];
  const own = steps.slice(-timed.length);
  if (timed.every(({ at }, index) => at === own[index]?.at)) return '';
  const rows = timed.map(({ at, sentence }) => [ink.soft(formatTime(at)), printable(sentence)]);
  return `Within the declared times:\n${formatBlock(rows, width)}`;
}

/** With more steps than this, only faults and witness steps are listed. The rest are counted. */
const MAX_ROWS = 70;

function formatSteps({ steps, verdict }: ShrinkReport, ink: Ink): string[][] {
  const marked = steps.map((one, index) => {
    const until = steps[index + 1]?.event ?? Infinity;
    const isWitness = verdict.witness.some((event) => one.event <= event && event < until);
    const isListed = steps.length <= MAX_ROWS || isWitness || (one.step && isPerturbed(one.step));
    return { ...one, shows: isWitness, isTold: isListed };
  });
  return marked.flatMap(({ sentence, at, shows, isTold }, index) => {
    const number = `${index + 1}.`.padStart(String(steps.length).length + 1);
    const mark = shows ? ink.bad('*') : ' ';
    if (isTold) return [[`${number} ${mark}`, ink.soft(formatTime(at)), printable(sentence)]];
    if (marked[index - 1]?.isTold === false) return [];
    const next = marked.findIndex((one, later) => later > index && one.isTold);
    return [['', '', ink.soft(`… ${count((next < 0 ? steps.length : next) - index, 'step')}`)]];
  });
}

const ADVICE = 'Raise --states to search deeper, or --seeds to shrink more runs.';
