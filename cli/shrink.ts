/** `lightcone shrink <link>`: shrinks a failing run to a minimal counterexample. */
import { relative, sep } from 'node:path';
import { count, grouped } from '../sim-core/base/numbers-in-words.ts';
import { printable } from '../sim-core/base/quoted.ts';
import { ok, wrong, type Result } from '../sim-core/base/result.ts';
import { timeWords } from '../sim-core/base/time.ts';
import { testText } from '../sim-core/explore/as-test.ts';
import { shortening, USUAL_STATES } from '../sim-core/explore/shortest.ts';
import type { Shortest, ShortestOptions } from '../sim-core/explore/shortest.ts';
import { NOTHING_FAILS, USUAL_SEEDS } from '../sim-core/explore/shrink.ts';
import { isTrouble } from '../sim-core/explore/shrink/reading.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { run } from '../sim-core/run/run.ts';
import type { Scenario } from '../sim-core/run/scenario.ts';
import { stepsTold, toldTrace } from '../sim-core/run/step-words.ts';
import { flagVerdict } from '../sim-core/run/verdict-flags.ts';
import { writeLink } from '../sim-core/run/link.ts';
import { ENGINE_FORMAT } from '../sim-core/trace/fingerprint.ts';
import { answer, json, refusal, type Answer } from './answer.ts';
import { countOf, readArguments, type Arguments } from './arguments.ts';
import { linkAmong } from './replay.ts';
import { verdictRow } from './report.ts';
import { indented, table, type Ink, type Terminal } from './terminal.ts';

const MOST_SEEDS = 1000;
const MOST_STATES = 100_000_000;

/** @param family returns the file that defines an outside scenario, or null for a built-in one */
export function shrink(
  args: readonly string[],
  scenarios: readonly Scenario[],
  terminal: Terminal,
  family: (scenario: Scenario) => string | null = () => null,
): Answer {
  const read = readArguments(args, {
    switches: ['json', 'test'],
    values: ['claim', 'seeds', 'states'],
  });
  if (!read.ok) return refusal(read.error);
  const options = optionsIn(read.value);
  if (!options.ok) return refusal(options.error);
  const named = linkAmong(read.value.names);
  if (!named.ok) return refusal(named.error);
  const { spec, view } = named.value.link;
  const prepared = prepareRun(scenarios, spec);
  if (!prepared.ok) return refusal(prepared.error);
  const { scenario, skipped } = prepared.value;
  const errors = skipped.map(({ sentence }) => sentence);
  const begin = (more: ShortestOptions) => {
    return shortening(scenario, prepared.value.spec, { ...more, ...options.value });
  };
  // Prefers the claim that is selected in the link, if the run violates it.
  const lit = view.claim === undefined ? null : begin({ claim: view.claim });
  const begun = lit?.ok ? lit : begin({});
  if (!begun.ok) {
    return {
      out: '',
      errors: [...errors, begun.error],
      exit: begun.error === NOTHING_FAILS ? 1 : 2,
    };
  }
  while (begun.value.advance()) terminal.progress(progressWords(begun.value.report()));
  terminal.progress('');
  const shortest = begun.value.report();
  if (!read.value.switches.has('test')) {
    const told = tell(scenario, shortest);
    const out = read.value.switches.has('json') ? json(told) : asText(told, terminal);
    return { ...answer(out), errors };
  }
  const file = family(scenario);
  const from = file === null ? undefined : `./${relative('.', file).replaceAll(sep, '/')}`;
  const test = testText(scenario, shortest.spec, shortest.claim, from?.replace(/^\.\/\.\./, '..'));
  return { ...answer(test), errors };
}

function optionsIn(read: Arguments): Result<ShortestOptions> {
  if (read.switches.size > 1) return wrong('Choose one of --json and --test.');
  const seeds = countOf(read, 'seeds', MOST_SEEDS, USUAL_SEEDS);
  if (!seeds.ok) return seeds;
  const isNone = read.values.get('states') === '0';
  const states = isNone ? ok(0) : countOf(read, 'states', MOST_STATES, USUAL_STATES);
  if (!states.ok) return states;
  const claim = read.values.get('claim');
  return ok({
    seeds: seeds.value,
    states: states.value,
    ...(claim === undefined ? {} : { claim }),
  });
}

function progressWords({ steps, progress, search }: Shortest): string {
  const soFar = count(steps.length, 'step');
  if (search === null) return `Shrinking: ${soFar} so far, ${Math.floor(100 * progress)}%`;
  const { depth, states } = search;
  return `${soFar}. Searching for a shorter run: depth ${depth}, ${grouped(states)} states`;
}

/** Builds the report, in the form that `--json` prints. */
function tell(scenario: Scenario, shortest: Shortest) {
  const { spec, claim, steps, search, isProven, isGivenUp } = shortest;
  const result = run(scenario, spec, { record: true });
  const trace = toldTrace(scenario, result);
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
    steps: stepsTold(trace, steps.length).map(({ sentence, event }, place) => {
      return { step: steps[place], sentence, event, at: trace.at(event) };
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

type Told = ReturnType<typeof tell>;

function asText(told: Told, { ink, width }: Terminal): string {
  const { steps, before, verdict, shorter } = told;
  const rows = stepRows(told, ink);
  const size = (steps: number, events: number) => `${count(steps, 'step')}, ${events} events`;
  const seeds = `the best of ${count(told.seedsTried, 'failing seed')}`;
  const help = shorter.isGivenUp ? ` ${WHAT_HELPS}` : '';
  const facts = [
    [ink.soft('before'), size(before.steps, before.events)],
    [ink.soft('after'), `${size(steps.length, told.events)} (${seeds}); * marks the witness`],
    [ink.soft('shorter'), shorter.sentence + help],
    [ink.soft('link'), told.link],
  ];
  const tables = [rows, verdict ? [verdictRow(verdict, ink, verdict.observation)] : [], facts];
  return [
    `${told.scenario}, ${told.variant}, seed ${told.seed}`,
    ...tables.filter(({ length }) => length > 0).map((one) => indented(table(one, width - 2), 2)),
  ].join('\n\n');
}

/** With more steps than this, only faults and witness steps are listed. The rest are counted. */
const MOST_ROWS = 70;

function stepRows({ steps, verdict }: Told, ink: Ink): string[][] {
  const marked = steps.map((one, place) => {
    const until = steps[place + 1]?.event ?? Infinity;
    const shows = verdict?.witness.some((event) => one.event <= event && event < until) ?? false;
    const isTold = steps.length <= MOST_ROWS || shows || (one.step && isTrouble(one.step));
    return { ...one, shows, isTold };
  });
  return marked.flatMap(({ sentence, at, shows, isTold }, place) => {
    const number = `${place + 1}.`.padStart(String(steps.length).length + 1);
    const mark = shows ? ink.bad('*') : ' ';
    if (isTold) return [[`${number} ${mark}`, ink.soft(timeWords(at)), printable(sentence)]];
    if (marked[place - 1]?.isTold === false) return [];
    const next = marked.findIndex((one, later) => later > place && one.isTold);
    return [['', '', ink.soft(`… ${count((next < 0 ? steps.length : next) - place, 'step')}`)]];
  });
}

const WHAT_HELPS = 'Raise --states to search deeper, or --seeds to shrink more runs.';
