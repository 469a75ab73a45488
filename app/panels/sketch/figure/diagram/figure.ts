/** The figure of a sketched diagram. */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import { getCrossingId } from '../../../../../sim-core/sketches/diagram/columns.ts';
import type { Diagram } from '../../../../../sim-core/sketches/notation/diagram.ts';
import { traceDiagram } from '../../../../../sim-core/sketches/diagram/recording.ts';
import { lightCone } from '../../../../../sim-core/trace/causality.ts';
import { openTrace } from '../../../../../sim-core/trace/trace.ts';
import { boxAround } from '../../../../model/canvas/geometry.ts';
import type { ImageLegendItem } from '../../../share/image/swatches.ts';
import type { ConeMark } from '../../../../timeline/marks/cones.ts';
import type { Drawing } from '../../../../timeline/plot/drawing.ts';
import { MARKS, type Scene } from '../../../../timeline/scene.ts';
import { memoize } from '../../../../ui/page/memoize.ts';
import type { PictureRegion, PictureView } from '../scene/view.ts';
import { completeScene, createSketchDrawing, selectLegend, type Figure } from '../scene/scene.ts';
import { arrangeDiagram, type Arrangement } from './arrange.ts';
import { describeDiagram, nameCut } from './describe.ts';
import { findHighlights } from './highlights.ts';
import { layOutAnnotations, layOutArrows, layOutDots, type DrawnDiagram } from './marks.ts';

const arrangements = new WeakMap<Diagram, Arrangement>();

export function layOutDiagram(diagram: Diagram, view: PictureView): Figure {
  const arrangement = memoize(arrangements, diagram, () => arrangeDiagram(diagram));
  const { trace: data, entries } = traceDiagram(diagram, arrangement.xs, arrangement.width);
  const trace = openTrace(data);
  const highlights = findHighlights(diagram, view);
  const needsStamps = !view.isStep || view.focus?.on === 'stamp';
  const showsStamps = view.showsAnswers && needsStamps && diagram.asked.clocks.length > 0;
  const drawn = { diagram, arrangement, entries, highlights, showsStamps };
  const selection = highlights.event === null ? null : getItem(entries, highlights.event);
  const drawing = createSketchDrawing(
    { ...arrangement, trace },
    {
      selection,
      cone: selection !== null && highlights.showsCone ? lightCone(trace, selection) : null,
      witness: highlights.ringed.map((event) => getItem(entries, event)),
      tone: 'refused',
    },
  );
  const scene = completeScene(drawing, {
    dots: layOutDots(drawn),
    arrows: layOutArrows(drawn),
    annotations: layOutAnnotations(drawn),
    cones: layOutCones(drawing),
    logNotes: [],
    lossRoom: null,
  });
  return {
    scene,
    title: describeDiagram(drawn),
    notes: showsStamps ? [explainStamps(diagram)] : [],
    legend: listLegend(scene, drawn),
    regions: listRegions(drawn),
  };
}

/** The distance by which a cone reaches beyond its last event on another lane. */
const CONE_MARGIN = 14;

/** An event on the edge of a cone would leave its side unclear. */
function layOutCones(drawing: Drawing): ConeMark[] {
  const { plot, selection } = drawing;
  const apex = selection === null ? null : plot.rowOf(selection);
  return MARKS.cones.layOut(drawing).map((cone) => {
    const margin = cone.side === 'past' ? CONE_MARGIN : -CONE_MARGIN;
    const far = cone.outline[0]!.x;
    const outline = cone.outline.map(({ x, y }) => {
      const lane = Math.max(plot.rows[0]!.y, Math.min(y, plot.rows.at(-1)!.y));
      return { x: x === far || lane === apex?.y ? x : x + margin, y };
    });
    return { ...cone, outline };
  });
}

function explainStamps({ asked: { clocks }, processes }: Diagram): string {
  const vector = `[${processes.join(',')}]`;
  if (!clocks.includes('vector')) return 'Stamps: Lamport';
  return `Stamps: ${clocks.includes('lamport') ? 'Lamport and vector' : 'vector'} ${vector}`;
}

function listLegend(scene: Scene, { diagram, highlights }: DrawnDiagram): ImageLegendItem[] {
  const name = diagram.events[highlights.event ?? -1]?.name;
  return selectLegend(scene, {
    past: `before ${name}`,
    future: `after ${name}`,
    witness: highlights.meaning,
    'drawn forwards': null,
    'drawn backwards': null,
  });
}

/** A finger needs more than a dot. */
const TARGET = 32;

function listRegions({
  diagram,
  arrangement: { xs, ys, captions },
}: DrawnDiagram): PictureRegion[] {
  const events = diagram.events.map(({ name, process }, event) => ({
    box: boxAround({ x: getItem(xs, event), y: getItem(ys, process) }, TARGET, TARGET),
    cell: `concurrent ${name}`,
    text: `Event ${name}`,
  }));
  const cuts = diagram.cuts.map((cut, index) => {
    const box = getItem(getItem(captions.cuts, index).boxes, 0);
    const x = getItem(xs, getCrossingId(diagram, index, 0));
    const left = Math.min(box.left, x - 8);
    const right = Math.max(box.right, x + 8);
    const area = { left, right, top: box.top, bottom: box.top + TARGET };
    return { box: area, cell: `cut ${cut.name}`.trim(), text: nameCut(cut) };
  });
  return [...events, ...cuts];
}
