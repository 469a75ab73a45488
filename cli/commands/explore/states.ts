/** Output of a state search, as text or JSON. */
import { findWideModels } from '../../../scenarios/models/wide/all.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { formatList, count, formatNumber } from '../../../sim-core/base/text/format.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { getDetails } from '../../../sim-core/base/result.ts';
import type { JobResult } from '../../../sim-core/jobs/schemas.ts';
import { getDisplayName } from '../../../sim-core/lesson/protocol-names.ts';
import type { ClaimKind, VerdictDetails } from '../../../sim-core/checkers/claims/claim.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import {
  describeContinuation,
  describeFoundWithin,
  describeParameters,
  describeRecovery,
  describeVacuity,
  describeVarying,
  MISSED_BY_SEARCH,
  RECOVERY,
} from '../../../sim-core/reports/search.ts';
import { MEGABYTE, MAX_BYTES } from '../../../sim-core/reports/search.ts';
import type { Finding, SearchReport } from '../../../sim-core/reports/search.ts';
import { type Budgets, isMessage } from '../../../sim-core/lesson/budgets.ts';
import type { Timing } from '../../../sim-core/lesson/check-row.ts';
import { isModelId } from '../../../sim-core/spec/model-id.ts';
import { getStoredDoubts } from '../../../sim-core/run/display/claim-coverage.ts';
import { writeRunLink } from '../../../sim-core/spec/link.ts';
import { PROTOCOL_ID } from '../../../sim-core/spec/protocol-link.ts';
import {
  describeObservation,
  isObservationInSearch,
} from '../../../sim-core/lesson/observation.ts';
import type { VerdictFlags } from '../../../sim-core/lesson/words/verdict-flags.ts';
import { findTiming, replayExample } from '../../../sim-core/run/steps/example.ts';
import { toJson, type CommandResult } from '../../terminal/command-result.ts';
import { describeVerdict } from '../../terminal/describe-verdict.ts';
import {
  formatFacts,
  type Fact,
  formatBlock,
  indent,
  formatTable,
  type Terminal,
} from '../../terminal/terminal.ts';
import { describePublished, findPublishedCommand } from './published.ts';
import { type ExploreRequest, type SearchTarget } from './request.ts';
import { concludeExplore, concludeProtocol, type ClaimResult } from './exit-code.ts';
import {
  describeModelBudgets,
  describeDisabledMessages,
} from '../../../sim-core/lesson/words/describe-budgets.ts';

type SearchOutcome = SearchReport & Pick<JobResult<'explore'>, 'symmetric'>;

export interface ExploreContext {
  readonly asked: ExploreRequest;
  readonly subject: SearchTarget;
  readonly isJson: boolean;
  readonly terminal: Terminal;
}

/** A finding with its counterexample, if any. `doubt` explains why “holds” is weak evidence. */
type ClaimReport = Finding &
  VerdictFlags & {
    readonly kind: ClaimKind;
    readonly run?: Counterexample;
    readonly doubt?: string;
  };

export interface Counterexample extends VerdictDetails {
  /** One line per step. The name is a field of the JSON output, so it cannot change. */
  readonly told: readonly string[];
  /** The verdict's explanation. */
  readonly sentence: string;
  readonly witness: readonly number[];
  readonly link: string;
  readonly timing?: Timing;
}

export function reportSearch(
  { report, symmetric, examples }: JobResult<'explore'>,
  context: ExploreContext,
): CommandResult {
  const found = { ...report, symmetric };
  const claims = found.findings.map((finding) => buildClaimReport(finding, examples, context));
  const out = (context.isJson ? formatJson : formatText)(found, claims, context);
  const { subject, asked } = context;
  const results = claims.map(classify);
  const concluded = subject.config.derived
    ? concludeProtocol(out, { ...found, findings: claims }, subject.scenario, asked)
    : concludeExplore(out, results, asked.options.claims);
  return concluded.exit === 0 && found.reach === 'memory' ? { ...concluded, exit: 2 } : concluded;
}

function classify({ claim, outcome, exercised, observation }: ClaimReport): ClaimResult {
  if (exercised === false) return { claim, status: 'not exercised' };
  return { claim, status: observation ? 'observation' : outcome };
}

function formatJson(
  found: SearchOutcome,
  claims: readonly ClaimReport[],
  context: ExploreContext,
): string {
  const { id: scenario, variant, size } = context.asked;
  const { reach, states, depth, widths, budgets, isSymmetric, hasReadings, hasPrompt } = found;
  const identity = { scenario, variant, ...(size === null ? {} : { size }) };
  const searchFlags = {
    smallest: context.subject.isMinimalModel,
    isSymmetric,
    hasReadings,
    hasPrompt,
  };
  const { disabled, derived } = context.subject.config;
  const published = findPublishedCommand(context);
  const all = {
    ...identity,
    reach,
    states,
    depth,
    widths,
    budgets,
    endless: disabled,
    ...searchFlags,
    ...(derived && { parameters: derived.parameters }),
    ...(published && { published }),
    claims,
  };
  return toJson({ ...all, asymmetry: found.asymmetry });
}

