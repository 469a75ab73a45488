/** State column: each node's present state, at the height of its row. */
import type { OpenRecording } from '../../../model/run/open-run.ts';
import type { RowPlaces } from '../../../model/run/row-places.ts';

interface StateColumnProps {
  readonly run: OpenRecording;
  readonly places: RowPlaces;
  /** True if no timeline beside the column names the rows. */
  readonly hasNames: boolean;
}

export function StateColumn({ run, places, hasNames }: StateColumnProps) {
  const names = [...places.rows.keys()].map((lane) => run.trace.nodes[lane]?.name);
  return <section aria-label="Stored state">{hasNames && names.join(' ')}</section>;
}
