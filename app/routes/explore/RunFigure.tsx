/** The diagram of a whole run as a figure in an Explore section, without playback or edits. */
import { useState } from 'react';
import type { Arrangement } from '../../model/run/arrangement.ts';
import { getDiagramSettings } from '../../model/run/diagram-settings.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import { computeMinHeight } from '../../timeline/plot/plot.ts';
import type { TimelineProps } from '../../timeline/props.ts';
import { Timeline } from '../../timeline/Timeline.tsx';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';

type GivenField = 'verdicts' | 'axis' | 'view' | 'selection' | 'onView' | 'onSelect' | 'onVerdict';

/** Any other prop of the timeline replaces the figure's default. */
export interface RunFigureProps
  extends Pick<TimelineProps, GivenField>, Partial<Omit<TimelineProps, GivenField>> {
  readonly run: OpenRun;
  readonly className: string | undefined;
  /** Height in CSS pixels beyond the minimum that the lanes need. By default the class sets it. */
  readonly extraHeight?: number;
}

const NO_EVENTS: readonly number[] = [];

export function RunFigure({ run, className, extraHeight, ...props }: RunFigureProps) {
  const { trace, spans } = run;
  const [arrangement, arrange] = useState<Arrangement | null>(null);
  const least = computeMinHeight(getTraceIndex(trace, spans), arrangement);
  return (
    <div className={className} style={extraHeight ? { height: least + extraHeight } : {}}>
      <Timeline
        trace={trace}
        spans={spans}
        arrangement={arrangement}
        cone={null}
        tone={null}
        order={null}
        previousRun={null}
        differs={null}
        isInset
        showsAll
        playhead={trace.ends}
        witness={NO_EVENTS}
        options={getDiagramSettings(run)}
        onArrange={arrange}
        onSeek={() => undefined}
        onTools={() => undefined}
        describe={(event) => describeTimedEvent(trace, event)}
        {...props}
      />
    </div>
  );
}
