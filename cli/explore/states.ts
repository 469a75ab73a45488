/** What a search through states has found, told: to a program, or to a person. */
import { assert } from '../../sim-core/base/assert.ts';
import { allOf, count, grouped } from '../../sim-core/base/numbers-in-words.ts';
import type { ClaimKind } from '../../sim-core/checkers/claim.ts';
import { auditSearch } from '../../sim-core/explore/states/audit.ts';
import { describeVacuity, MISSED_BY_SEARCH } from '../../sim-core/explore/states/report.ts';
import { MEGABYTE, MOST_BYTES } from '../../sim-core/explore/states/report.ts';
import type { Finding, SearchAnswer, SearchReport } from '../../sim-core/explore/states/report.ts';
import { alikeWithin } from '../../sim-core/explore/states/symmetry.ts';
import { budgetWords } from '../../sim-core/run/budgets.ts';
import { footingWords } from '../../sim-core/run/footing.ts';
import { doubtsOf } from '../../sim-core/run/footings.ts';
import { writeLink } from '../../sim-core/run/link.ts';
import { describeObservation, isObservation } from '../../sim-core/run/observation.ts';
import { runBuilt } from '../../sim-core/run/run.ts';
import { stepsTold } from '../../sim-core/run/step-words.ts';
import { stepsRun } from '../../sim-core/run/steps.ts';
import type { VerdictFlags } from '../../sim-core/run/verdict-flags.ts';
import { ENGINE_FORMAT } from '../../sim-core/trace/fingerprint.ts';
import { openTrace } from '../../sim-core/trace/trace.ts';
import { json, type Answer } from '../answer.ts';
import { indented, table, type Terminal } from '../terminal.ts';
import type { Asked, Subject } from './asked.ts';
import { concludeExplore, type ClaimResult } from './exit-code.ts';

export interface Found extends SearchAnswer {
  /** Only one machine knows it, and it is only told where that one's memory ran out. */
  readonly varying?: SearchReport['varying'];
}

export interface Telling {
  readonly asked: Asked;
  readonly subject: Subject;
  readonly isJson: boolean;
  readonly terminal: Terminal;
}

/** A finding; a violation with the run that shows it; `doubt`: why that it holds says little. */
type Told = Finding &
  VerdictFlags & {
    readonly kind: ClaimKind;
    readonly run?: ShortestRun;
    readonly doubt?: string;
  };

interface ShortestRun {
  readonly told: readonly string[];
  /** The verdict's. */
  readonly sentence: string;
  readonly witness: readonly number[];
  /** Null for a model: the page has none. */
  readonly link: string | null;
}

export function statesAnswer(searched: Found, telling: Telling): Answer {
  const found = auditSearch(telling.subject.config, searched);
  const claims = found.findings.map((finding) => toldOf(finding, found, telling));
  const out = (telling.isJson ? asJson : asText)(found, claims, telling);
  const concluded = concludeExplore(out, claims.map(classify), telling.asked.options.claims);
  return concluded.exit === 0 && found.reach === 'memory' ? { ...concluded, exit: 2 } : concluded;
}

function classify({ claim, outcome, exercised, observation }: Told): ClaimResult {
  if (exercised === false) return { claim, status: 'not exercised' };
  return { claim, status: observation ? 'observation' : outcome };
}

function asJson(found: Found, claims: readonly Told[], telling: Telling): string {
  const { id: scenario, variant, size } = telling.asked;
  const { reach, states, depth, widths, budgets, isSymmetric, hasReadings, hasPrompt } = found;
  const what = { scenario, variant, ...(size === null ? {} : { size }) };
  const how = { smallest: telling.subject.isSmallest, isSymmetric, hasReadings, hasPrompt };
  const { endless } = telling.subject.config;
  const all = { ...what, reach, states, depth, widths, budgets, endless, ...how, claims };
  return json({ ...all, asymmetry: found.asymmetry });
}

function toldOf(finding: Finding, { seed }: Found, { asked, subject }: Telling): Told {
  const { config, isSmallest, scenario } = subject;
  const kind = config.claims.find(({ name }) => name === finding.claim)?.kind ?? 'always';
  const { id, variant } = asked;
  const isObserved = scenario !== null && isObservation(scenario.lesson, variant, finding.claim);
  const flags: VerdictFlags = isObserved ? { observation: true } : {};
  if (finding.outcome === 'holds' && finding.vacuity) {
    const doubt = describeVacuity(finding.vacuity, finding.hint);
    return { ...finding, kind, exercised: false, ...flags, doubt };
  }
  if (finding.outcome !== 'violated') {
    const isTold = scenario !== null && finding.outcome === 'holds';
    const doubt = isTold ? doubtsOf(scenario, variant)[finding.claim] : undefined;
    return { ...finding, kind, ...flags, ...(doubt === undefined ? {} : { doubt }) };
  }
  const plain = { scenario: id, variant, parameters: {}, seed, interventions: [] };
  const spec = stepsRun(plain, finding.steps, isSmallest ? { smallest: true } : {});
  const { trace, verdicts, fingerprint } = runBuilt(config, spec, { record: true });
  const verdict = verdicts.find(({ claim }) => claim === finding.claim);
  assert(trace !== null && verdict !== undefined, 'a shortest run is recorded, and judged');
  const guide = scenario?.family ? { guide: scenario.family.guide } : {};
  const told = stepsTold(openTrace({ ...trace, ...guide })).map(({ sentence }) => sentence);
  const link = scenario && writeLink({ spec, view: {}, fingerprint, format: ENGINE_FORMAT });
  const sentence = verdict.outcome === 'violated' ? verdict.sentence : NOT_WITH_TIME;
  return { ...finding, kind, ...flags, run: { told, sentence, witness: verdict.witness, link } };
}

