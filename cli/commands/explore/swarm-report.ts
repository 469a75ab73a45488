/** Output of a swarm, as text or JSON. It is the same for any number of cores and shards. */
import { NO_ERRORS } from '../../../sim-core/conventions/no-errors.ts';
import { count, formatList, formatNumber } from '../../../sim-core/base/text/format.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import type { ClaimKind } from '../../../sim-core/checkers/claims/claim.ts';
import type { JobResult } from '../../../sim-core/jobs/schemas.ts';
import { describeParameters, MEGABYTE } from '../../../sim-core/reports/search.ts';
import {
  concludeClaim,
  countSearches,
  describeNoMinimalModel,
  describeOrigin,
  describeUpperLimits,
  explainNoMinimalModel,
  formatSearches,
  NO_PROOF,
  type NoMinimalModel,
  type SwarmFinding,
  type SwarmModel,
  type SwarmTally,
} from '../../../sim-core/reports/swarm.ts';
import { getDisplayName } from '../../../sim-core/lesson/protocol-names.ts';
import type { VerdictFlags } from '../../../sim-core/lesson/words/verdict-flags.ts';
import { whyNotModelChecked } from '../../../sim-core/run/display/claim-coverage.ts';
import { toJson, type CommandResult } from '../../terminal/command-result.ts';
import { formatFacts, type Fact, formatBlock } from '../../terminal/terminal.ts';
import { concludeExplore, type ClaimResult } from './exit-code.ts';
import { buildClaimReport, formatCounterexample } from './states.ts';
import type { Counterexample, ExploreContext } from './states.ts';
import type { SwarmRequest } from './swarm.ts';
import { describeModelBudgets } from '../../../sim-core/lesson/words/describe-budgets.ts';

export interface SwarmReportContext extends Omit<ExploreContext, 'asked'> {
  readonly asked: SwarmRequest;
}

type ReportContext = SwarmReportContext & JobResult<'swarm'>;

type ClaimReport = SwarmFinding &
  VerdictFlags & { readonly kind: ClaimKind; readonly run?: Counterexample };

export function reportSwarm(result: JobResult<'swarm'>, given: SwarmReportContext): CommandResult {
  const context = { ...given, ...result };
  const { asked, tally, isJson } = context;
  const claims = context.claims.map((claim): ClaimReport => {
    const finding = concludeClaim(claim, tally, getModel(context));
    if (finding.outcome !== 'violated') return { ...finding, kind: claim.kind };
    return { ...buildClaimReport(finding, result.examples, context), ...finding };
  });
  const out = (isJson ? formatJson : formatText)(tally, claims, context);
  // Every protocol has the claim `no-errors`, so that claim alone is no reason to exit with 0.
  const counted = claims.filter(
    (one) => one.claim !== NO_ERRORS || one.run || asked.hasNamedClaims,
  );
  const named = asked.hasNamedClaims ? asked.options.claims : undefined;
  const concluded = concludeExplore(out, counted.map(classify), named);
  const hasNoMemory = tally.violations.length === 0 && tally.outOfMemory === tally.searches;
  if (concluded.exit !== 0 || !hasNoMemory) return concluded;
  return { out, errors: ['Every search reached the memory limit. Raise --memory.'], exit: 2 };
}

function getModel({ subject }: ReportContext): SwarmModel {
  return { isMinimalModel: subject.isMinimalModel, disabled: subject.config.disabled };
}

function findNoMinimalModel(tally: SwarmTally, context: ReportContext): NoMinimalModel | null {
  const { asked, subject } = context;
  if (subject.isMinimalModel) return null;
  const claims = context.claims;
  return explainNoMinimalModel(claims, tally, whyNotModelChecked(subject.scenario, asked.variant));
}

function classify({ claim, outcome, observation }: ClaimReport): ClaimResult {
  if (outcome === 'not found') return { claim, status: 'holds' };
  return { claim, status: outcome === 'violated' && observation ? 'observation' : outcome };
}

function formatJson(
  tally: SwarmTally,
  claims: readonly ClaimReport[],
  context: ReportContext,
): string {
  const { asked, subject } = context;
  const noMinimalModel = findNoMinimalModel(tally, context);
  const { id: scenario, variant, size, options } = asked;
  const { own, budgets } = context;
  const { steps, outOfMemory } = tally;
  return toJson({
    scenario,
    variant,
    ...(size !== null && { size }),
    ...(subject.config.derived && { parameters: subject.config.derived.parameters }),
    swarm: {
      seed: options.swarmSeed,
      searches: countSearches(tally),
      stepsPerSearch: options.steps,
      bytesPerWorker: options.mostBytes,
      ...(tally.violations.length === 0 && { steps, outOfMemory }),
    },
    budgets,
    modelBudgets: subject.isMinimalModel ? own : null,
    smallest: subject.isMinimalModel,
    ...(noMinimalModel && { noMinimalModel }),
    claims,
  });
}

function formatText(
  tally: SwarmTally,
  claims: readonly ClaimReport[],
  context: ReportContext,
): string {
  const { asked, subject, terminal } = context;
  const { width } = terminal;
  const nodes = formatList(subject.config.nodes.map(({ name }) => name));
  const rows = claims.map((one) => [formatMark(one, context), one.claim, printable(one.summary)]);
  const noModel = findNoMinimalModel(tally, context);
  const caveats = noModel ? [[[printable(describeNoMinimalModel(noModel))]]] : [];
  const runs = claims.flatMap((one) => {
    if (one.outcome !== 'violated' || !one.run) return [];
    const origin = printable(describeOrigin(one, getModel(context)).join(' '));
    const note = formatBlock([[origin]], width);
    return [formatCounterexample(one, one.run, terminal), note];
  });
  return [
    `${getDisplayName(subject.scenario.lesson)}, ${asked.variant}: swarm search with ${nodes}`,
    ...[rows, ...caveats].map((table) => formatBlock(table, width)),
    formatFacts(describeSwarm(tally, context), terminal),
    ...runs,
  ].join('\n\n');
}

function formatMark({ outcome, observation }: ClaimReport, { terminal }: ReportContext): string {
  const { ink } = terminal;
  if (outcome === 'violated') return observation ? ink.soft('○') : ink.bad('✕');
  return ink.unsure({ 'not found': '…', 'not exercised': '–', 'not judged': '?' }[outcome]);
}

function describeSwarm(tally: SwarmTally, context: ReportContext): Fact[] {
  const { config, isMinimalModel } = context.subject;
  const { options, searches } = context.asked;
  const { own, budgets } = context;
  const isStopped = tally.violations.length > 0;
  const extent = isStopped
    ? `${formatNumber(countSearches(tally))} of ${formatNumber(searches)}, from seed ` +
      `${options.swarmSeed}. The swarm stops at the first search that finds a violation.`
    : `${formatNumber(searches)} from seed ${options.swarmSeed}, with ` +
      `${count(tally.steps, 'step')} in all. ${NO_PROOF}`;
  const ended =
    isStopped || tally.outOfMemory === 0
      ? ''
      : `; this limit ended ${formatSearches(tally.outOfMemory)} early`;
  return [
    ['searches', extent],
    ['parameters', describeParameters(config.derived?.parameters)],
    ['swarm', describeUpperLimits(budgets, config.disabled)],
    ['model', isMinimalModel && describeModelBudgets(own, config.disabled)],
    ['memory', `at most ${options.mostBytes / MEGABYTE} MB for states in each worker${ended}`],
  ];
}