export function buildClaimReport(
  finding: Finding,
  examples: JobResult<'explore'>['examples'],
  { asked, subject }: ExploreContext,
): ClaimReport {
  const { config, scenario } = subject;
  const kind = config.claims.find(({ name }) => name === finding.claim)?.kind ?? 'always';
  const { variant } = asked;
  const isObserved = isObservationInSearch(scenario.lesson, variant, finding.claim);
  const flags: VerdictFlags = isObserved ? { observation: true } : {};
  if (finding.outcome === 'holds' && finding.vacuity) {
    const doubt = describeVacuity(finding.vacuity, finding.hint);
    return { ...finding, kind, exercised: false, ...flags, doubt };
  }
  if (finding.outcome !== 'violated') {
    const canDoubt = finding.outcome === 'holds';
    const doubt = canDoubt ? getStoredDoubts(scenario, variant)[finding.claim] : undefined;
    return { ...finding, kind, ...flags, ...(doubt === undefined ? {} : { doubt }) };
  }
  const example = examples.find(({ claim }) => claim === finding.claim);
  assert(example !== undefined, 'every violation has a run');
  const { result, verdict, sentences: told } = replayExample(scenario, example);
  const link = writeRunLink(result);
  const sentence = verdict.outcome === 'violated' ? verdict.sentence : ONLY_WITH_STOPPED_CLOCKS;
  const details = { told, sentence, ...getDetails(verdict), witness: verdict.witness, link };
  return { ...finding, kind, ...flags, run: { ...details, ...findTiming(scenario, example) } };
}

const ONLY_WITH_STOPPED_CLOCKS =
  'These steps violate the claim only if the clocks that the nodes read do not advance.';

function formatText(
  found: SearchOutcome,
  claims: readonly ClaimReport[],
  context: ExploreContext,
): string {
  const { asked, subject, terminal } = context;
  const nodes = formatList(subject.config.nodes.map(({ name }) => name));
  const name = getDisplayName(subject.scenario.lesson);
  const isMinimal = !isModelId(asked.id) && subject.isMinimalModel && !subject.config.derived;
  const modelName = isMinimal ? 'minimal model with ' : '';
  const rows = claims.map((one) => formatRow(one, found, context));
  const shown = claims.filter(({ observation }) => !observation || asked.options.claims);
  const runs = shown.flatMap((one) =>
    one.run ? [formatCounterexample(one, one.run, terminal)] : [],
  );
  return [
    `${name}, ${asked.variant}: ${modelName}${nodes}`,
    formatBlock(rows, terminal.width),
    formatFacts(describeSearch(found, context), terminal),
    ...runs,
  ].join('\n\n');
}

function formatRow(one: ClaimReport, found: SearchOutcome, context: ExploreContext): string[] {
  const { claim, kind } = one;
  const { ink } = context.terminal;
  const isDerived = context.subject.config.derived !== undefined;
  if (isDerived && one.outcome === 'not judged') {
    return [ink.unsure('?'), claim, `not checked. ${printable(one.why)}`];
  }
  if (isDerived && one.observation) {
    if (one.outcome === 'violated') {
      return [ink.good('✓'), claim, `possible (shortest run: ${count(one.steps.length, 'step')})`];
    }
    const where = found.reach === 'all' ? 'in any state' : `up to depth ${found.depth}`;
    return [ink.unsure('–'), claim, `not reached ${where}${describeLimit(one)}`];
  }
  if (one.outcome === 'not judged') return [ink.unsure('?'), claim, `not judged. ${one.why}`];
  const doubt = one.doubt === undefined ? '' : `. ${one.doubt}`;
  if (one.exercised === false) return [ink.unsure('–'), claim, `not exercised${doubt}`];
  if (one.outcome === 'violated') {
    if (one.observation) return [ink.soft('○'), claim, `observation: ${describeObservation(kind)}`];
    const verdict = kind === 'never' ? 'happens' : 'violated';
    const steps = count(one.steps.length, 'step');
    const where = one.atRest ? ' in a terminal state' : '';
    const size = one.timed ? 'counterexample' : 'minimal counterexample within the budgets';
    const minimal = `${verdict}${where} (${size}: ${steps})`;
    const missed = `${verdict} (counterexample: ${steps}). ${MISSED_BY_SEARCH}`;
    const ending = one.continuation && describeContinuation(one.continuation);
    const other = printable(describeFoundWithin(one));
    if (ending)
      return [ink.bad('✕'), claim, `${verdict} (counterexample: ${steps}). ${ending}${other}`];
    return [ink.bad('✕'), claim, one.missedBySearch ? missed : minimal + (other && `.${other}`)];
  }
  const { reach, states, depth, budgets } = found;
  const on = reach === 'all' ? 'all states' : 'depth';
  const exemption = context.subject.scenario.family?.guide?.exemptions?.[claim];
  const verdict = one.canRecover
    ? describeRecovery(states)
    : describeVerdict(kind, { on, states, depth, budgets }, exemption);
  const where = one.atRest ? '; checked only in terminal states' : '';
  return [
    reach === 'all' ? ink.good('✓') : ink.unsure('…'),
    claim,
    verdict + where + doubt + describeLimit(one),
  ];
}

