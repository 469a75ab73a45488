/** The props with which a timeline draws one frame of a stepped figure. */
import type { TimeScale } from '../../model/axis/axis.ts';
import type { OpenFrame } from '../../model/figure/frames/open-frame.ts';
import type { TimelineProps } from '../../timeline/props.ts';

/**
 * Spread these over the props of the whole run. An inset and the previous run are omitted, because
 * they show the future.
 * @param shared the scale of two compared frames, which also have a view of their own
 */
export function getFrameProps(frame: OpenFrame, shared?: TimeScale): Partial<TimelineProps> {
  const { trace, spans, verdicts, view } = frame;
  return {
    trace,
    spans,
    verdicts,
    ...(shared ? {} : { view }),
    timeScale: shared ?? null,
    axis: 'story',
    playhead: trace.ends,
    stepped: null,
    showsSteps: true,
    inset: null,
    previousRun: null,
    differs: null,
    decided: null,
  };
}
