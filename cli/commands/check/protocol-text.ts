/** Text output of `lightcone check ./mine.ts`: a section for each variant, and then the summary. */
import { CALLS_RETURN } from '../../../sim-core/conventions/calls-return.ts';
import { capitalise, count, formatList, formatNumber } from '../../../sim-core/base/text/format.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import type { AnswerRow, CheckRow, ClaimSearch } from '../../../sim-core/lesson/check-row.ts';
import { MAX_USAGE_SEEDS } from '../../../sim-core/lesson/coverage.ts';
import { getDisplayName } from '../../../sim-core/lesson/protocol-names.ts';
import { describeExtent, describeRaisedTimers } from '../../../sim-core/reports/guided-text.ts';
import { CAN_RECOVER, describeContinuation, RECOVERY } from '../../../sim-core/reports/search.ts';
import {
  describeFoundWithin,
  describeParameters,
  describeVarying,
  ENDLESS_GROWTH,
} from '../../../sim-core/reports/search.ts';
import {
  formatBlock,
  formatFacts,
  type Fact,
  type Ink,
  type Terminal,
} from '../../terminal/terminal.ts';
import { replaceLongLink } from './long-link.ts';
import { describeThrow, formatSummary, type CheckedProtocols } from './summary.ts';
import { describeBudgets } from '../../../sim-core/lesson/words/describe-budgets.ts';
import { describeCoverageLimits } from '../../../sim-core/lesson/words/describe-budgets.ts';

export function formatCheck(all: CheckedProtocols, isStrict: boolean, terminal: Terminal): string {
  const hasSeveral = all.checked.length + all.refused.length > 1;
  const sections = all.checked.flatMap(({ protocol: { lesson, origin }, rows }) => {
    const file = hasSeveral && origin.file !== null ? `${printable(origin.file)}: ` : '';
    return [...new Set(rows.map(({ variant }) => variant))].map((variant) => {
      const own = rows.filter((row) => row.variant === variant);
      const warnings = own
        .flatMap((row) => row.warnings ?? [])
        .map((one) => replaceLongLink(one, { origin, variant }, all.limits));
      const answers = own
        .flatMap((row) => row.answers ?? [])
        .map((one) => replaceLongLink(describeAnswer(one), { origin, variant }, all.limits));
      if (lesson.assignment && answers.length > 0) answers.push(COPY_MAY_DIFFER);
      const links = own
        .flatMap(({ claim, example }) =>
          example?.timing?.link ? `${claim}: ${example.timing.link}` : [],
        )
        .map((one) => replaceLongLink(one, { origin, variant }, all.limits));
      const body = formatVariant(own, { answers, warnings, links }, terminal);
      return `${file}${getDisplayName(lesson)}, ${variant}\n${body}`;
    });
  });
  return [...sections, formatSummary(all, isStrict, terminal)].join('\n\n');
}

const COPY_MAY_DIFFER =
  'Students get this file without its marked solution, which can change these answers. ' +
  'To see theirs, check the copy that “init --assignment” writes.';

function describeAnswer(answer: AnswerRow): string {
  const outcome = `“${answer.outcome}”`;
  if (answer.isPossible) {
    if (answer.seed !== null) return `${outcome} can happen, as with seed ${answer.seed}.`;
    return `${outcome} can happen, but only a search found it: ${answer.link}`;
  }
  const { coverage } = answer;
  const evidence =
    coverage.on === 'seeds'
      ? `It was not found in ${count(coverage.seeds, 'run')}.`
      : `None of ${count(coverage.states, 'state')} has it.`;
  return `${outcome} counts as impossible. ${evidence} ${describeCoverageLimits(coverage)}`;
}

type VariantTexts = Readonly<Record<'answers' | 'warnings' | 'links', readonly string[]>>;

function formatVariant(rows: readonly CheckRow[], texts: VariantTexts, terminal: Terminal) {
  const { ink, width } = terminal;
  const claims = rows.flatMap((row) => formatClaim(row, rows, ink));
  const answers = texts.answers.map((one): Fact => ['answer', printable(one)]);
  const warnings = texts.warnings.map((one): Fact => [ink.unsure('warning'), printable(one)]);
  const links = texts.links.map((one): Fact => ['timed run', printable(one)]);
  const notes = [
    ...describeSearches(rows),
    describeUnused(rows),
    ...links,
    ...answers,
    ...warnings,
  ];
  const facts = formatFacts(notes, terminal);
  return `${formatBlock(claims, width)}\n\n${facts}`;
}

/** A handler may be meant for another variant, so this is no warning. */
function describeUnused([row]: readonly CheckRow[]): Fact {
  if (!row?.unusedHandlers) return ['never ran', null];
  const seeds = count(Math.min(row.runs, MAX_USAGE_SEEDS), 'seed');
  const where = row.search ? `${seeds} and the searches` : seeds;
  return ['never ran', printable(`${formatList(row.unusedHandlers)} (tried: ${where})`)];
}

function formatClaim(row: CheckRow, rows: readonly CheckRow[], ink: Ink): string[][] {
  const { claim, search, disagreement } = row;
  const lines: Fact[] = [
    [ink.soft('search'), search && describeExhaustive(row, search, rows)],
    [ink.soft('guided'), search && describeGuided(row, search)],
    describeTiming(row, ink),
    [ink.unsure('differ'), disagreement],
  ];
  return [
    [formatMark(row, ink), claim, ink.soft('seeds'), row.sentence],
    ...lines.flatMap(([name, text]) => (text ? [['', '', name, printable(text)]] : [])),
  ];
}

