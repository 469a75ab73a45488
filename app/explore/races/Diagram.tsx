/** Diagram of the run with its decisive pairs, below the probability curve. */
import { useMemo, useState } from 'react';
import type { ProbabilityCurve } from '../../../sim-core/explore/probability.ts';
import type { TimeView } from '../../axis/view.ts';
import { defaultArrangement, type Arrangement } from '../../run/arrangement.ts';
import { getDiagramSettings } from '../../run/diagram-settings.ts';
import { getOpeningAxis } from '../../run/story-view.ts';
import { getTraceIndex } from '../../trace-index/trace-index.ts';
import { computeMinHeight } from '../../timeline/plot/plot.ts';
import { Timeline } from '../../timeline/Timeline.tsx';
import { describeTimedEvent } from '../../text/sentences.ts';
import type { ExploreTarget } from '../target.ts';
import { CURVE } from './curve.ts';
import { Curve } from './Curve.tsx';
import type { DecisivePair } from './decisive-pairs.ts';
import styles from './orders.module.css';

export interface DiagramProps extends ExploreTarget {
  readonly deciding: readonly DecisivePair[];
  /** Null until the first result arrives. Undefined if this run has no curve. */
  readonly chances: ProbabilityCurve | null | undefined;
  readonly view: TimeView | null;
  readonly selected: number | null;
  readonly onView: (view: TimeView | null) => void;
  readonly onSelect: (event: number | null) => void;
}

/**
 * Heights in CSS pixels: the extra height per lane, the maximum extra height of all lanes, and the
 * legend.
 */
const HEIGHTS = { lane: 62, lanes: 330, legend: 84 } as const;
const NO_EVENTS: readonly number[] = [];

export function Diagram(props: DiagramProps) {
  const { run, verdict, deciding, chances, view, selected, onView, onSelect } = props;
  const { trace, spans } = run;
  const [arrangement, arrange] = useState<Arrangement>(() => defaultArrangement(trace));
  const verdicts = useMemo(() => [verdict], [verdict]);
  const lanes = Math.min(HEIGHTS.lane * trace.nodes.length, HEIGHTS.lanes);
  const curve = chances === undefined ? 0 : CURVE.height;
  const height =
    computeMinHeight(getTraceIndex(trace, spans), arrangement) + lanes + curve + HEIGHTS.legend;
  return (
    <div className={styles['diagram']} style={{ height }}>
      <Timeline
        trace={trace}
        spans={spans}
        verdicts={verdicts}
        view={view}
        arrangement={arrangement}
        onView={onView}
        onSelect={onSelect}
        cone={null}
        tone={null}
        order={null}
        previousRun={null}
        differs={null}
        aim={null}
        isInset
        axis={getOpeningAxis(run)}
        showsAll
        playhead={trace.ends}
        selection={selected}
        witness={NO_EVENTS}
        races={deciding}
        options={getDiagramSettings(run, true)}
        above={(plot) =>
          chances !== undefined && (
            <Curve run={run} verdict={verdict} chances={chances} plot={plot} />
          )
        }
        onRace={(race) => location.assign(deciding.find((one) => one === race)?.link ?? '')}
        onVerdict={() => onSelect(verdict.witness.at(-1) ?? null)}
        onArrange={arrange}
        onSeek={() => undefined}
        onTools={() => undefined}
        describeEdit={() => ''}
        describe={(event) => describeTimedEvent(trace.event(event))}
      />
    </div>
  );
}
