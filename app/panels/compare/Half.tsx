/** Half of the comparison view: one run's title, verdict and diagram. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { count as counted } from '../../../sim-core/base/text/format.ts';
import { Diagram, type ComparedDiagram } from '../diagram/Diagram.tsx';
import { VerdictChip } from '../verdicts/VerdictChip.tsx';
import { setView, setOtherView, player } from '../../session/player.ts';
import { swapRuns } from '../../session/compare/comparison.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import {
  findCounterpart,
  getPartingTime,
  type RunPair,
  type HalfName,
} from '../../session/compare/pair.ts';
import { getMergedRun, sharedTimeScale } from '../../session/compare/shared-time-scale.ts';
import { describeEdits, describeRun } from './compare-text.ts';
import { alignLanes, HEADER, type PairLayout } from './arrange-pair.ts';
import type { OpenHalf } from './open-paired-frame.ts';
import { PartingLine } from './PartingLine.tsx';
import { LEGEND_SOURCES } from './SharedCaption.tsx';
import styles from './compare.module.css';
import { getHalfSelection } from './select-pair.ts';

export interface HalfProps {
  readonly pair: RunPair;
  readonly place: HalfName;
  readonly layout: PairLayout;
  /** This run's part of the current frame. The overview has none. */
  readonly part: OpenHalf | undefined;
}

export function Half(props: HalfProps) {
  const { pair, place, layout } = props;
  const run = pair[place];
  const isActive = pair.looked === place;
  const half = useHalf(props);
  const height = layout.heights[place];
  return (
    <section
      className={styles['half']}
      aria-label={`${place === 'upper' ? 'Above' : 'Below'}: ${describeRun(run)}`}
      data-looked={isActive || undefined}
      style={{
        gridTemplate: layout.isBeside
          ? `${height}px / ${HEADER.width}px ${layout.width}px`
          : `${layout.header}px ${height}px / ${layout.width}px`,
      }}
    >
      {/* Any click in a run's header activates that run. */}
      <header
        data-narrow={layout.header > HEADER.height || undefined}
        onClickCapture={() => half.activate()}
      >
        <Title run={run} other={pair[place === 'upper' ? 'lower' : 'upper']} />
        <VerdictChip run={run} />
        <button type="button" className={styles['look']} aria-pressed={isActive}>
          {isActive ? 'Inspected' : 'Inspect'}
        </button>
      </header>
      <Diagram run={run} half={half} />
      {props.part && props.part.frame.view.from > run.trace.ends && (
        <p className={styles['ended']}>This run has already ended.</p>
      )}
    </section>
  );
}

/** Placeholder layout while the other run is computed. */
export function PendingHalves({ run }: { readonly run: OpenRun }) {
  const isOverview = useStore(player, ({ step }) => step === null);
  return (
    <div className={styles['pending']}>
      <section className={styles['half']} aria-label={`Above: ${describeRun(run)}`}>
        <header>
          <Title run={run} other={null} />
          <p className={styles['coming']} role="status">
            Computing the other run …
          </p>
        </header>
        {isOverview && <Diagram run={run} />}
      </section>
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
      <h2 title={variant.title}>{variant.title}</h2>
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

function useHalf({ pair, place, layout, part }: HalfProps): ComparedDiagram {
  const isActive = pair.looked === place;
  const { first, differsA, differsB } = pair.comparison;
  // If the runs are identical, no event is marked.
  const differs = first && (place === 'upper' ? differsA : differsB);
  const other = !isActive;
  const selected = useStore(player, ({ selected: event }) => {
    return event !== null && other ? findCounterpart(pair, pair.looked, event) : event;
  });
  const hasOwnView = useStore(player, ({ apart }) => apart && other && !part);
  const view = useStore(player, (state) => (hasOwnView ? state.viewThere : state.view));
  const axis = useStore(player, (state) => state.axis);
  const timeScale = useMemo(() => sharedTimeScale(pair, place, axis), [pair, place, axis]);
  const shown = part ? null : getHalfSelection(pair, place);
  const lanes = useMemo(() => alignLanes(pair, place), [pair, place]);
  const span = getMergedRun(pair);
  const { gutter, logs } = layout;
  const hasAxis = layout.axes.includes(place);
  const parting = part ? null : getPartingTime(pair, axis);
  const pairing = useMemo(
    () => ({ gutter, logs, hasAxis, parting, Caption: LEGEND_SOURCES[place] }),
    [gutter, logs, hasAxis, parting, place],
  );
  return useMemo(
    () => ({
      selected,
      view: part?.frame.view ?? view,
      differs,
      shown,
      lanes,
      frame: part?.frame ?? null,
      pace: part?.timeScale ?? timeScale,
      pairing,
      span,
      isActive,
      above: (plot) => <PartingLine pair={pair} plot={plot} />,
      onView: (next) => player.setState(hasOwnView ? setOtherView(next) : setView(next)),
      activate: () => {
        if (other) swapRuns(selected);
      },
    }),
    [
      selected,
      view,
      differs,
      shown,
      lanes,
      timeScale,
      span,
      isActive,
      hasOwnView,
      other,
      pair,
      part,
      pairing,
    ],
  );
}
