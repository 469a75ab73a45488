/** Half of the comparison view: one run's title, verdict and diagram. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { count as counted } from '../../sim-core/base/numbers-in-words.ts';
import { Picture, type PictureHalf } from '../picture/Picture.tsx';
import { VerdictChip } from '../panels/verdicts/VerdictChip.tsx';
import { lookAt, lookThere, player } from '../session/player.ts';
import { turnToOther } from '../session/beside.ts';
import type { OpenRun } from '../run/open-run.ts';
import { leastHeight } from '../timeline/sheet/sheet.ts';
import { surveyOf } from '../survey/survey.ts';
import { likeOf, type RunPair, type HalfName } from '../session/pair.ts';
import { mergedOf, sharedPace } from '../session/shared-pace.ts';
import { editsOf, runWords } from './words.ts';
import styles from './compare.module.css';

export interface HalfProps {
  readonly pair: RunPair;
  readonly place: HalfName;
}

export function Half({ pair, place }: HalfProps) {
  const run = pair[place];
  const looked = pair.looked === place;
  const half = useHalf(pair, place);
  return (
    <section
      className={styles['half']}
      aria-label={`${place === 'upper' ? 'Above' : 'Below'}: ${runWords(run)}`}
      data-looked={looked || undefined}
      style={{ gridTemplateRows: `auto minmax(${heightOf(run)}px, 1fr)` }}
    >
      {/* Any click in a run's header activates that run. */}
      <header onClickCapture={() => half.activate()}>
        <Title run={run} other={pair[place === 'upper' ? 'lower' : 'upper']} />
        <VerdictChip run={run} />
        <span className={styles['space']} />
        <button type="button" className={styles['look']} aria-pressed={looked}>
          {looked ? 'Inspected' : 'Inspect'}
        </button>
      </header>
      <Picture run={run} half={half} />
    </section>
  );
}

/** Returns the height that shows every lane. The diagrams scroll together, not individually. */
function heightOf({ trace, spans }: OpenRun): number {
  return leastHeight(surveyOf(trace, spans)) + CAPTION;
}

/** Height of the caption that lists what a diagram omits, in CSS pixels. */
const CAPTION = 32;

/** Placeholder layout while the other run is computed. */
export function HalfEmpty({ run }: { readonly run: OpenRun }) {
  return (
    <div className={styles['halves']}>
      <section className={styles['half']} aria-label={`Above: ${runWords(run)}`}>
        <header>
          <Title run={run} other={null} />
        </header>
        <Picture run={run} />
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
  const touched = length > 0 || (other?.spec.interventions.length ?? 0) > 0;
  return (
    <>
      <h2>{variant.title}</h2>
      {other && other.spec.seed !== spec.seed && (
        <span className={styles['seed']}>seed {spec.seed}</span>
      )}
      {touched && (
        <span title={editsOf(run)}>{length > 0 ? counted(length, 'change') : 'unchanged'}</span>
      )}
    </>
  );
}

function useHalf(pair: RunPair, place: HalfName): PictureHalf {
  const looked = pair.looked === place;
  const { first, differsA, differsB } = pair.comparison;
  // If the runs are identical, no event is faded.
  const differs = first && (place === 'upper' ? differsA : differsB);
  const other = !looked;
  const selected = useStore(player, ({ selected: event }) => {
    return event !== null && other ? likeOf(pair, pair.looked, event) : event;
  });
  const there = useStore(player, ({ apart }) => apart && other);
  const view = useStore(player, (state) => (there ? state.viewThere : state.view));
  const axis = useStore(player, (state) => state.axis);
  const pace = useMemo(() => sharedPace(pair, place, axis), [pair, place, axis]);
  const span = mergedOf(pair);
  return useMemo(
    () => ({
      selected,
      view,
      differs,
      pace,
      span,
      isActive: looked,
      onView: (next) => player.setState(there ? lookThere(next) : lookAt(next)),
      activate: () => {
        if (other) turnToOther(selected);
      },
    }),
    [selected, view, differs, pace, span, looked, there, other],
  );
}
