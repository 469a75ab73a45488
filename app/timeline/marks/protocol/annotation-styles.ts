/** The appearance and the legend text of each kind of annotation. */
import type { FontFace } from '../../../model/canvas/label-placer.ts';
import type { Palette } from '../../../model/canvas/palette.ts';
import { BAR, boxPath } from '../../plot/legend-entry.ts';
import type { AnnotationKind } from './annotation.ts';

export interface AnnotationStyle {
  readonly legend: string;
  readonly swatch: string;
  readonly color: keyof Palette;
  /** The colour of the text, if it differs from that of the lines. */
  readonly text?: keyof Palette;
  /** The outline of the text, or null for none. It defaults to the paper. */
  readonly halo?: keyof Palette | null;
  readonly fill?: keyof Palette;
  readonly width: number;
  readonly dash?: readonly number[];
  readonly face?: FontFace;
  /** True if the lines and boxes are painted behind the arrows. */
  readonly isBehind?: boolean;
}

const HIGHLIGHT = { swatch: 'M3 11L23 3', width: 8, isBehind: true } as const;

export const STYLES: Readonly<Record<AnnotationKind, AnnotationStyle>> = {
  value: {
    legend: 'value at an event',
    swatch: 'M13 14V9M11 2l2-1v6',
    color: 'faint',
    text: 'ink',
    width: 1,
    face: 'value',
    isBehind: true,
  },
  flag: {
    legend: 'milestone',
    swatch: `M6 14V8${boxPath(6, 1, [15, 7])}`,
    color: 'term2',
    text: 'ink',
    halo: null,
    fill: 'paper',
    width: 1.4,
  },
  span: {
    legend: 'named period',
    swatch: BAR,
    color: 'unknown',
    text: 'ink',
    halo: 'unknownSoft',
    fill: 'unknownSoft',
    width: 1,
    isBehind: true,
  },
  request: {
    legend: 'served request',
    swatch: BAR,
    color: 'unknown',
    text: 'ink',
    halo: 'unknownSoft',
    fill: 'unknownSoft',
    width: 1.6,
    isBehind: true,
  },
  cut: { legend: 'cut', swatch: 'M9 0v4l8 6v4', color: 'term3', width: 2.4, isBehind: true },
  forwards: { ...HIGHLIGHT, legend: 'in flight at the cut', color: 'term1Soft' },
  backwards: {
    ...HIGHLIGHT,
    legend: 'crosses the cut backwards',
    color: 'term3Soft',
    text: 'bad',
    width: 12,
    dash: [3, 3],
  },
  clock: {
    legend: 'clock reading',
    swatch: 'M8 14l7-10M6 1v6M6 4h18M24 1v6',
    color: 'term5',
    width: 1.4,
  },
  quorum: {
    legend: 'quorum member',
    swatch: `M13 0v3M13 11v3${boxPath(9, 3, [8, 8])}`,
    color: 'term2',
    fill: 'term2Soft',
    width: 1.4,
    isBehind: true,
  },
  traitor: { legend: 'traitor', swatch: BAR, color: 'bad', width: 1.4, dash: [5, 3] },
  lie: { ...HIGHLIGHT, legend: 'lie', color: 'term3Soft', text: 'bad', dash: [10, 4] },
};
