/**
 * SVG brush. It turns the painter's canvas calls into SVG elements, so that an image is sharp at
 * any size and its text stays text. Translation and rotation are applied to each point, so all
 * elements use the image's coordinates. The output has no style sheet or script, and its only ids
 * are clip ids counted from 1. Equal images therefore give equal text.
 */
import { printable } from '../../../../sim-core/base/text/quoted.ts';
import type { Brush } from '../../../model/canvas/brush.ts';

export interface SvgBrush {
  readonly brush: Brush;
  /** Returns the SVG document. @param title its accessible name */
  finish(title: string): string;
}

export interface SvgSize {
  readonly width: number;
  readonly height: number;
}

type Pen = Pick<
  Brush,
  | 'fillStyle'
  | 'strokeStyle'
  | 'lineWidth'
  | 'globalAlpha'
  | 'font'
  | 'textAlign'
  | 'textBaseline'
  | 'lineJoin'
  | 'lineCap'
>;

/** The state that `save` pushes. */
interface BrushState extends Pen {
  readonly dash: readonly number[];
  /** The brush's origin, and its rotation in radians. */
  readonly x: number;
  readonly y: number;
  readonly turn: number;
  /** Number of open clip groups. */
  readonly clips: number;
}

const START: BrushState = {
  fillStyle: '#000000',
  strokeStyle: '#000000',
  lineWidth: 1,
  globalAlpha: 1,
  font: '10px sans-serif',
  textAlign: 'left',
  textBaseline: 'alphabetic',
  lineJoin: 'miter',
  lineCap: 'butt',
  dash: [],
  x: 0,
  y: 0,
  turn: 0,
  clips: 0,
};

export function svgBrush({ width, height }: SvgSize): SvgBrush {
  const elements: string[] = [];
  const saved: BrushState[] = [];
  let path: string[] = [];
  let now: Omit<BrushState, keyof Pen> = START;
  let clipIds = 0;
  const at = (x: number, y: number): string => {
    const cos = Math.cos(now.turn);
    const sin = Math.sin(now.turn);
    return `${px(now.x + x * cos - y * sin)} ${px(now.y + x * sin + y * cos)}`;
  };
  const add = (...pieces: string[]): void => void path.push(...pieces);
  const brush: Brush = {
    ...copyPen(START),
    save: () => void saved.push({ ...copyPen(brush), ...now }),
    restore: () => {
      const before = saved.pop() ?? START;
      for (let open = now.clips; open > before.clips; open--) elements.push('</g>');
      Object.assign(brush, copyPen(before));
      now = before;
    },
    translate: (x, y) => {
      const [left = 0, top = 0] = at(x, y).split(' ').map(Number);
      now = { ...now, x: left, y: top };
    },
    rotate: (turn) => void (now = { ...now, turn: now.turn + turn }),
    setLineDash: (dash) => void (now = { ...now, dash: [...dash] }),
    beginPath: () => void (path = []),
    moveTo: (x, y) => add(`M${at(x, y)}`),
    lineTo: (x, y) => add(`${path.length === 0 ? 'M' : 'L'}${at(x, y)}`),
    arc: (...arc) => add(...arcPath(arc, at, path.length === 0)),
    rect: (x, y, w, h) => add(`M${at(x, y)}L${at(x + w, y)}L${at(x + w, y + h)}L${at(x, y + h)}Z`),
    roundRect: (...side) => add(roundRectPath(side, at)),
    closePath: () => add('Z'),
    clip: () => {
      const id = `clip-${++clipIds}`;
      elements.push(`<clipPath id="${id}"><path d="${path.join('')}"/></clipPath>`);
      elements.push(`<g clip-path="url(#${id})">`);
      now = { ...now, clips: now.clips + 1 };
    },
    fill: () => elements.push(`<path d="${path.join('')}"${fillAttributes(brush)}/>`),
    stroke: () => {
      const attributes = strokeAttributes(brush, now.dash);
      elements.push(`<path d="${path.join('')}" fill="none"${attributes}/>`);
    },
    fillText: (text, x, y) =>
      elements.push(
        textElement({ text, at: at(x, y), turn: now.turn }, brush, fillAttributes(brush)),
      ),
    strokeText: (text, x, y) => {
      const attributes = ` fill="none"${strokeAttributes(brush, now.dash)}`;
      elements.push(textElement({ text, at: at(x, y), turn: now.turn }, brush, attributes));
    },
  };
  return { brush, finish: (title) => buildDocument(title, elements, { width, height }) };
}

function buildDocument(title: string, elements: readonly string[], size: SvgSize): string {
  const width = px(size.width);
  const height = px(size.height);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"` +
      ` viewBox="0 0 ${width} ${height}" role="img">`,
    `<title>${escapeXml(title)}</title>`,
    ...elements,
    '</svg>',
    '',
  ].join('\n');
}

function copyPen(pen: Pen): Pen {
  const { fillStyle, strokeStyle, lineWidth, globalAlpha, font } = pen;
  const { textAlign, textBaseline, lineJoin, lineCap } = pen;
  const colors = { fillStyle, strokeStyle, globalAlpha };
  return { ...colors, lineWidth, font, textAlign, textBaseline, lineJoin, lineCap };
}

