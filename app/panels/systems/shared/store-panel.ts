/** Props shared by the panels that show stored state. */
import type { StateTableSpec } from '../../../../sim-core/trace/guide.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';

export interface StorePanelProps<Shape extends StateTableSpec['shape']> {
  readonly run: OpenRecording;
  /** The event at the playhead, or -1 before the first. */
  readonly event: number;
  readonly table: Extract<StateTableSpec, { shape: Shape }>;
}
