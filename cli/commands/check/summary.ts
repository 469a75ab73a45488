/** The end of `check`'s text for protocols. It separates what was checked from the rest. */
import { CALLS_RETURN } from '../../../sim-core/conventions/calls-return.ts';
import { count, formatList, formatNumber } from '../../../sim-core/base/text/format.ts';
import { NO_ERRORS } from '../../../sim-core/conventions/no-errors.ts';
import { printable } from '../../../sim-core/base/text/quoted.ts';
import { describeLine, toLineNumber } from '../../../sim-core/base/source-line.ts';
import { isClaimError } from '../../../sim-core/lesson/bug.ts';
import type { CheckRow } from '../../../sim-core/lesson/check-row.ts';
import { DEFAULT_CHECK_STATES } from '../../../sim-core/lesson/coverage.ts';
import { getDisplayName } from '../../../sim-core/lesson/protocol-names.ts';
import { DEFAULT_EFFORT } from '../../../sim-core/reports/guided.ts';
import { DEFAULT_STATES, SEEDS_TO_TRY } from '../../../sim-core/reports/search.ts';
import { applyStrict } from '../../../sim-core/reports/strict.ts';
import { formatCommand, toArgument } from '../../protocol/format-command.ts';
import { quoteLine, type ProtocolOrigin, type ProtocolScenario } from '../../protocol/load.ts';
import { toParameterFlags } from '../../input/read-parameters.ts';
import {
  formatBlock,
  formatTable,
  indent,
  type Ink,
  type Terminal,
} from '../../terminal/terminal.ts';
import { replaceLongLink } from './long-link.ts';
import type { Limits } from './shards.ts';

export interface CheckedProtocols {
  readonly checked: readonly {
    readonly protocol: ProtocolScenario;
    readonly rows: readonly CheckRow[];
  }[];
  readonly limits: Limits;
  /** The error of each protocol that could not be checked. */
  readonly refused: readonly string[];
}

/** A row with its protocol. `place` is its variant, and also its file if there are several. */
interface PlacedRow extends CheckRow {
  readonly origin: ProtocolOrigin;
  readonly place: string;
}

export function formatSummary(all: CheckedProtocols, isStrict: boolean, terminal: Terminal) {
  const { checked, limits, refused } = all;
  const byProtocol = checked.map(({ protocol: { lesson, origin }, rows }) => {
    const name = origin.file === null ? getDisplayName(lesson) : printable(origin.file);
    const prefix = checked.length + refused.length > 1 ? `${name}, ` : '';
    return rows.map((row): PlacedRow => ({ ...row, origin, place: prefix + row.variant }));
  });
  const rows = byProtocol.flat();
  const failures = byProtocol.flatMap((own) => own.find(({ ok }) => !ok) ?? []);
  return [
    `Summary\n${formatResults(rows, refused, terminal)}`,
    formatPlantedBugs(rows, limits),
    [formatHeadline(rows, refused.length, terminal.ink), ...listNotes(byProtocol)].join('\n'),
    isStrict && formatStrict(rows, terminal),
    ...failures.map((row) => formatFailure(row, limits, terminal)),
  ]
    .filter(Boolean)
    .join('\n\n');
}

const RESULTS = ['not met', 'model-checked', 'planted bug', 'not found', 'not checked'] as const;

/** Lists the claims by their result. A variant's claims share a line if their evidence does. */
function formatResults(
  rows: readonly PlacedRow[],
  refused: readonly string[],
  { ink, width }: Terminal,
): string {
  const lines = RESULTS.flatMap((result) => {
    const own = rows.filter((row) => classify(row) === result);
    const groups = group(own, (row) => `${row.place}: ${describeResult(row)}`);
    return groups.map((same, index) => {
      const claims = formatList(same.map(({ claim }) => claim));
      const text = `${same[0].place}: ${claims} (${describeResult(same[0])})`;
      return [index === 0 ? ink.soft(result) : '', text];
    });
  });
  const errors = refused.map((error, index) => [
    index === 0 ? ink.bad('error') : '',
    error.split('\n')[0] ?? '',
  ]);
  return formatBlock([...errors, ...lines], width);
}

/** Returns null for an observation that is as expected. */
function classify(row: CheckRow): (typeof RESULTS)[number] | null {
  if (!row.ok) return 'not met';
  if (row.unchecked) return row.unchecked === 'incomplete' ? 'not found' : 'not checked';
  if (row.observation) return null;
  return row.expect === 'holds' ? 'model-checked' : 'planted bug';
}

