/** Measurements of a run, next to those of the compared run. */
import { useStore } from 'zustand';
import { formatMeasurement } from '../../../sim-core/checkers/claims/measure.ts';
import { current } from '../../session/current.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import styles from './story.module.css';

export function Measures({ run: { measured, variant } }: { readonly run: OpenRun }) {
  const against = useStore(current, (state) => state.against);
  if (measured.length === 0) return null;
  return (
    <table className={styles['measures']}>
      {against && (
        <thead>
          <tr>
            <td />
            <th scope="col">{variant.title}</th>
            <th scope="col">{against.variant.title}</th>
          </tr>
        </thead>
      )}
      <tbody>
        {measured.map((one, index) => (
          <tr key={one.name}>
            <th scope="row">{one.title}</th>
            <td>{formatMeasurement(one)}</td>
            {against && <td>{formatMeasurement(against.measured[index] ?? one)}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
