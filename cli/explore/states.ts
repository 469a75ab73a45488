/** Output of a state search, as text or JSON. */
import { assert } from '../../sim-core/base/assert.ts';
import { allOf, count, grouped } from '../../sim-core/base/numbers-in-words.ts';
import type { ClaimKind } from '../../sim-core/checkers/claim.ts';
import { auditSearch } from '../../sim-core/explore/states/audit.ts';
import { describeVacuity, MISSED_BY_SEARCH } from '../../sim-core/explore/states/report.ts';
import { MEGABYTE, MOST_BYTES } from '../../sim-core/explore/states/report.ts';
import type { Finding, SearchAnswer, SearchReport } from '../../sim-core/explore/states/report.ts';
import { alikeWithin } from '../../sim-core/explore/states/symmetry.ts';
import { budgetWords, type Budgets } from '../../sim-core/run/budgets.ts';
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
import { describeVerdict } from '../describe-verdict.ts';
import { indented, table, type Terminal } from '../terminal.ts';
import type { Asked, Subject } from './asked.ts';
import { concludeExplore, type ClaimResult } from './exit-code.ts';

export interface Found extends SearchAnswer {
  /** The field with the most values. Shards lack it, and it is shown only at the memory limit. */
  readonly varying?: SearchReport['varying'];
}

export interface Telling {
  readonly asked: Asked;
  readonly subject: Subject;
  readonly isJson: boolean;
  readonly terminal: Terminal;
}

/** A finding with its counterexample, if any. `doubt` explains why “holds” is weak evidence. */
type Told = Finding &
  VerdictFlags & {
    readonly kind: ClaimKind;
    readonly run?: ShortestRun;
    readonly doubt?: string;
  };

interface ShortestRun {
  readonly told: readonly string[];
  /** The verdict's explanation. */
  readonly sentence: string;
  readonly witness: readonly number[];
  /** Null for a standalone model, which the page cannot show. */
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
  const { disabled } = telling.subject.config;
  const all = { ...what, reach, states, depth, widths, budgets, endless: disabled, ...how, claims };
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
  assert(
    trace !== null && verdict !== undefined,
    'a minimal counterexample has a trace and a verdict',
  );
  const guide = scenario?.family ? { guide: scenario.family.guide } : {};
  const told = stepsTold(openTrace({ ...trace, ...guide })).map(({ sentence }) => sentence);
  const link = scenario && writeLink({ spec, view: {}, fingerprint, format: ENGINE_FORMAT });
  const sentence = verdict.outcome === 'violated' ? verdict.sentence : NOT_WITH_TIME;
  return { ...finding, kind, ...flags, run: { told, sentence, witness: verdict.witness, link } };
}

const NOT_WITH_TIME =
  'These steps violate the claim only if the clocks that the nodes read do not advance.';

function asText(found: Found, claims: readonly Told[], telling: Telling): string {
  const { asked, subject, terminal } = telling;
  const { ink, width } = terminal;
  const nodes = allOf(subject.config.nodes.map(({ name }) => name));
  const smallest = subject.scenario && subject.isSmallest ? 'minimal model with ' : '';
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
  if (one.outcome === 'not judged') return [ink.unsure('?'), claim, `not judged. ${one.why}`];
  const doubt = one.doubt === undefined ? '' : `. ${one.doubt}`;
  if (one.exercised === false) return [ink.unsure('–'), claim, `not exercised${doubt}`];
  if (one.outcome === 'violated') {
    if (one.observation) return [ink.soft('○'), claim, `observation: ${describeObservation(kind)}`];
    const verdict = kind === 'never' ? 'happens' : 'violated';
    const steps = count(one.steps.length, 'step');
    const where = one.atRest ? ' in a terminal state' : '';
    const minimal = `${verdict}${where} (minimal counterexample within the budgets: ${steps})`;
    const missed = `${verdict} (counterexample: ${steps}). ${MISSED_BY_SEARCH}`;
    return [ink.bad('✕'), claim, one.missedBySearch ? missed : minimal];
  }
  const { reach, states, depth, budgets } = found;
  const on = reach === 'all' ? 'all states' : 'depth';
  const verdict = describeVerdict(kind, { on, states, depth, budgets });
  const where = one.atRest ? '; checked only in terminal states' : '';
  return [reach === 'all' ? ink.good('✓') : ink.unsure('…'), claim, verdict + where + doubt];
}

function factsOf(found: Found, telling: Telling): (readonly [string, string])[] {
  const { budgets, isSymmetric, hasReadings, hasPrompt } = found;
  const { disabled, whenIdle = [], script } = telling.subject.config;
  const messages = disabled.filter(isMessage);
  const scripted = script.length > 0 ? '; plus the scripted faults' : '';
  const facts: (readonly [string, string | false])[] = [
    ['states', statesWords(found, telling)],
    ['budgets', describeBudgets(budgets, disabled) + scripted],
    ['disabled', messages.length > 0 && allOf(messages.map(leftOutWords))],
    ['when idle', whenIdle.length > 0 && `${allOf(whenIdle)}: only when nothing else can happen`],
    ['eager', hasPrompt && 'some messages and timers are handled immediately, in a fixed order'],
    [
      'symmetric',
      isSymmetric && alikeWithin(telling.subject.config, budgets).map(allOf).join('; '),
    ],
    ['asymmetric', found.asymmetry ?? false],
    ['script', script.length > 0 && 'scripted faults may occur at any time after their trigger'],
    [
      'readings',
      hasReadings && 'steps that read a clock or a random number were tried with one value',
    ],
  ];
  return facts.flatMap(([name, words]) => (words === false ? [] : [[name, words] as const]));
}

/** Lists disabled timers with the budgets, because each is a budget of zero. */
function describeBudgets(budgets: Budgets, disabled: readonly string[]): string {
  const timers = disabled.filter((name) => !isMessage(name)).map((name) => [name, 0] as const);
  const timeouts = { ...budgets.timeouts, ...Object.fromEntries(timers) };
  const others = timers.length > 0 && !('*' in timeouts) ? ', every other timer may fire' : '';
  return budgetWords({ ...budgets, timeouts }) + others;
}

function isMessage(name: string): boolean {
  return name.includes('>');
}

function leftOutWords(name: string): string {
  return name.startsWith('>:') ? `every ${name.slice(2)} message` : `the messages ${name}`;
}

function statesWords({ reach, states, depth, varying }: Found, { asked }: Telling): string {
  const steps = count(depth, 'step');
  if (reach === 'all')
    return `${grouped(states)}, all explored; the deepest is ${steps} from the start`;
  const far = `${grouped(states)}, in all runs of up to ${steps}; longer runs were not explored`;
  if (reach !== 'memory') return far;
  const most = (asked.options.mostBytes ?? MOST_BYTES) / MEGABYTE;
  const why = varying
    ? ` The field with the most distinct values is ${varying.field} (${grouped(varying.values)}).`
    : '';
  const help = 'Try smaller budgets, a single --claim, more --memory, or --seeds 10000.';
  return `${far}. The search reached the memory limit of ${most} MB.${why} ${help}`;
}

function runWords({ claim, observation }: Told, run: ShortestRun, terminal: Terminal): string {
  const { told, sentence, link } = run;
  const { ink, width } = terminal;
  const steps = told.map((step, place) => [ink.soft(String(place + 1).padStart(2)), step]);
  const mark = observation ? ink.soft(' ○') : ink.bad(' ✕');
  const lines = [table([...steps, [mark, sentence]], width - 2), ...(link ? [link] : [])];
  return `${claim}\n${indented(lines.join('\n'), 2)}`;
}