/** Returns null unless the row's example is an error in the claim's own code. */
export function describeThrow({ example }: CheckRow): string | null {
  if (!example || !isClaimError(example)) return null;
  const line = example.line ? ` in ${describeLine(toLineNumber(example))}` : '';
  return `the claim threw an error${printable(line)}`;
}

function describeResult(row: PlacedRow): string {
  return describeThrow(row) ?? describeEvidence(row);
}

function describeEvidence({ search, violated, runs, unchecked }: CheckRow): string {
  if (search?.outcome === 'violated') {
    const finder = search.isGuided ? 'the guided search' : 'the model checker';
    if (search.steps === 0) return `${finder} found it at the start`;
    return `${finder} found a run of ${count(search.steps ?? 0, 'step')}`;
  }
  const seeds = count(runs, 'seed');
  if (violated > 0 && !unchecked) return `found by ${violated} of ${seeds}`;
  const guided = search?.guided ? [`${formatNumber(search.guided.steps)} guided steps`] : [];
  if (!search || (search.outcome === 'not judged' && !search.isPartial))
    return `only ${formatList([seeds, ...guided])}`;
  const states = `${formatNumber(search.states)} ${search.states === 1 ? 'state' : 'states'}`;
  if (unchecked === 'not exercised') return `not exercised in ${states}`;
  const bounds = search.isConstrained ? 'budgets and constraints' : 'budgets';
  const shown = search.canRecover ? `each of ${states} can recover` : states;
  if (search.outcome === 'holds' && search.isComplete) return `${shown}, within the ${bounds}`;
  const exhaustive = search.isComplete
    ? `${states} within the ${bounds}`
    : search.hasNoDepth
      ? `an incomplete search of ${states}`
      : `model checking to depth ${search.depth}`;
  return [seeds, exhaustive, ...guided].join('; ');
}

function formatPlantedBugs(rows: readonly PlacedRow[], limits: Limits): string {
  const ways = rows
    .filter((row) => classify(row) === 'planted bug')
    .map((row) => (row.origin.file === null && row.example?.link) || formatShrink(row, limits));
  return ways.length === 0 ? '' : `To see a planted bug:\n${indent(ways.join('\n'), 2)}`;
}

function formatHeadline(rows: readonly CheckRow[], refused: number, ink: Ink): string {
  const are = (number: number): string => (number === 1 ? 'is' : 'are');
  const failed = rows.filter(({ ok }) => !ok).length;
  const open = rows.filter(({ unchecked }) => unchecked).length;
  const lost = refused > 0 ? ` ${count(refused, 'protocol')} could not be checked.` : '';
  if (failed > 0) {
    const more = open > 0 ? ` ${open} more ${are(open)} not fully checked.` : '';
    const unmet = `${failed} of ${rows.length} expectations ${are(failed)} not met.`;
    return ink.bad(unmet + more + lost);
  }
  const passed =
    open > 0
      ? `No expectation failed, but ${open} of ${rows.length} ${are(open)} not fully checked.`
      : `All ${rows.length} expectations ${refused > 0 ? 'of the others ' : ''}are met.`;
  if (refused > 0) return ink.bad(`${lost.trimStart()} ${passed}`);
  return open > 0 ? ink.unsure(passed) : ink.good(passed);
}

function listNotes(byProtocol: readonly (readonly PlacedRow[])[]): string[] {
  const rows = byProtocol.flat();
  const warnings =
    rows.flatMap((row) => row.warnings ?? []).length + rows.filter((row) => row.rateWarning).length;
  const canSearchHarder = rows.some(({ ok, unchecked, search, expect, claim, violated }) => {
    const isMissed = !ok && expect !== 'holds' && violated === 0 && search?.outcome !== 'violated';
    const isOwn = claim !== NO_ERRORS && claim !== CALLS_RETURN;
    const isHopeless = search?.hasNoDepth && !search.isPartial;
    const isSearchable = search?.guided || (search?.isComplete === false && isOwn && !isHopeless);
    return (unchecked === 'incomplete' || isMissed) && isSearchable;
  });
  const bare = byProtocol.filter((own) => own.every(({ claim }) => claim === NO_ERRORS));
  return [
    ...(warnings > 0 ? [`See ${count(warnings, 'warning')} above.`] : []),
    ...(canSearchHarder ? [SEARCH_HARDER] : []),
    ...bare.map(([row]) => {
      const name = (byProtocol.length > 1 && row?.origin.file) || 'The protocol';
      return `${printable(name)} has no claim of its own. Add one with sim.always.`;
    }),
  ];
}