type Arc = Parameters<Brush['arc']>;
type PointFormatter = (x: number, y: number) => string;

/** SVG cannot draw a full circle as one arc, so every arc is drawn in two halves. */
function arcPath(arc: Arc, at: PointFormatter, isFirst: boolean): string[] {
  const [x, y, radius, from, until, back = false] = arc;
  const on = (angle: number) => at(x + radius * Math.cos(angle), y + radius * Math.sin(angle));
  const whole = 2 * Math.PI;
  const sweep = back ? from - until : until - from;
  const length = sweep >= whole ? whole : ((sweep % whole) + whole) % whole;
  const direction = back ? -1 : 1;
  const half = from + (direction * length) / 2;
  const piece = (angle: number) => `A${px(radius)} ${px(radius)} 0 0 ${back ? 0 : 1} ${on(angle)}`;
  return [`${isFirst ? 'M' : 'L'}${on(from)}`, piece(half), piece(from + direction * length)];
}

/** Supports only a single corner radius, which is all that the painter uses. */
function roundRectPath(
  [x, y, w, h, radius]: Parameters<Brush['roundRect']>,
  at: PointFormatter,
): string {
  const r = Math.max(0, Math.min(Number(radius ?? 0), w / 2, h / 2));
  const turn = (across: number, down: number) => `A${px(r)} ${px(r)} 0 0 1 ${at(across, down)}`;
  return [
    `M${at(x + r, y)}L${at(x + w - r, y)}${turn(x + w, y + r)}`,
    `L${at(x + w, y + h - r)}${turn(x + w - r, y + h)}`,
    `L${at(x + r, y + h)}${turn(x, y + h - r)}L${at(x, y + r)}${turn(x + r, y)}Z`,
  ].join('');
}

function fillAttributes({ fillStyle, globalAlpha }: Pen): string {
  return ` fill="${escapeXml(String(fillStyle))}"${opacityAttribute('fill', globalAlpha)}`;
}

function strokeAttributes(pen: Pen, dash: readonly number[]): string {
  const { strokeStyle, lineWidth, lineJoin, lineCap, globalAlpha } = pen;
  return [
    ` stroke="${escapeXml(String(strokeStyle))}"`,
    lineWidth === 1 ? '' : ` stroke-width="${px(lineWidth)}"`,
    lineJoin === 'miter' ? '' : ` stroke-linejoin="${lineJoin}"`,
    lineCap === 'butt' ? '' : ` stroke-linecap="${lineCap}"`,
    dash.length === 0 ? '' : ` stroke-dasharray="${dash.map(px).join(' ')}"`,
    opacityAttribute('stroke', globalAlpha),
  ].join('');
}

function opacityAttribute(what: 'fill' | 'stroke', alpha: number): string {
  return alpha === 1 ? '' : ` ${what}-opacity="${px(alpha)}"`;
}

const ANCHORS: Readonly<Record<CanvasTextAlign, string>> = {
  left: '',
  start: '',
  center: ' text-anchor="middle"',
  right: ' text-anchor="end"',
  end: ' text-anchor="end"',
};

/**
 * Distance from the middle of a line to its baseline, in ems. Text is shifted by this much, because
 * few programs support SVG's other baselines.
 */
const BASELINE_OFFSET = 0.35;

interface TextRun {
  readonly text: string;
  readonly at: string;
  readonly turn: number;
}

function textElement({ text, at, turn }: TextRun, pen: Pen, attributes: string): string {
  const { weight, size, family } = parseFont(pen.font);
  const [x, y] = at.split(' ');
  const degrees = px((turn * 180) / Math.PI);
  return [
    `<text x="${x}" y="${y}"`,
    pen.textBaseline === 'middle' ? ` dy="${px(size * BASELINE_OFFSET)}"` : '',
    degrees === '0' ? '' : ` transform="rotate(${degrees} ${x} ${y})"`,
    ANCHORS[pen.textAlign],
    ` font-family="${family}" font-size="${px(size)}"`,
    weight === '400' ? '' : ` font-weight="${weight}"`,
    `${attributes}>${escapeXml(text)}</text>`,
  ].join('');
}

/** The fonts under their installed names, with the closest fallbacks. */
const CODE_FONTS = "'JetBrains Mono', 'JetBrains Mono Variable', Menlo, Consolas, monospace";
const TEXT_FONTS = "Inter, 'Inter Variable', 'Helvetica Neue', Arial, sans-serif";

function parseFont(font: string) {
  const [, weight = '400', size = '10'] = /^(\d{3} )?([\d.]+)px/.exec(font) ?? [];
  const family = /mono/i.test(font) ? CODE_FONTS : TEXT_FONTS;
  return { weight: weight.trim(), size: Number(size), family };
}

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

/** Escapes markup, and replaces characters that XML does not allow. */
function escapeXml(text: string): string {
  return printable(text)
    .replace(/[&<>]/g, (character) => ENTITIES[character] ?? '')
    .replaceAll('"', '&quot;')
    .replace(/[\ufffe\uffff]/g, '\ufffd');
}

function px(value: number): string {
  const rounded = Math.round(value * 100) / 100;
  return String(rounded === 0 ? 0 : rounded);
}
