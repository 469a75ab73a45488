/** The logs beside a topology, which names the servers' states in the same way. */
import type { OpenRecording } from '../../model/run/open-run.ts';
import type { LogRow } from '../../model/trace-index/logs/log-table.ts';
import { listNodeCaptions } from './scene/node-text.ts';
import { getMoment } from './scene/scene.ts';

/** A server outside the configuration is a follower only to its own state machine. */
export function markOutsiders(
  rows: readonly LogRow[],
  run: OpenRecording,
  event: number,
): LogRow[] {
  const captions = listNodeCaptions(run.trace, getMoment(run, event));
  return rows.map((row) => {
    const caption = captions[row.lane];
    return caption?.condition === 'spare' ? { ...row, state: caption.state } : row;
  });
}
