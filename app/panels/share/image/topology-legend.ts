/** Legend of the topology's image: the panel's items, with swatches for a brush. */
import { boxPath, discPath, type SwatchPath } from '../../../timeline/plot/legend-entry.ts';
import { computeLegend, type LegendMark } from '../../topology/scene/legend-items.ts';
import type { Stage } from '../../topology/scene/scene.ts';
import type { ImageLegendItem } from './swatches.ts';

const TILE = boxPath(8, 1, [9, 12]);
const ARC = 'M13 1a6 6 0 1 1 -6 6';

const SWATCHES: Readonly<Record<LegendMark, SwatchPath>> = {
  request: { path: discPath(13, 4.5), color: 'message', fill: 'message' },
  reply: { path: discPath(13, 4.5), color: 'reply', width: 1.8 },
  held: { path: 'M10.5 2v10M15.5 2v10', color: 'unknown', width: 1.8 },
  lost: { path: 'M8.5 2.5l9 9M17.5 2.5l-9 9', color: 'bad', width: 1.8 },
  'to be sent': { path: TILE, color: 'unknown' },
  'to be read': { path: TILE, color: 'message', fill: 'message' },
  wall: { path: 'M3 4h20M3 10h20M4 10l5-6M10 10l5-6M16 10l5-6', color: 'wall', width: 1.2 },
  clogged: { path: 'M2 7h22', color: 'wall', dash: '5 3' },
  broken: { path: 'M2 7h22', color: 'bad', dash: '5 3' },
  timer: { path: ARC, color: 'edge', width: 3 },
  second: { path: ARC, color: 'edge', width: 1.2 },
};

export function listLegendItems(stage: Stage, at: number): ImageLegendItem[] {
  return computeLegend(stage, at).map(({ mark, words }) => {
    return { label: words, swatch: [SWATCHES[mark]], tone: null };
  });
}
