/** A brush that records one line of text per stroke, for the painter's golden files. */
import type { Brush } from '../../model/canvas/brush.ts';

export interface RecordingBrush {
  readonly brush: Brush;
  readonly lines: readonly string[];
}

/** A longer path is a hatch pattern, so only its first few segments are printed. */
const MAX_PATH_LENGTH = 20;

/** @param names the name to print for each colour */
export function createRecordingBrush(names: ReadonlyMap<string, string>): RecordingBrush {
  const lines: string[] = [];
  let path: string[] = [];
  let dash: readonly number[] = [];
  let origin = '';
  const nameOf = (style: Brush['fillStyle']): string => names.get(String(style)) ?? String(style);
  const faded = (): string => (brush.globalAlpha === 1 ? '' : ` at ${brush.globalAlpha}`);
  const put = (verb: string, style: Brush['fillStyle'], what: string): void => {
    lines.push(`${verb} ${nameOf(style)}${faded()}: ${what}`);
  };
  const shape = (): string =>
    path.length <= MAX_PATH_LENGTH
      ? path.join(' ')
      : `${path.slice(0, 4).join(' ')} ... ${path.length} in all`;
  const brush: Brush = {
    fillStyle: '',
    strokeStyle: '',
    lineWidth: 1,
    globalAlpha: 1,
    font: '',
    textAlign: 'left',
    textBaseline: 'middle',
    lineJoin: 'miter',
    lineCap: 'butt',
    save: () => {},
    restore: () => void (origin = ''),
    beginPath: () => void (path = []),
    moveTo: (x, y) => void path.push(`${px(x)},${px(y)}`),
    lineTo: (x, y) => void path.push(`-> ${px(x)},${px(y)}`),
    arc: (x, y, radius) => void path.push(`disc ${px(x)},${px(y)} r${px(radius)}`),
    rect: (x, y, w, h) => void path.push(`box ${px(x)},${px(y)} ${px(w)}x${px(h)}`),
    roundRect: (x, y, w, h) => void path.push(`round ${px(x)},${px(y)} ${px(w)}x${px(h)}`),
    closePath: () => void path.push('close'),
    clip: () => void lines.push(`clip ${shape()}`),
    fill: () => put('fill', brush.fillStyle, shape()),
    stroke: () => {
      const dashed = dash.length > 0 ? ` dashed ${dash.join('-')}` : '';
      put(`line ${px(brush.lineWidth)}${dashed}`, brush.strokeStyle, shape());
    },
    fillText: (text, x, y) => {
      put('write', brush.fillStyle, `"${text}" ${origin || `${px(x)},${px(y)}`}`);
    },
    strokeText: () => {},
    setLineDash: (pattern) => void (dash = [...pattern]),
    translate: (x, y) => void (origin = `${px(x)},${px(y)}`),
    rotate: (turn) => void (origin += ` turned ${px(turn)}`),
  };
  return { brush, lines };
}

function px(value: number): string {
  return String(Math.round(value * 10) / 10);
}
