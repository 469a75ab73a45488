/**
 * Figure of the explored state space. Depth increases to the right, and the height is the number of
 * states at that depth. The shape is closed if the search was exhaustive and cut off otherwise.
 * Sampled runs are drawn as threads through an unknown shape.
 */
import { count, formatNumber } from '../../../../sim-core/base/text/format.ts';
import type { SearchReport } from '../../../../sim-core/reports/search.ts';
import { getCoverage, type ClaimResult } from './results.ts';
import styles from './states.module.css';

const WIDTH = 342;
const HEIGHT = 132;
const PADDING = 4;
/** Height of the axis labels above and below the shape. */
const MARGIN = 22;
/** Position of the cut in an incomplete search. */
const CUT = 232;

export interface ShapeProps {
  readonly report: SearchReport;
  /** Result of the selected claim, which determines the colour. */
  readonly answer: ClaimResult | undefined;
  readonly isGrowing: boolean;
}

export function Shape({ report, answer, isGrowing }: ShapeProps) {
  const { widths, findings } = report;
  const finding = findings.find((one) => one.claim === answer?.claim);
  const isClosed = getCoverage(report).on === 'all states';
  const right = isClosed ? WIDTH - PADDING : CUT;
  const outline = createOutline(widths, right);
  const steps =
    finding?.outcome === 'violated' && answer?.is === 'violated' ? finding.steps.length : null;
  return (
    <svg
      className={styles['shape']}
      data-outcome={answer?.is === 'never' ? 'holds' : answer?.is}
      viewBox={`0 ${-MARGIN} ${WIDTH} ${HEIGHT + 2 * MARGIN}`}
      role="img"
      aria-label={
        isClosed
          ? 'A closed shape: the search was exhaustive.'
          : 'A cut-off shape: the search is incomplete.'
      }
    >
      <path className={styles['seen']} d={isClosed ? `${outline}Z` : outline} />
      <Axes widths={widths} right={right} />
      {!isClosed && (
        <>
          <path className={styles['cut']} d={`M${CUT} 0V${HEIGHT}`} />
          <text x={CUT + 12} y={HEIGHT / 2 + 4}>
            {isGrowing ? 'still searching' : 'not explored'}
          </text>
        </>
      )}
      {steps !== null && (
        <path className={styles['violation']} d={createViolationPath(steps, widths, right)} />
      )}
    </svg>
  );
}

function Axes({ widths, right }: { readonly widths: readonly number[]; readonly right: number }) {
  const y = HEIGHT + MARGIN - 4;
  return (
    <>
      <text x={PADDING} y={-8}>
        {`Height: new states at each depth, up to ${formatNumber(Math.max(1, ...widths))}`}
      </text>
      <path className={styles['axis']} d={`M${PADDING} ${HEIGHT + 6}v-4H${right}v4`} />
      <text x={PADDING} y={y}>
        0
      </text>
      <text x={(PADDING + right) / 2} y={y} textAnchor="middle">
        Depth
      </text>
      <text x={right} y={y} textAnchor="end">
        {count(Math.max(0, widths.length - 1), 'step')}
      </text>
    </>
  );
}

/** Returns the outline from the top right, around the initial state, to the bottom right. */
function createOutline(widths: readonly number[], right: number): string {
  const drawn = widths.length > 1 ? widths : [1, 1];
  const most = Math.max(...drawn);
  const points = drawn.map((width, depth) => ({
    x: depthToX(depth, drawn, right),
    half: 2 + (width / most) * (HEIGHT / 2 - PADDING - 2),
  }));
  const above = points.map(({ x, half }) => `${x} ${HEIGHT / 2 - half}`).toReversed();
  const below = points.map(({ x, half }) => `${x} ${HEIGHT / 2 + half}`);
  return `M${[...above, ...below].join('L')}`;
}

/** Returns a path from the initial state to a diamond at the depth of a violation. */
function createViolationPath(depth: number, widths: readonly number[], right: number): string {
  const x = Math.min(right, depthToX(depth, widths, right));
  return `M${PADDING} ${HEIGHT / 2}H${x - 8}l5-5 5 5-5 5-5-5`;
}

function depthToX(depth: number, widths: readonly number[], right: number): number {
  return PADDING + (depth / Math.max(1, widths.length - 1)) * (right - PADDING);
}

/** A fixed illustration, because sampling does not measure the size of the state space. */
export function Threads() {
  return (
    <svg
      className={styles['shape']}
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      role="img"
      aria-label="Threads through a state space of unknown size."
    >
      <path className={styles['unseen']} d={[-1.15, 1.15].map(createThread).join('')} />
      <path className={styles['threads']} d={THREADS.map(createThread).join('')} />
    </svg>
  );
}

/** Offset of each thread from the centre. Most random runs stay near it. */
const THREADS = [-0.9, -0.55, -0.3, -0.17, -0.07, 0.03, 0.12, 0.26, 0.42, 0.78];

function createThread(offset: number): string {
  const middle = HEIGHT / 2;
  const x = 225 + 30 * (1 - Math.abs(offset)) * Math.sin(9 * offset);
  const y = middle + 54 * offset;
  const tail = `S300 ${middle + 26 * offset} ${WIDTH - PADDING} ${middle + 22 * offset}`;
  return `M${PADDING} ${middle}C130 ${middle} ${x - 70} ${y} ${x} ${y}${tail}`;
}