function describeLimit(finding: Finding): string {
  if (finding.outcome !== 'holds') return '';
  const notes = [finding.canRecover && RECOVERY, finding.limit].filter(Boolean).join(' ');
  return notes && `. ${printable(notes)}`;
}

/** The limits of a model, which every search of it has. */
export function describeModel(model: MinimalModel, budgets: Budgets): Fact[] {
  const { disabled, whenIdle = [], script, derived } = model;
  const scripted = script.length > 0 ? '; plus the scripted faults' : '';
  return [
    ['parameters', describeParameters(derived?.parameters)],
    ['budgets', describeModelBudgets(budgets, disabled) + scripted],
    ['disabled', formatList(disabled.filter(isMessage).map(describeDisabledMessages))],
    [
      'when idle',
      whenIdle.length > 0 && `${formatList(whenIdle)}: only when nothing else can happen`,
    ],
  ];
}

export const ONE_READING = 'steps that read a clock or a random number were tried with one value';

function describeSearch(found: SearchOutcome, context: ExploreContext): Fact[] {
  const { budgets, isSymmetric, hasReadings, hasPrompt } = found;
  const { config } = context.subject;
  return [
    ['states', describeStates(found, context)],
    ...describePublished(isSymmetric, context),
    ...describeModel(config, budgets),
    ['eager', hasPrompt && 'some messages and timers are handled immediately, in a fixed order'],
    ['symmetric', isSymmetric && found.symmetric.map(formatList).join('; ')],
    ['liveness', hasOpenLivenessClaim(found, context) && 'add --liveness to search for livelocks'],
    ['asymmetric', found.asymmetry],
    [
      'script',
      config.script.length > 0 && 'scripted faults may occur at any time after their trigger',
    ],
    ['readings', hasReadings && ONE_READING],
    ['wider', describeWideModels(context.subject)],
  ];
}

function hasOpenLivenessClaim({ findings }: SearchOutcome, { subject }: ExploreContext): boolean {
  const isOpen = (name: string): boolean =>
    findings.some(
      (one) => one.claim === name && (one.outcome === 'not judged' || 'canRecover' in one),
    );
  const { isMinimalModel, config } = subject;
  return (
    isMinimalModel && config.claims.some(({ name, kind }) => kind === 'eventually' && isOpen(name))
  );
}

/** A minimal model shows one race, so a lesson points to the models that test much more. */
function describeWideModels({ scenario }: SearchTarget): string {
  const models = findWideModels(scenario?.family?.id ?? '');
  const ids = models.map(({ id, isSampled }) => (isSampled ? `${id} (with check)` : id));
  return formatList(ids);
}

const DEEPER =
  'To look for deeper bugs, run check, whose guided search grows with --effort, or add --swarm.';

function describeStates(
  { reach, states, depth, varying }: SearchOutcome,
  { asked, subject }: ExploreContext,
): string {
  const steps = count(depth, 'step');
  if (reach === 'all')
    return `${formatNumber(states)}, all explored; the deepest is ${steps} from the start`;
  const explored =
    `${formatNumber(states)}, in all runs of up to ` + `${steps}; longer runs were not explored`;
  const grows = varying && subject.config.derived && ` Growing most: ${describeVarying(varying)}.`;
  if (reach !== 'memory') return explored;
  const limit = (asked.options.mostBytes ?? MAX_BYTES) / MEGABYTE;
  const why = varying
    ? ` The field with the most distinct values is ${varying.field} ` +
      `(${formatNumber(varying.values)}).`
    : '';
  const help = 'Try smaller budgets, a single --claim, more --memory, or --seeds 10000.';
  const deeper = asked.id === PROTOCOL_ID ? ` ${DEEPER}` : '';
  const stopped = `The search reached the memory limit of ${limit} MB.${grows || why}`;
  return `${explored}. ${stopped} ${help}${deeper}`;
}

export function formatCounterexample(
  { claim, observation }: Pick<ClaimReport, 'claim' | 'observation'>,
  run: Counterexample,
  terminal: Terminal,
): string {
  const { told: stepTexts, sentence, link, timing } = run;
  const { ink, width } = terminal;
  const steps = stepTexts.map((step, index) => [
    ink.soft(String(index + 1).padStart(2)),
    printable(step),
  ]);
  const mark = observation ? ink.soft(' ○') : ink.bad(' ✕');
  const notes = timing ? [['', printable(timing.sentence)]] : [];
  const lines = [formatTable([...steps, [mark, printable(sentence)], ...notes], width - 2), link];
  if (timing?.link) lines.push(`The timed run: ${timing.link}`);
  return `${claim}\n${indent(lines.join('\n'), 2)}`;
}
