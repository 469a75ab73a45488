/** A labelled line through one of two compared diagrams, where their outcomes part. */
import { goToDifference } from '../../session/comparison.ts';
import { getParting, type RunPair } from '../../session/pair.ts';
import { findPartingTime, PARTING_LABEL } from '../../model/run/parting.ts';
import type { Plot } from '../../timeline/plot/plot.ts';
import styles from './compare.module.css';

export function PartingLine({ pair, plot }: { readonly pair: RunPair; readonly plot: Plot }) {
  const parting = getParting(pair);
  if (!parting) return null;
  const x = plot.x(findPartingTime(parting, plot.timeScale.axis));
  const { left, right } = plot.area;
  const events = { upper: -1, lower: -1 };
  events[parting.trace === pair.upper.trace ? 'upper' : 'lower'] = parting.event;
  if (x < left || x > right) return null;
  return (
    <div className={styles['parting']}>
      <div
        style={{ left: x, height: plot.axis ?? plot.height }}
        data-late={x > (left + right) / 2 || undefined}
      >
        {plot.hasAxis && (
          <button type="button" onClick={() => goToDifference(pair, events)}>
            {PARTING_LABEL}
          </button>
        )}
      </div>
    </div>
  );
}
