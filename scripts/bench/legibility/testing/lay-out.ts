/** A run's diagrams without a browser, put together as in `Diagram.tsx` and `Timeline.tsx`. */
import { getTimeScale } from '../../../../app/model/axis/time-scale.ts';
import { fit } from '../../../../app/model/axis/view.ts';
import type { Palette } from '../../../../app/model/canvas/palette.ts';
import { getFrames } from '../../../../app/model/figure/frames/frames.ts';
import { openFrame } from '../../../../app/model/figure/frames/open-frame.ts';
import { getDiagramSettings } from '../../../../app/model/run/diagram-settings.ts';
import type { OpenRun } from '../../../../app/model/run/open-run.ts';
import { getTraceIndex } from '../../../../app/model/trace-index/trace-index.ts';
import { getFrameProps } from '../../../../app/panels/diagram/frame-props.ts';
import { arriveByLink } from '../../../../app/session/arrive.ts';
import { getInset } from '../../../../app/timeline/insets/inset.ts';
import { computeLayout } from '../../../../app/timeline/layout.ts';
import { logsWidth } from '../../../../app/timeline/logs/width.ts';
import { paint } from '../../../../app/timeline/paint.ts';
import { DEFAULT_DISPLAY } from '../../../../app/timeline/plot/drawing.ts';
import { computeGutter } from '../../../../app/timeline/plot/gutter.ts';
import type { TimelineProps } from '../../../../app/timeline/props.ts';
import type { Scene } from '../../../../app/timeline/scene.ts';
import type { Size } from '../../../../app/ui/page/use-size.ts';
import type { Diagram } from '../painting.ts';

// The cast is safe because the proxy supplies every colour.
const PALETTE = new Proxy({}, { get: () => '#000' }) as Palette;

/** @param changes replace the props with which the run opens */
export function layOutDiagram(
  run: OpenRun,
  { width, height }: Size,
  changes: Partial<TimelineProps> = {},
): Diagram {
  const opening = { ...run, ...arriveByLink(run, {}, true).player, inset: getInset(run) };
  const { trace, spans, verdicts, axis, view, inset } = { ...opening, ...changes };
  const plot = {
    width: width - logsWidth(trace, width, inset),
    height,
    view: view ?? fit(getTimeScale(trace, axis)),
    furniture: 'whole',
    gutter: computeGutter(trace, width),
    axis,
  } as const;
  const { showsAll = false } = changes;
  const options = getDiagramSettings(run);
  const display = { ...DEFAULT_DISPLAY, verdicts, options, showsSteps: true, showsAll };
  const scene = computeLayout(getTraceIndex(trace, spans), plot, display);
  return withScene({ trace, visible: { left: 0, right: width, top: 0, bottom: height } }, scene);
}

export function layOutFrames(run: OpenRun, size: Size): Diagram[] {
  return getFrames(run).map((one) => layOutDiagram(run, size, getFrameProps(openFrame(run, one))));
}

export function withScene(diagram: Pick<Diagram, 'trace' | 'visible'>, scene: Scene): Diagram {
  return { ...diagram, scene, paint: (brush) => paint(brush, scene, PALETTE) };
}
