/** A labelled line through one of two compared diagrams, where their outcomes part. */
import { goToDifference } from '../../session/compare/comparison.ts';
import { getParting, type RunPair } from '../../session/compare/pair.ts';
import { PARTING_LABEL } from '../../model/run/parting.ts';
import type { Plot } from '../../timeline/plot/plot.ts';
import styles from './compare.module.css';

export function PartingLine({ pair, plot }: { readonly pair: RunPair; readonly plot: Plot }) {
  const parting = getParting(pair);
  if (!parting || !plot.parting) return null;
  const { x, label } = plot.parting;
  const events = { upper: -1, lower: -1 };
  events[parting.trace === pair.upper.trace ? 'upper' : 'lower'] = parting.event;
  return (
    <div className={styles['parting']}>
      <div style={{ left: x, height: plot.hasAxis ? label.top : plot.height }} />
      {plot.hasAxis && (
        <button
          type="button"
          style={{ left: label.left, top: label.top, width: label.right - label.left }}
          onClick={() => goToDifference(pair, events)}
        >
          {PARTING_LABEL}
        </button>
      )}
    </div>
  );
}
