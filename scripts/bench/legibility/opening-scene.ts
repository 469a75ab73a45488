/** The scene with which a run opens, put together as in `Diagram.tsx` and `Timeline.tsx`. */
import { getTimeScale } from '../../../app/model/axis/time-scale.ts';
import { fit } from '../../../app/model/axis/view.ts';
import { getDiagramSettings } from '../../../app/model/run/diagram-settings.ts';
import type { OpenRun } from '../../../app/model/run/open-run.ts';
import { arriveByLink } from '../../../app/session/arrive.ts';
import { computeGutter } from '../../../app/timeline/plot/gutter.ts';
import { getInset } from '../../../app/timeline/insets/inset.ts';
import { computeLayout } from '../../../app/timeline/layout.ts';
import { logsWidth } from '../../../app/timeline/logs/width.ts';
import { DEFAULT_DISPLAY } from '../../../app/timeline/plot/drawing.ts';
import type { PlotOptions } from '../../../app/timeline/plot/plot.ts';
import type { Scene } from '../../../app/timeline/scene.ts';
import { getTraceIndex } from '../../../app/model/trace-index/trace-index.ts';
import type { DiagramSize } from './size.ts';

export function layOutOpeningScene(run: OpenRun, { width, height }: DiagramSize): Scene {
  const { trace, spans, verdicts } = run;
  const { axis, view, lanes, all } = arriveByLink(run, {}, true).player;
  const plot: PlotOptions = {
    width: width - logsWidth(trace, width, getInset(run)),
    height,
    view: view ?? fit(getTimeScale(trace, axis)),
    furniture: 'whole',
    gutter: computeGutter(trace, width),
    arrangement: lanes,
    axis,
  };
  const options = getDiagramSettings(run, all);
  const display = { ...DEFAULT_DISPLAY, verdicts, options, showsSteps: true };
  return computeLayout(getTraceIndex(trace, spans), plot, display);
}
