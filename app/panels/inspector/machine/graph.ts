/**
 * Conversion of a state machine to an ELK graph, and of ELK's layout to a scene. The font is
 * monospaced, so text can be measured without a DOM.
 */
import type { ElkEdgeSection, ElkNode, ElkPoint } from 'elkjs/lib/elk-api.js';
import type { StateDiagram } from '../../../../sim-core/run/display/inspect-machines.ts';
import {
  groupArrows,
  buildBox,
  isOutline,
  type Arrow,
  type StateFrame,
  type DetailLevel,
} from './groups.ts';

/** A state machine after layout, in drawing units. */
export interface MachineScene {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly PlacedBox[];
  readonly dots: readonly ElkPoint[];
  readonly arrows: readonly PlacedArrow[];
}

export interface PlacedBox extends Rectangle {
  readonly box: StateFrame;
}

export interface PlacedArrow {
  readonly id: string;
  /** Null for the arrow from an initial dot. */
  readonly arrow: Arrow | null;
  readonly points: readonly ElkPoint[];
  /** Bounds of the arrow's stacked labels. */
  readonly label: Rectangle | null;
}

export interface Rectangle {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Text metrics, in drawing units. */
export const CHAR_WIDTH = 6.3;
const NAME_CHAR_WIDTH = 7.1;
export const LINE = 15;
export const HEAD = 26;
const PADDING = 10;
const DOT = 10;
/**
 * Suffix for the name of a blocking state, in which the thread accepts only the input that it
 * awaits.
 */
export const TAG = ' blocking';
/** Longer lines are wrapped. */
const MAX_LINE_LENGTH = 56;

export function buildGraph(diagram: StateDiagram, detail: DetailLevel): ElkNode {
  const root = buildBox(diagram, detail);
  const arrows = groupArrows(diagram, detail);
  const edges = arrows.map((arrow, number) => ({
    id: `arrow ${number}`,
    sources: [nodeId(arrow.from)],
    targets: [nodeId(arrow.to)],
    labels: isOutline(detail) ? [] : [{ text: 'label', ...measure(wrapLabels(arrow.labels)) }],
  }));
  const initials = listDots(root).map(({ path, initial }) => ({
    id: `begin ${path}`,
    sources: [dotId(path)],
    targets: [nodeId(initial)],
  }));
  const whole = toElkNode(root);
  const children = needsRootBox(root, arrows) ? [whole] : (whole.children ?? []);
  const layoutOptions = { ...OPTIONS, 'elk.direction': detail === 'strip' ? 'RIGHT' : 'DOWN' };
  return { id: 'chart', children, edges: [...initials, ...edges], layoutOptions };
}

/** True if the root state has actions or transitions of its own, and therefore needs a box. */
function needsRootBox({ path, rows }: StateFrame, arrows: readonly Arrow[]): boolean {
  return rows.length > 0 || arrows.some(({ from, to }) => from === path || to === path);
}

const OPTIONS = {
  'elk.algorithm': 'layered',
  'elk.edgeRouting': 'ORTHOGONAL',
  'elk.hierarchyHandling': 'INCLUDE_CHILDREN',
  'elk.json.edgeCoords': 'ROOT',
  'elk.json.shapeCoords': 'ROOT',
  'elk.edgeLabels.inline': 'false',
  'elk.layered.edgeLabels.sideSelection': 'SMART_DOWN',
  'elk.layered.considerModelOrder.strategy': 'PREFER_NODES',
  'elk.layered.cycleBreaking.strategy': 'MODEL_ORDER',
  'elk.layered.spacing.nodeNodeBetweenLayers': '22',
  'elk.layered.spacing.edgeNodeBetweenLayers': '12',
  'elk.spacing.nodeNode': '22',
  'elk.spacing.edgeNode': '12',
  'elk.spacing.edgeEdge': '10',
  'elk.spacing.edgeLabel': '4',
  'elk.spacing.nodeSelfLoop': '12',
  'elk.padding': '[top=8,left=8,bottom=8,right=8]',
};

/** @param laid this machine's graph, with ELK's coordinates */
export function buildScene(
  diagram: StateDiagram,
  detail: DetailLevel,
  laid: ElkNode,
): MachineScene {
  const found = new Map<string, ElkNode>();
  collect(laid, found);
  const arrows = groupArrows(diagram, detail);
  const root = buildBox(diagram, detail);
  return {
    width: laid.width ?? 0,
    height: laid.height ?? 0,
    boxes: listBoxes(root).flatMap((box) => {
      const node = found.get(nodeId(box.path));
      return node ? [{ box, ...toRectangle(node) }] : [];
    }),
    dots: listDots(root).flatMap(({ path }) => {
      const node = found.get(dotId(path));
      return node ? [{ x: (node.x ?? 0) + DOT / 2, y: (node.y ?? 0) + DOT / 2 }] : [];
    }),
    arrows: (laid.edges ?? []).map(({ id, sections, labels }) => ({
      id,
      arrow: arrows[Number(/^arrow (\d+)$/.exec(id)?.[1] ?? -1)] ?? null,
      points: (sections ?? []).flatMap(toPoints),
      label: labels?.[0] ? toRectangle(labels[0]) : null,
    })),
  };
}

/** One line of a wrapped label. */
export interface LabelLine {
  readonly words: string;
  /** Index of the label. */
  readonly label: number;
}

export function wrapLabels(labels: readonly { readonly words: string }[]): readonly LabelLine[] {
  return labels.flatMap(({ words }, label) =>
    wrap(words).map((line, place) => ({ words: place === 0 ? line : `  ${line}`, label })),
  );
}

function wrap(words: string): readonly string[] {
  const lines: string[] = [];
  for (const word of words.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < MAX_LINE_LENGTH) {
      lines[lines.length - 1] = `${last} ${word}`;
    } else {
      lines.push(word);
    }
  }
  return lines;
}

