/** Diagram of the run with its decisive pairs, below the probability curve. */
import { useMemo } from 'react';
import type { ProbabilityCurve } from '../../../../sim-core/reports/sample.ts';
import type { TimeView } from '../../../model/axis/view.ts';
import { getOpeningAxis } from '../../../model/run/story-view.ts';
import { RunFigure } from '../RunFigure.tsx';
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

export function Diagram(props: DiagramProps) {
  const { run, verdict, deciding, chances, view, selected, onView, onSelect } = props;
  const verdicts = useMemo(() => [verdict], [verdict]);
  const lanes = Math.min(HEIGHTS.lane * run.trace.nodes.length, HEIGHTS.lanes);
  const curve = chances === undefined ? 0 : CURVE.height;
  return (
    <RunFigure
      run={run}
      className={styles['diagram']}
      extraHeight={lanes + curve + HEIGHTS.legend}
      verdicts={verdicts}
      axis={getOpeningAxis(run)}
      view={view}
      selection={selected}
      races={deciding}
      above={(plot) =>
        chances !== undefined && <Curve run={run} verdict={verdict} chances={chances} plot={plot} />
      }
      onView={onView}
      onSelect={onSelect}
      onRace={(race) => location.assign(deciding.find((one) => one === race)?.link ?? '')}
      onVerdict={() => onSelect(verdict.witness.at(-1) ?? null)}
    />
  );
}