const NOTHING_RAN =
  'No handler, script or command ran, so nothing was checked. Seeds and searches give no ' +
  'commands. Start the work in onStart or in a script. A machine waits for events, so add a ' +
  "role that sends them: sim.role('user').onStart((me) => me.send(machine, 'EVENT')).";

const SEARCH_HARDER = `To search harder, raise --effort. The default is ${DEFAULT_EFFORT}.`;

function formatStrict(rows: readonly PlacedRow[], { ink, width }: Terminal): string {
  const reasons = applyStrict(rows).flatMap(({ failsStrict = [], ...row }) =>
    failsStrict.map((reason) => ({ ...row, reason })),
  );
  const lines = group(reasons, ({ place, reason }) => `${place}: ${reason}`).map((same) => {
    const [{ place, reason, warnings }] = same;
    const claims = formatList(same.map(({ claim }) => claim));
    if (!warnings?.includes(reason)) return [place, `${claims}: ${printable(reason)}`];
    // The variant's section has the whole warning.
    return [place, `warning: ${printable(reason.replace(/(?<=\.) .*/s, ''))}`];
  });
  if (lines.length === 0) return '';
  return `${ink.bad('These fail the check, because of --strict:')}\n${formatBlock(lines, width)}`;
}

function formatFailure(row: PlacedRow, limits: Limits, { width }: Terminal) {
  const { place, origin, claim, example, observation, expect, search } = row;
  const heading = `${claim}, in ${place}`;
  if (!example && row.exercised === false && expect === 'holds')
    return `${heading}\n${formatBlock([[NOTHING_RAN]], width)}`;
  if (!example || (expect !== 'holds' && example.code !== 'claim-error')) {
    const wanted = observation ? 'It should be possible' : 'The variant should break it';
    const missed = search?.guided ? ' The searches were incomplete, and may have missed it.' : '';
    return `${heading}\n${formatBlock([[`${wanted}. ${row.sentence}${missed}`]], width)}`;
  }
  // In place of an error in a claim, `shrink` would show the variant's bug or the possibility.
  const isViolated = expect === 'holds' && (row.violated > 0 || example.seed === null);
  const label = search?.isGuided || search?.continuation ? 'Its steps' : 'Shortest run';
  // Only `check` has this claim, unless the protocol has one about its history.
  const isKnown = claim !== CALLS_RETURN || example.link.includes(`claim=${claim}`);
  const lines = [
    formatTable([[printable(example.sentence)]], width - 2),
    ...quoteLine(example, origin),
    ...(isViolated && isKnown ? [`${label}: ${formatShrink(row, limits)}`] : []),
    replaceLongLink(example.link, row, limits),
  ];
  return `${heading}\n${indent(lines.join('\n'), 2)}`;
}

/** The command has the limits that it needs to find the violation again. */
function formatShrink(row: PlacedRow, limits: Limits): string {
  const { origin, variant, claim, search, example } = row;
  const { states = DEFAULT_CHECK_STATES, effort = DEFAULT_EFFORT } = limits;
  const seed = example?.seed ?? 0;
  const needsStates = search?.isGuided ? states !== DEFAULT_CHECK_STATES : states > DEFAULT_STATES;
  return formatCommand(
    ...['shrink', toArgument(origin), '--variant', variant, '--claim', claim],
    ...toParameterFlags(limits.parameters),
    ...(seed > SEEDS_TO_TRY ? ['--seed', String(seed)] : []),
    ...(search?.outcome === 'violated' && needsStates ? ['--states', String(states)] : []),
    ...(search?.isGuided && effort !== DEFAULT_EFFORT ? ['--effort', String(effort)] : []),
  );
}

function group<Item>(items: readonly Item[], getKey: (item: Item) => string): [Item, ...Item[]][] {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of items) {
    const same = groups.get(getKey(item));
    if (same) same.push(item);
    else groups.set(getKey(item), [item]);
  }
  return [...groups.values()];
}
