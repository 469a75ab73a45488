/**
 * Layout of a drawn graph at one moment. The whole run's graph decides the positions, so that no
 * vertex moves during playback. In a single row, edges to the right arc above the vertices and
 * edges to the left arc below them, which keeps opposite edges apart.
 */
import { shorten } from '../../../sim-core/conventions/packed.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { between, boxAround, type Point } from '../../model/canvas/geometry.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { findCycleEdges, readGraph, type Edge, type Graph, type Vertex } from './drawn-graph.ts';
import { arrangeGraph, type GraphGrid } from './graph-grid.ts';
import type { InsetScene } from './inset-scene.ts';
import { GRAPH_HEIGHT, type GraphInset } from './inset.ts';
import { paintEdge, paintVertex } from './paint-graph.ts';
import { measure, write } from './text.ts';

export interface GraphView {
  /** The last event whose drawing is shown. */
  readonly event: number;
  /** Columns beyond this width are omitted. In CSS pixels. */
  readonly maxWidth: number;
}

/** In CSS pixels. */
const MARGIN = 12;
const HEADING = 22;
const BOX_HEIGHT = 20;
const ROW_STEP = 34;
/** By the number of columns spanned. A long arc clears the labels of the short ones. */
const ARC_HEIGHTS = [12, 11, 38];
const MAX_ARC_HEIGHT = 54;
const MAX_ROWS = 5;
const MAX_LABEL = 20;

const wholeGraphs = new WeakMap<GraphInset, Graph>();

export function layOutGraph(
  trace: Trace,
  inset: GraphInset,
  width: number,
  view: GraphView,
): InsetScene {
  const whole = memoize(wholeGraphs, inset, () => readGraph(trace, inset.events));
  const past = inset.events.filter((event) => event <= view.event);
  const graph = past.length === inset.events.length ? whole : readGraph(trace, past);
  const grid = arrangeGraph(whole);
  const { centres, boxWidth, pitch, needed } = placeCells(whole, grid, width, view.maxWidth);
  const cycle = findCycleEdges(graph);
  const vertices = graph.vertices.flatMap((vertex) => {
    const centre = centres.get(vertex.id);
    if (!centre) return [];
    const box = boxAround(centre, boxWidth, BOX_HEIGHT);
    const label = shorten(vertex.label, MAX_LABEL);
    const text = describeVertex(vertex, graph, cycle);
    return [{ box, label, text, style: vertex.style, event: vertex.event }];
  });
  const edges = graph.edges.flatMap((edge) => {
    const from = centres.get(edge.from);
    const to = centres.get(edge.to);
    if (!from || !to) return [];
    const route = grid.isForest ? routeLine(from, to, boxWidth) : routeArc(from, to, pitch);
    return [{ ...route, label: labelEdge(edge), isOnCycle: cycle.has(edge) }];
  });
  const title = describeGraph(graph, vertices.length, cycle.size > 0);
  return {
    title,
    width: Math.max(width, needed),
    regions: vertices,
    paint(brush, palette) {
      const color = cycle.size > 0 ? palette.bad : palette.soft;
      write(brush, title, { x: MARGIN, y: 13, align: 'left', font: 'words', color });
      for (const edge of edges) paintEdge(brush, edge, palette);
      for (const vertex of vertices) paintVertex(brush, vertex, palette);
    },
  };
}

interface Placement {
  readonly centres: ReadonlyMap<string, Point>;
  readonly boxWidth: number;
  /** The distance between columns. */
  readonly pitch: number;
  /** The width of the drawing with its margins. */
  readonly needed: number;
}