function formatMark(row: CheckRow, ink: Ink): string {
  if (!row.ok) return ink.bad('✕');
  if (row.rateWarning) return ink.unsure('!');
  const isFound = row.violated > 0 || row.search?.outcome === 'violated';
  const isIdle = row.tested === 0 || (row.observation && !row.unchecked);
  if (!isFound && isIdle) return ink.unsure('–');
  return row.unchecked ? ink.unsure('?') : ink.good('✓');
}

function describeExhaustive(row: CheckRow, search: ClaimSearch, rows: readonly CheckRow[]): string {
  const { outcome, why, limit, isComplete, isPartial, isGuided, depth, exercised } = search;
  if (outcome === 'violated' && !isGuided) return describeViolation(row, search);
  if (isGuided && why) return `Not found. ${why}`;
  // Several claims often have the same long reason or bounds. Only the first one prints them.
  const first = rows.find((one) => printsNote(one) && getNote(one) === getNote(row));
  const same = first && first !== row ? first.claim : null;
  if (outcome === 'not judged' && printsNote(row)) {
    if (isPartial && search.hasNoDepth) return `Stopped early. ${why}`;
    if (isPartial)
      return same ? `No violation was found, with the same limit as ${same}.` : `${why}`;
    const hasDepth = search.guided && !isComplete && !search.hasNoDepth;
    const early = hasDepth ? ` The search stopped at depth ${depth}.` : '';
    return `Not checked. ${same ? `The reason is the same as for ${same}.` : why}${early}`;
  }
  if (exercised === false) return 'Not exercised.';
  const absent = isPossibility(row) ? 'Not reached' : 'No violation';
  if (!isComplete && search.hasNoDepth) return `Stopped early. ${absent} in the runs that ended.`;
  if (!isComplete) return `Stopped early. ${absent} in runs of up to ${count(depth, 'step')}.`;
  const bounds = same ? `The bounds are the same as for ${same}.` : (limit ?? '');
  const isRefuted = isGuided || row.violated > 0;
  if (search.canRecover && !isRefuted)
    return `${capitalise(CAN_RECOVER)}. ${RECOVERY} ${bounds}`.trimEnd();
  return `${absent} ${isRefuted ? 'within the budgets' : 'in any state'}. ${bounds}`.trimEnd();
}

function getNote({ search }: CheckRow): string | undefined {
  return search?.why ?? search?.limit;
}

function printsNote({ search }: CheckRow): boolean {
  if (search?.outcome === 'not judged')
    return search.isComplete || !search.isPartial || search.hasNoDepth === true;
  return search?.limit !== undefined && search.isComplete && search.exercised !== false;
}

function describeGuided(row: CheckRow, search: ClaimSearch): string | null {
  if (search.isGuided) return `${describeViolation(row, search)} A shorter run may exist.`;
  if (!search.guided) return null;
  return isPossibility(row) ? 'Not reached.' : 'No violation was found, which proves nothing.';
}

function isPossibility({ observation, claim }: CheckRow): boolean {
  return observation === true && claim !== CALLS_RETURN;
}

function describeTiming({ example, violated, claim, failingSeed }: CheckRow, ink: Ink): Fact {
  const { isPossible = true, sentence } = example?.timing ?? {};
  if (isPossible) return [ink.soft('timing'), sentence];
  // A fault may explain a seed's open operation.
  const isSeen = claim === CALLS_RETURN ? failingSeed !== undefined : violated > 0;
  const seeds = isSeen ? ' Seeds found other runs within that timing.' : '';
  return [ink.unsure('timing'), `${sentence}${seeds}`];
}

function describeViolation(row: CheckRow, search: ClaimSearch): string {
  const { steps = 0, continuation } = search;
  const { ok, observation, expect, example } = row;
  const thrown = example?.seed === null && describeThrow(row);
  if (thrown) return `${capitalise(thrown)}.`;
  const when = steps === 0 ? 'at the start' : `in ${count(steps, 'step')}`;
  const intended = !ok || observation || expect === 'holds' ? '' : ', as the variant declares';
  const ending = continuation ? ` ${describeContinuation(continuation)}` : '';
  const verb = observation ? 'Reached' : 'Violated';
  return `${verb} ${when}${intended}.${ending}${describeFoundWithin(search)}`;
}

function describeSearches(rows: readonly CheckRow[]): Fact[] {
  const search = rows[0]?.search;
  if (!search) return [['search', 'skipped']];
  const { states, depth, isComplete, varying, budgets } = search;
  const grows = varying ? ` Growing most: ${describeVarying(varying)}.` : '';
  const advice = `${search.isOutOfMemory ? NO_MEMORY : MORE_STATES} ${ENDLESS_GROWTH}`;
  const help = rows.some(needsMoreStates) ? `${grows} ${advice}` : '';
  // Only a search that has met a limit names the field that grows most.
  const early =
    help || varying
      ? `; the search stopped early, at depth ${depth}.${help}`
      : '; the search ended, because no claim was left to check';
  const extent = isComplete ? ', all within the budgets explored' : early;
  const guided = rows.find((row) => row.search?.guided)?.search?.guided;
  const raised = guided && describeRaisedTimers(guided.budgets, budgets);
  return [
    ['states', printable(formatNumber(states) + extent)],
    ['parameters', describeParameters(search.parameters)],
    ['budgets', printable(describeBudgets(budgets))],
    ['guided', guided && printable(`${describeExtent(guided)}. ${raised}`.trimEnd())],
  ];
}

function needsMoreStates({ search }: CheckRow): boolean {
  return Boolean(search?.outcome === 'holds' || search?.isPartial || search?.isGuided);
}

const MORE_STATES = 'Raise --states, or make the model smaller.';
const NO_MEMORY = 'It has used up its memory, so make the model smaller.';