const NOT_WITH_TIME = 'These steps violate it only while the clocks that charts read stand still.';

function asText(found: Found, claims: readonly Told[], telling: Telling): string {
  const { asked, subject, terminal } = telling;
  const { ink, width } = terminal;
  const nodes = allOf(subject.config.nodes.map(({ name }) => name));
  const smallest = subject.scenario && subject.isSmallest ? 'its smallest configuration, ' : '';
  const facts = factsOf(found, telling).map(([name, words]) => [ink.soft(name), words]);
  const rows = claims.map((one) => rowOf(one, found, terminal));
  const shown = claims.filter(({ observation }) => !observation || asked.options.claims);
  const runs = shown.flatMap((one) => (one.run ? [runWords(one, one.run, terminal)] : []));
  return [
    `${asked.id}, ${asked.variant}: ${smallest}${nodes}`,
    indented(table(rows, width - 2), 2),
    indented(table(facts, width - 2), 2),
    ...runs,
  ].join('\n\n');
}

function rowOf(one: Told, found: Found, { ink }: Terminal): string[] {
  const { claim, kind } = one;
  if (one.outcome === 'not judged') return [ink.unsure('? not judged'), claim, one.why];
  if (one.exercised === false) return [ink.unsure('– not exercised'), claim, one.doubt ?? ''];
  if (one.outcome === 'violated') {
    if (one.observation) return [ink.soft('○ observation'), claim, describeObservation(kind)];
    const shortest = `in ${count(one.steps.length, 'step')}, and in no fewer within the budgets`;
    const proven = one.atRest ? `at the end of a run: ${shortest}` : shortest;
    const walked = `in ${count(one.steps.length, 'step')}. ${MISSED_BY_SEARCH}`;
    const ending = one.missedBySearch ? walked : proven;
    return [ink.bad(kind === 'never' ? '✕ happens' : '✕ violated'), claim, ending];
  }
  const { reach, states, depth, budgets } = found;
  const isAll = reach === 'all';
  const far = footingWords({ on: isAll ? 'all states' : 'depth', states, depth, budgets });
  const mark = kind !== 'never' ? 'holds' : isAll ? 'never' : 'not';
  const where = one.atRest ? `wherever a run is over, ${far}` : far;
  const words = one.doubt === undefined ? where : `${where}. ${one.doubt}`;
  return [isAll ? ink.good(`✓ ${mark}`) : ink.unsure(`… ${mark}`), claim, words];
}

function factsOf(found: Found, telling: Telling): (readonly [string, string])[] {
  const { budgets, isSymmetric, hasReadings, hasPrompt } = found;
  const { endless, patient = [], script } = telling.subject.config;
  const facts: (readonly [string, string | false])[] = [
    ['states', statesWords(found, telling)],
    ['budgets', `${budgetWords(budgets)}${script.length > 0 ? '; besides its script' : ''}`],
    ['left out', endless.length > 0 && allOf(endless.map(leftOutWords))],
    ['patient', patient.length > 0 && `${allOf(patient)}: only when nothing else can happen`],
    ['prompt', hasPrompt && 'some messages and timers come at once, and in no other order'],
    ['alike', isSymmetric && alikeWithin(telling.subject.config, budgets).map(allOf).join('; ')],
    ['not alike', found.asymmetry ?? false],
    ['script', script.length > 0 && 'its faults strike at any moment after what they wait for'],
    ['readings', hasReadings && 'where a step reads a clock or luck, one value was tried'],
  ];
  return facts.flatMap(([name, words]) => (words === false ? [] : [[name, words] as const]));
}

function leftOutWords(name: string): string {
  if (name.startsWith('>:')) return `every message ${name.slice(2)}`;
  return name.includes('>') ? `the messages ${name}` : `the time-out ${name}`;
}

function statesWords({ reach, states, depth, varying }: Found, { asked }: Telling): string {
  const steps = count(depth, 'step');
  if (reach === 'all') return `all ${grouped(states)}; the farthest is ${steps} away`;
  const far = `${grouped(states)}, with all runs of up to ${steps}; longer ones were not looked at`;
  if (reach !== 'memory') return far;
  const most = (asked.options.mostBytes ?? MOST_BYTES) / MEGABYTE;
  const why = varying
    ? ` What differs most is ${varying.field}: ${grouped(varying.values)} values.`
    : '';
  const help = 'What would help: smaller budgets, one --claim, more --memory, or --seeds 10000.';
  return `${far}. ${most} MB were not enough for more.${why} ${help}`;
}

function runWords({ claim, observation }: Told, run: ShortestRun, terminal: Terminal): string {
  const { told, sentence, link } = run;
  const { ink, width } = terminal;
  const steps = told.map((step, place) => [ink.soft(String(place + 1).padStart(2)), step]);
  const mark = observation ? ink.soft(' ○') : ink.bad(' ✕');
  const lines = [table([...steps, [mark, sentence]], width - 2), ...(link ? [link] : [])];
  return `${claim}\n${indented(lines.join('\n'), 2)}`;
}