function placeCells(graph: Graph, grid: GraphGrid, width: number, maxWidth: number): Placement {
  const names = graph.vertices.map(({ label }) => measure(shorten(label, MAX_LABEL), 'value'));
  const boxWidth = Math.max(14, ...names) + 10;
  const labelWidth = Math.max(0, ...graph.edges.map((edge) => measure(labelEdge(edge), 'words')));
  const least = grid.isForest ? boxWidth + labelWidth + 14 : Math.max(boxWidth, labelWidth) + 14;
  const maxColumn = (maxWidth - 2 * MARGIN - boxWidth) / least;
  const cells = [...grid.cells].filter(([, at]) => at.row < MAX_ROWS && at.column <= maxColumn);
  const lastColumn = Math.max(0, ...cells.map(([, { column }]) => column));
  const lastRow = Math.max(0, ...cells.map(([, { row }]) => row));
  const available = (width - 2 * MARGIN - boxWidth) / Math.max(1, lastColumn);
  const pitch = Math.max(least, Math.min(available, least + (grid.isForest ? 30 : 90)));
  const needed = Math.round(lastColumn * pitch + boxWidth + 2 * MARGIN);
  const height = GRAPH_HEIGHT - HEADING;
  const step = Math.min(ROW_STEP, height / (lastRow + 1));
  const left = Math.max(0, width - needed) / 2 + MARGIN + boxWidth / 2;
  const top = HEADING + (height - lastRow * step) / 2;
  const centres = new Map(
    cells.map(([id, { column, row }]) => [id, { x: left + column * pitch, y: top + row * step }]),
  );
  return { centres, boxWidth, pitch, needed };
}

interface Route {
  readonly path: readonly Point[];
  readonly labelAt: Point;
}

function routeLine(from: Point, to: Point, boxWidth: number): Route {
  const offset = (Math.sign(to.x - from.x) * boxWidth) / 2;
  const start = { x: from.x + offset, y: from.y };
  const tip = { x: to.x - offset, y: to.y };
  const { x, y } = between(start, tip, 0.5);
  return { path: [start, tip], labelAt: { x, y: y - 9 } };
}

function routeArc(from: Point, to: Point, pitch: number): Route {
  const side = to.x >= from.x ? -1 : 1;
  const span = Math.round(Math.abs(to.x - from.x) / pitch);
  const height = ARC_HEIGHTS[span] ?? MAX_ARC_HEIGHT;
  // The ends are off centre, so that an arrowhead does not cover the start of the next edge.
  const offset = span === 0 ? -8 : -side * Math.max(2, 11 - 3 * span);
  const base = from.y + (side * BOX_HEIGHT) / 2;
  const start = from.x + offset;
  const tip = to.x - offset;
  const path = Array.from({ length: 25 }, (_, index) => {
    const t = index / 24;
    return { x: start + (tip - start) * t, y: base + side * height * 4 * t * (1 - t) };
  });
  return { path, labelAt: { x: (start + tip) / 2, y: base + side * (height + 7) } };
}

function labelEdge({ labels }: Edge): string {
  return shorten(labels.join(', '), MAX_LABEL);
}

function describeGraph({ vertices, isTruncated }: Graph, shown: number, hasCycle: boolean): string {
  if (vertices.length === 0) return 'Graph: empty so far';
  const name = hasCycle ? 'Graph with a cycle' : 'Graph';
  if (isTruncated) return `${name}: ${shown} vertices; later drawings omitted`;
  const omitted = vertices.length - shown;
  return omitted > 0 ? `${name}: ${omitted} of ${vertices.length} vertices omitted` : name;
}

const STYLE_NAMES = { plain: '', strong: ', highlighted', faint: ', faded', bad: ', faulty' };

function describeVertex(vertex: Vertex, graph: Graph, cycle: ReadonlySet<Edge>): string {
  const edges = graph.edges
    .filter(({ from }) => from === vertex.id)
    .map((edge) => {
      const target = graph.vertices.find(({ id }) => id === edge.to)?.label;
      const labels = edge.labels.length > 0 ? ` (${edge.labels.join(', ')})` : '';
      return `Edge to ${target}${labels}${cycle.has(edge) ? ', on a cycle' : ''}`;
    });
  return [vertex.label + STYLE_NAMES[vertex.style], ...edges].join('. ');
}
