/** Half of the comparison view: one run's title, verdict and diagram. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { count as counted } from '../../../sim-core/base/format.ts';
import { Diagram, type ComparedDiagram } from '../diagram/Diagram.tsx';
import { VerdictChip } from '../verdicts/VerdictChip.tsx';
import { setView, setOtherView, player } from '../../session/player.ts';
import { swapRuns } from '../../session/comparison.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { computeMinHeight } from '../../timeline/plot/plot.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { findCounterpart, getParting, type RunPair, type HalfName } from '../../session/pair.ts';
import { getMergedRun, sharedTimeScale } from '../../session/shared-time-scale.ts';
import { describeEdits, describeRun } from './compare-text.ts';
import { PartingLine } from './PartingLine.tsx';
import styles from './compare.module.css';

export interface HalfProps {
  readonly pair: RunPair;
  readonly place: HalfName;
}

export function Half({ pair, place }: HalfProps) {
  const run = pair[place];
  const isActive = pair.looked === place;
  const half = useHalf(pair, place);
  const height = computeHeight(run) + (getParting(pair) ? PARTING : 0);
  return (
    <section
      className={styles['half']}
      aria-label={`${place === 'upper' ? 'Above' : 'Below'}: ${describeRun(run)}`}
      data-looked={isActive || undefined}
      style={{
        gridTemplateRows: `auto minmax(${height}px, 1fr)`,
      }}
    >
      {/* Any click in a run's header activates that run. */}
      <header onClickCapture={() => half.activate()}>
        <Title run={run} other={pair[place === 'upper' ? 'lower' : 'upper']} />
        <VerdictChip run={run} />
        <span className={styles['space']} />
        <button type="button" className={styles['look']} aria-pressed={isActive}>
          {isActive ? 'Inspected' : 'Inspect'}
        </button>
      </header>
      <Diagram run={run} half={half} />
    </section>
  );
}

/** Returns the height that shows every lane. The diagrams scroll together, not individually. */
function computeHeight({ trace, spans }: OpenRun): number {
  return computeMinHeight(getTraceIndex(trace, spans)) + CAPTION;
}

/** Height of the caption that lists what a diagram omits, in CSS pixels. */
const CAPTION = 26;
/** Height of the strip that labels the parting of the outcomes. */
const PARTING = 10;

/** Placeholder layout while the other run is computed. */
export function PendingHalves({ run }: { readonly run: OpenRun }) {
  return (
    <div className={styles['halves']}>
      <section className={styles['half']} aria-label={`Above: ${describeRun(run)}`}>
        <header>
          <Title run={run} other={null} />
        </header>
        <Diagram run={run} />
      </section>
      <p className={styles['coming']} role="status">
        Computing the other run …
      </p>
    </div>
  );
}

interface TitleProps {
  readonly run: OpenRun;
  readonly other: OpenRun | null;
}

/** Shows the variant and anything else that distinguishes this run from the other. */
function Title({ run, other }: TitleProps) {
  const { variant, spec } = run;
  const { length } = spec.interventions;
  const hasEdits = length > 0 || (other?.spec.interventions.length ?? 0) > 0;
  return (
    <>
      <h2>{variant.title}</h2>
      {other && other.spec.seed !== spec.seed && (
        <span className={styles['seed']}>seed {spec.seed}</span>
      )}
      {hasEdits && (
        <span title={describeEdits(run)}>
          {length > 0 ? counted(length, 'change') : 'unchanged'}
        </span>
      )}
    </>
  );
}

function useHalf(pair: RunPair, place: HalfName): ComparedDiagram {
  const isActive = pair.looked === place;
  const { first, differsA, differsB } = pair.comparison;
  // If the runs are identical, no event is faded.
  const differs = first && (place === 'upper' ? differsA : differsB);
  const other = !isActive;
  const selected = useStore(player, ({ selected: event }) => {
    return event !== null && other ? findCounterpart(pair, pair.looked, event) : event;
  });
  const hasOwnView = useStore(player, ({ apart }) => apart && other);
  const view = useStore(player, (state) => (hasOwnView ? state.viewThere : state.view));
  const axis = useStore(player, (state) => state.axis);
  const timeScale = useMemo(() => sharedTimeScale(pair, place, axis), [pair, place, axis]);
  const span = getMergedRun(pair);
  return useMemo(
    () => ({
      selected,
      view,
      differs,
      pace: timeScale,
      span,
      isActive,
      above: (plot) => <PartingLine pair={pair} plot={plot} />,
      onView: (next) => player.setState(hasOwnView ? setOtherView(next) : setView(next)),
      activate: () => {
        if (other) swapRuns(selected);
      },
    }),
    [selected, view, differs, timeScale, span, isActive, hasOwnView, other, pair],
  );
}
