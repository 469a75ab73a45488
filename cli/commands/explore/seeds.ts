/** `lightcone explore <id> --seeds n`: samples n runs and reports verdicts and state coverage. */
import { formatNumber } from '../../../sim-core/base/format.ts';
import { measureCoverage } from '../../../sim-core/explore/states/coverage.ts';
import { RUNS_PER_POINT, type CoverageReport } from '../../../sim-core/reports/search.ts';
import { addTallies, NO_RUNS, tallyRuns, type Tally } from '../../../sim-core/explore/tally.ts';
import { describeObservation, isObservation } from '../../../sim-core/lesson/observation.ts';
import { getDisplayName } from '../../../sim-core/lesson/protocol-names.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { VerdictFlags } from '../../../sim-core/lesson/verdict-flags.ts';
import { toJson, type CommandResult } from '../../command-result.ts';
import { describeVerdict } from '../../describe-verdict.ts';
import { indent, formatTable, type Terminal } from '../../terminal.ts';
import { concludeExplore, type ClaimResult } from './exit-code.ts';
import { toParameters } from './request.ts';
import type { ExploreContext } from './states.ts';

/** Number of runs between two progress updates. */
const RUNS_PER_UPDATE = 100;

/** The coverage curve has one row per thousand runs. Beyond this limit, rows are merged. */
const MAX_ROWS = 20;
const MAX_BAR_WIDTH = 40;

export function sampleSeeds(
  scenario: Scenario,
  seeds: number,
  context: ExploreContext,
): CommandResult {
  const { asked, subject, terminal } = context;
  const { variant, options } = asked;
  const spec = { variant, parameters: toParameters(asked) };
  const coverage = measureCoverage(scenario, spec);
  let tally = NO_RUNS;
  for (let first = 1; first <= seeds; first += RUNS_PER_UPDATE) {
    const last = Math.min(seeds, first + RUNS_PER_UPDATE - 1);
    tally = addTallies(tally, tallyRuns(scenario, spec, { first, last }));
    coverage.advance(last - first + 1);
    terminal.progress(`${formatNumber(last)} of ${formatNumber(seeds)} seeds`);
  }
  terminal.progress('');
  const claims = listClaims(tally, scenario, variant).filter(({ claim }) => {
    return options.claims?.includes(claim) ?? true;
  });
  const conclude = (out: string) => concludeExplore(out, claims.map(classify), options.claims);
  const seen = { smallest: subject.isMinimalModel, ...coverage.report() };
  const all = { scenario: asked.id, variant, reach: 'seeds', seeds, claims, coverage: seen };
  if (context.isJson) return conclude(toJson(all));
  const rows = claims.map((one) => formatRow(one, seeds, terminal));
  const text = [
    `${getDisplayName(scenario.lesson)}, ${variant}`,
    indent(formatTable(rows, terminal.width - 2), 2),
    formatTable([[describeVisited(seen, subject.isMinimalModel)]], terminal.width),
    indent(formatTable(formatCurve(seen), terminal.width - 2), 2),
  ];
  return conclude(text.join('\n\n'));
}

type SampledClaim = ReturnType<typeof listClaims>[number];

function listClaims({ claims }: Tally, { lesson }: Scenario, variant: string) {
  return Object.entries(claims).map(([claim, { violated, unknown, tested }]) => {
    const kind = lesson.claims.find(({ name }) => name === claim)?.kind ?? 'always';
    const { times, first } = violated;
    const flags: VerdictFlags = {
      ...(tested === 0 ? { exercised: false } : {}),
      ...(isObservation(lesson, variant, claim) ? { observation: true } : {}),
    };
    return { claim, kind, tested, violated: times, first, unknown: unknown.times, ...flags };
  });
}

function classify({ claim, tested, violated, unknown, observation }: SampledClaim): ClaimResult {
  if (tested === 0) return { claim, status: 'not exercised' };
  if (observation) return { claim, status: 'observation' };
  if (violated > 0) return { claim, status: 'violated' };
  return { claim, status: tested > unknown ? 'holds' : 'not judged' };
}

function formatRow(one: SampledClaim, seeds: number, { ink }: Terminal) {
  const { claim, kind, tested, violated, first, unknown } = one;
  if (violated > 0) {
    const rate = `in ${formatNumber(violated)} of ${formatNumber(seeds)} runs`;
    if (one.observation) {
      return [ink.soft('○'), claim, `observation: ${describeObservation(kind, rate)}`];
    }
    const verdict = kind === 'never' ? 'happened' : 'violated';
    return [ink.bad('✕'), claim, `${verdict} ${rate}, first with --seed ${first}`];
  }
  if (tested === 0) {
    return [ink.unsure('–'), claim, 'not exercised. Its premise occurred in no run.'];
  }
  const verdict = describeVerdict(kind, { on: 'seeds', seeds: tested - unknown, why: '' });
  const unknownNote = unknown > 0 ? `; unknown in ${formatNumber(unknown)}` : '';
  const notExercisedNote = tested < seeds ? '; not exercised in the other runs' : '';
  return [ink.unsure('≈'), claim, `${verdict}${unknownNote}${notExercisedNote}`];
}

function describeVisited(
  { seeds, states, known, isFull }: CoverageReport,
  isMinimalModel: boolean,
): string {
  const of = isMinimalModel ? ' of the minimal model' : '';
  const runs = `${formatNumber(seeds)} ${seeds === 1 ? 'run' : 'runs'}${of}`;
  const full = isFull ? ' Counting stopped at the memory limit.' : '';
  if (known === null) return `${runs} visited ${formatNumber(states)} states.${full}`;
  const all = `${formatNumber(known.states)} states that are reachable without crashes and losses`;
  return (
    `${runs} visited ${formatNumber(states)} of the ${all} ` +
    `(${formatPercent(states, known.states)}). Model checking may count more states, because ` +
    'it includes the state that claims keep.'
  );
}

function formatCurve({ seeds, fresh, known }: CoverageReport): string[][] {
  const pointsPerRow = Math.ceil(fresh.length / MAX_ROWS);
  const rows = Array.from({ length: Math.ceil(fresh.length / pointsPerRow) }, (_, row) => {
    const end = Math.min(fresh.length, (row + 1) * pointsPerRow);
    return { end, found: fresh.slice(row * pointsPerRow, end).reduce((sum, one) => sum + one, 0) };
  });
  const max = Math.max(1, ...rows.map(({ found }) => found));
  return rows.map(({ end, found }) => [
    `up to seed ${formatNumber(Math.min(seeds, end * RUNS_PER_POINT))}`,
    ...(known ? [formatPercent(known.seen[end - 1] ?? 0, known.states)] : []),
    `${formatNumber(found)} new states`,
    '█'.repeat(Math.ceil((MAX_BAR_WIDTH * found) / max)),
  ]);
}

/** Formats a percentage without rounding up to 100%. */
function formatPercent(count: number, all: number): string {
  return `${count < all ? Math.min(99, Math.round((100 * count) / all)) : 100}%`;
}
