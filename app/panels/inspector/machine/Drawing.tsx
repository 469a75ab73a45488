/** State machine drawing in SVG. Highlights the active states and the transitions just taken. */
import type { MachineScene, PlacedArrow, PlacedBox } from './graph.ts';
import { HEAD, LINE, wrapLabels, TAG } from './graph.ts';
import type { TransitionLabel } from './groups.ts';
import { hasRun, type Highlights } from './highlights.ts';
import styles from './machine.module.css';

export interface DrawingProps {
  readonly scene: MachineScene;
  readonly lit: Highlights;
}

export function Drawing({ scene: { boxes, dots, arrows }, lit }: DrawingProps) {
  const takenLast = arrows.toSorted((a, b) => Number(hasRun(a, lit)) - Number(hasRun(b, lit)));
  return (
    <>
      {boxes.map((placed) => (
        <StateBox key={placed.box.path} placed={placed} lit={lit} />
      ))}
      {dots.map(({ x, y }) => (
        <circle key={`${x} ${y}`} className={styles['initial']} cx={x} cy={y} r={4.5} />
      ))}
      {takenLast.map((placed) => (
        <ArrowLine key={placed.id} placed={placed} lit={lit} />
      ))}
    </>
  );
}

interface StateBoxProps {
  readonly placed: PlacedBox;
  readonly lit: Highlights;
}

function StateBox({ placed: { box, x, y, width, height }, lit }: StateBoxProps) {
  const { path, name, kind, blocking, rows } = box;
  const live = lit.live.has(path);
  const inner = { x: x + 3, y: y + 3, width: width - 6, height: height - 6, rx: 5 };
  return (
    <g
      className={styles['state']}
      data-live={live || undefined}
      data-left={(!live && lit.left.has(path)) || undefined}
      data-kind={kind}
    >
      <rect x={x} y={y} width={width} height={height} rx={8} />
      {kind === 'final' && <rect className={styles['inner']} {...inner} />}
      <text className={styles['name']} x={x + 10} y={y + 17}>
        {name}
        {blocking && <tspan className={styles['tag']}>{TAG}</tspan>}
      </text>
      {live && <circle className={styles['here']} cx={x + width - 11} cy={y + 12.5} r={3.5} />}
      <Labels labels={rows} at={{ x: x + 10, y: y + HEAD }} lit={lit} />
    </g>
  );
}

function ArrowLine({ placed, lit }: { readonly placed: PlacedArrow; readonly lit: Highlights }) {
  const { arrow, points, label } = placed;
  const ran = hasRun(placed, lit);
  return (
    <g className={styles['arrow']} data-ran={ran || undefined}>
      <path
        key={ran ? lit.event : 'still'}
        className={styles['line']}
        pathLength={1}
        d={linePath(points)}
      />
      <path className={styles['head']} d={arrowheadPath(points)} />
      {arrow && label && (
        <Labels labels={arrow.labels} at={{ x: label.x + 3, y: label.y }} lit={lit} />
      )}
    </g>
  );
}

interface LabelsProps {
  readonly labels: readonly TransitionLabel[];
  readonly at: { readonly x: number; readonly y: number };
  readonly lit: Highlights;
}

function Labels({ labels, at, lit }: LabelsProps) {
  return wrapLabels(labels).map(({ words, label }, line) => (
    <text
      key={`${label} ${line}`}
      className={styles['words']}
      data-ran={labels[label]?.turns.some((turn) => lit.ran.has(turn)) || undefined}
      x={at.x}
      y={at.y + line * LINE + 10.5}
    >
      {words}
    </text>
  ));
}

type Points = PlacedArrow['points'];

/** Rounds the corners, so that crossing lines are easier to follow. */
function linePath(points: Points): string {
  const [first] = points;
  if (!first) return '';
  const corners = points.slice(1, -1).map((corner, place) => {
    const from = points[place] ?? corner;
    const to = points[place + 2] ?? corner;
    const a = towards(corner, from);
    const b = towards(corner, to);
    return `L${a.x} ${a.y}Q${corner.x} ${corner.y} ${b.x} ${b.y}`;
  });
  const last = points.at(-1) ?? first;
  return `M${first.x} ${first.y}${corners.join('')}L${last.x} ${last.y}`;
}

const CORNER = 5;

function towards(from: Points[number], to: Points[number]): Points[number] {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const by = Math.min(CORNER, length / 2) / length;
  return { x: from.x + (to.x - from.x) * by, y: from.y + (to.y - from.y) * by };
}

/** Returns an arrowhead. Lines are always vertical or horizontal. */
function arrowheadPath(points: Points): string {
  const tip = points.at(-1);
  const before = points.at(-2);
  if (!tip || !before) return '';
  const dx = Math.sign(tip.x - before.x);
  const dy = Math.sign(tip.y - before.y);
  const x = tip.x - 8 * dx;
  const y = tip.y - 8 * dy;
  return `M${tip.x} ${tip.y}L${x - 3.5 * dy} ${y - 3.5 * dx}L${x + 3.5 * dy} ${y + 3.5 * dx}Z`;
}
