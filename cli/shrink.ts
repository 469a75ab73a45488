/** `lightcone shrink <link>`: shrinks a failing run to a minimal counterexample. */
import { relative, sep } from 'node:path';
import { count, formatNumber } from '../sim-core/base/format.ts';
import { printable } from '../sim-core/base/quoted.ts';
import { ok, err, type Result } from '../sim-core/base/result.ts';
import { formatTime } from '../sim-core/base/time.ts';
import { generateTest } from '../sim-core/explore/generate-test.ts';
import { startMinimizing, DEFAULT_STATES } from '../sim-core/explore/minimize.ts';
import type { MinimizeReport, MinimizeOptions } from '../sim-core/explore/minimize.ts';
import { NOTHING_FAILS, DEFAULT_SEEDS } from '../sim-core/explore/shrink.ts';
import { isPerturbed } from '../sim-core/explore/shrink/readability.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { run } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/lesson/scenario.ts';
import { describeSteps, openGuidedTrace } from '../sim-core/run/describe-steps.ts';
import { flagVerdict } from '../sim-core/lesson/verdict-flags.ts';
import { writeLink } from '../sim-core/spec/link.ts';
import { ENGINE_FORMAT } from '../sim-core/trace/fingerprint.ts';
import { commandResult, toJson, inputError, type CommandResult } from './command-result.ts';
import { readCount, readArguments, type Arguments } from './arguments.ts';
import { readLinkArgument } from './replay.ts';
import { formatVerdictRow } from './report.ts';
import { indent, formatTable, type Ink, type Terminal } from './terminal.ts';

const MAX_SEEDS = 1000;
const MAX_STATES = 100_000_000;

/** @param family returns the file that defines an outside scenario, or null for a built-in one */
export function shrink(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
  family: (scenario: Scenario) => string | null = () => null,
): CommandResult {
  const read = readArguments(args, {
    switches: ['json', 'test'],
    values: ['claim', 'seeds', 'states'],
  });
  if (!read.ok) return inputError(read.error);
  const options = readOptions(read.value);
  if (!options.ok) return inputError(options.error);
  const named = readLinkArgument(read.value.names);
  if (!named.ok) return inputError(named.error);
  const { spec, view } = named.value.link;
  const prepared = prepareRun(scenarios, spec);
  if (!prepared.ok) return inputError(prepared.error);
  const { scenario, skipped } = prepared.value;
  const errors = skipped.map(({ sentence }) => sentence);
  const startShrinking = (more: MinimizeOptions) => {
    return startMinimizing(scenario, prepared.value.spec, { ...more, ...options.value });
  };
  // Prefers the claim that is selected in the link, if the run violates it.
  const selected = view.claim === undefined ? null : startShrinking({ claim: view.claim });
  const minimizer = selected?.ok ? selected : startShrinking({});
  if (!minimizer.ok) {
    return {
      out: '',
      errors: [...errors, minimizer.error],
      exit: minimizer.error === NOTHING_FAILS ? 1 : 2,
    };
  }
  while (minimizer.value.advance()) terminal.progress(describeProgress(minimizer.value.report()));
  terminal.progress('');
  const shortest = minimizer.value.report();
  if (!read.value.switches.has('test')) {
    const report = buildReport(scenario, shortest);
    const out = read.value.switches.has('json') ? toJson(report) : formatText(report, terminal);
    return { ...commandResult(out), errors };
  }
  const file = family(scenario);
  const from = file === null ? undefined : `./${relative('.', file).replaceAll(sep, '/')}`;
  const test = generateTest(
    scenario,
    shortest.spec,
    shortest.claim,
    from?.replace(/^\.\/\.\./, '..'),
  );
  return { ...commandResult(test), errors };
}

function readOptions(read: Arguments): Result<MinimizeOptions> {
  if (read.switches.size > 1) return err('Choose one of --json and --test.');
  const seeds = readCount(read, 'seeds', MAX_SEEDS, DEFAULT_SEEDS);
  if (!seeds.ok) return seeds;
  const isNone = read.values.get('states') === '0';
  const states = isNone ? ok(0) : readCount(read, 'states', MAX_STATES, DEFAULT_STATES);
  if (!states.ok) return states;
  const claim = read.values.get('claim');
  return ok({
    seeds: seeds.value,
    states: states.value,
    ...(claim === undefined ? {} : { claim }),
  });
}

function describeProgress({ steps, progress, search }: MinimizeReport): string {
  const soFar = count(steps.length, 'step');
  if (search === null) return `Shrinking: ${soFar} so far, ${Math.floor(100 * progress)}%`;
  const { depth, states } = search;
  return `${soFar}. Searching for a shorter run: depth ${depth}, ${formatNumber(states)} states`;
}

/** Builds the report, in the form that `--json` prints. */
function buildReport(scenario: Scenario, shortest: MinimizeReport) {
  const { spec, claim, steps, search, isProven, isGivenUp } = shortest;
  const result = run(scenario, spec, { record: true });
  const trace = openGuidedTrace(scenario, result);
  const { events, fingerprint, verdicts } = result;
  const verdict = verdicts.find((one) => one.claim === claim);
  // On a linear time axis, a few quick steps after a long wait are hard to see.
  const view = { claim, axis: 'warped' };
  return {
    scenario: spec.scenario,
    variant: spec.variant,
    seed: spec.seed,
    claim,
    before: shortest.before,
    seedsTried: shortest.seedsTried,
    events,
    steps: describeSteps(trace, steps.length).map(({ sentence, event }, index) => {
      return { step: steps[index], sentence, event, at: trace.at(event) };
    }),
    verdict: verdict && { ...verdict, ...flagVerdict(verdict, scenario.lesson, spec.variant) },
    shorter: {
      isProven,
      isGivenUp,
      sentence: shortest.shorter,
      ...(search && { depth: search.depth, states: search.states, budgets: search.budgets }),
    },
    fingerprint,
    link: writeLink({ spec, view, fingerprint, format: ENGINE_FORMAT }),
  };
}

type ShrinkReport = ReturnType<typeof buildReport>;

function formatText(report: ShrinkReport, { ink, width }: Terminal): string {
  const { steps, before, verdict, shorter } = report;
  const rows = formatSteps(report, ink);
  const size = (steps: number, events: number) => `${count(steps, 'step')}, ${events} events`;
  const seeds = `the best of ${count(report.seedsTried, 'failing seed')}`;
  const advice = shorter.isGivenUp ? ` ${ADVICE}` : '';
  const facts = [
    [ink.soft('before'), size(before.steps, before.events)],
    [ink.soft('after'), `${size(steps.length, report.events)} (${seeds}); * marks the witness`],
    [ink.soft('shorter'), shorter.sentence + advice],
    [ink.soft('link'), report.link],
  ];
  const tables = [
    rows,
    verdict ? [formatVerdictRow(verdict, ink, verdict.observation)] : [],
    facts,
  ];
  return [
    `${report.scenario}, ${report.variant}, seed ${report.seed}`,
    ...tables
      .filter(({ length }) => length > 0)
      .map((one) => indent(formatTable(one, width - 2), 2)),
  ].join('\n\n');
}

/** With more steps than this, only faults and witness steps are listed. The rest are counted. */
const MAX_ROWS = 70;

function formatSteps({ steps, verdict }: ShrinkReport, ink: Ink): string[][] {
  const marked = steps.map((one, index) => {
    const until = steps[index + 1]?.event ?? Infinity;
    const isWitness =
      verdict?.witness.some((event) => one.event <= event && event < until) ?? false;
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
