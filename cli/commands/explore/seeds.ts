/** `lightcone explore <id> --seeds n`: samples n runs and reports verdicts and state coverage. */
import { formatNumber } from '../../../sim-core/base/text/format.ts';
import { runJob } from '../../../sim-core/jobs/execute.ts';
import type { ClaimTally } from '../../../sim-core/reports/sample.ts';
import { RUNS_PER_POINT, type CoverageReport } from '../../../sim-core/reports/search.ts';
import { describeObservation, isObservation } from '../../../sim-core/lesson/observation.ts';
import { getDisplayName } from '../../../sim-core/lesson/protocol-names.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { VerdictFlags } from '../../../sim-core/lesson/words/verdict-flags.ts';
import { inputError, toJson, type CommandResult } from '../../terminal/command-result.ts';
import { describeVerdict } from '../../terminal/describe-verdict.ts';
import { formatBlock, formatTable, withProgress, type Terminal } from '../../terminal/terminal.ts';
import { concludeExplore, type ClaimResult } from './exit-code.ts';
import { toSubject } from './request.ts';
import type { ExploreContext } from './states.ts';
import { CALLS_RETURN } from '../../../sim-core/conventions/calls-return.ts';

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
  const common = toSubject(asked);
  const [tally, coverage] = withProgress(
    terminal,
    (show) =>
      [
        runJob({ job: 'sample', ...common, seeds: { first: 1, last: seeds } }, [scenario], show),
        runJob({ job: 'coverage', ...common, seeds }, [scenario], show),
      ] as const,
  );
  if (!tally.ok) return inputError(tally);
  if (!coverage.ok) return inputError(coverage);
  const claims = listClaims(tally.value, scenario, variant).filter(({ claim }) => {
    return options.claims?.includes(claim) ?? true;
  });
  const conclude = (out: string) => concludeExplore(out, claims.map(classify), options.claims);
  const seen = { smallest: subject.isMinimalModel, ...coverage.value.report };
  const all = { scenario: asked.id, variant, reach: 'seeds', seeds, claims, coverage: seen };
  if (context.isJson) return conclude(toJson(all));
  const rows = claims.map((one) => formatRow(one, seeds, terminal));
  const text = [
    `${getDisplayName(scenario.lesson)}, ${variant}`,
    formatBlock(rows, terminal.width),
    formatTable([[describeVisited(seen, subject.isMinimalModel)]], terminal.width),
    formatBlock(formatCurve(seen), terminal.width),
  ];
  return conclude(text.join('\n\n'));
}

type SampledClaim = ReturnType<typeof listClaims>[number];

function listClaims({ claims }: ClaimTally, { lesson }: Scenario, variant: string) {
  return Object.entries(claims).map(([claim, { violated, unknown, tested, fatal }]) => {
    const kind = lesson.claims.find(({ name }) => name === claim)?.kind ?? 'always';
    const stuck = claim === CALLS_RETURN ? fatal : undefined;
    const { times, first } = stuck ?? violated;
    const flags: VerdictFlags = {
      ...(tested === 0 ? { exercised: false } : {}),
      ...(!stuck && isObservation(lesson, variant, claim) ? { observation: true } : {}),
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