function measure(lines: readonly LabelLine[]): { readonly width: number; readonly height: number } {
  const longest = Math.max(0, ...lines.map(({ words }) => words.length));
  return { width: Math.ceil(longest * CHAR_WIDTH) + 6, height: lines.length * LINE };
}

function toElkNode(box: StateFrame): ElkNode {
  const rows = measure(wrapLabels(box.rows));
  const name = box.name.length + (box.blocking ? TAG.length : 0);
  const width = Math.max(name * NAME_CHAR_WIDTH + DOT, rows.width) + 2 * PADDING;
  const height = HEAD + (rows.height === 0 ? 0 : rows.height + PADDING);
  if (box.boxes.length === 0) return { id: nodeId(box.path), width, height };
  const dot = { id: dotId(box.path), width: DOT, height: DOT };
  return {
    id: nodeId(box.path),
    children: [...(box.initial === null ? [] : [dot]), ...box.boxes.map(toElkNode)],
    layoutOptions: {
      'elk.padding': `[top=${height + 6},left=12,bottom=12,right=12]`,
      'elk.nodeSize.constraints': 'MINIMUM_SIZE',
      'elk.nodeSize.minimum': `(${width},${height})`,
    },
  };
}

function collect(node: ElkNode, into: Map<string, ElkNode>): void {
  into.set(node.id, node);
  for (const child of node.children ?? []) collect(child, into);
}

function listBoxes(box: StateFrame): readonly StateFrame[] {
  return [box, ...box.boxes.flatMap(listBoxes)];
}

function listDots(
  root: StateFrame,
): readonly { readonly path: string; readonly initial: string }[] {
  return listBoxes(root).flatMap(({ path, initial }) =>
    initial === null ? [] : [{ path, initial }],
  );
}

function toPoints({ startPoint, bendPoints = [], endPoint }: ElkEdgeSection): readonly ElkPoint[] {
  return [startPoint, ...bendPoints, endPoint];
}

function toRectangle({ x = 0, y = 0, width = 0, height = 0 }: Partial<Rectangle>): Rectangle {
  return { x, y, width, height };
}

function nodeId(path: string): string {
  return `state ${path}`;
}

function dotId(path: string): string {
  return `dot ${path}`;
}
