/** Width reserved for the lane logs. The component itself is loaded only if a run has logs. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { hasCommands, hasEqualLogs } from '../../model/trace-index/logs/log-parts.ts';
import type { Inset } from '../insets/inset.ts';

/**
 * Limits: the minimum diagram width, the logs' fraction of that diagram's width, and the logs'
 * maximum width. Widths are in CSS pixels.
 */
const LIMITS = { from: 560, share: 0.28, most: 260 } as const;
/** Equal logs show only their last one or two entries. */
const EQUAL_WIDTH = 136;

/**
 * Returns the width of the logs. Returns 0 if the diagram is too narrow, if the logs hold only
 * leaders' no-op entries, or if an inset shows the logs instead.
 */
export function logsWidth(trace: Trace, width: number, inset?: Inset | null): number {
  if (inset?.kind === 'logs' || width < LIMITS.from || !hasCommands(trace)) return 0;
  if (hasEqualLogs(trace)) return EQUAL_WIDTH;
  return Math.min(LIMITS.most, Math.round(width * LIMITS.share));
}
