/** Constants from the guide's `ppqueue.py` and `ppworker.py`, under their original names. */
import { seconds } from '../../../../sim-core/base/time.ts';

export const HEARTBEAT_INTERVAL = seconds(1);

/** Number of silent intervals after which the peer is considered dead. */
export const HEARTBEAT_LIVENESS = 3;

/**
 * A worker's first sleep before it reconnects. The sleep doubles each time, up to `INTERVAL_MAX`.
 */
export const INTERVAL_INIT = seconds(1);
export const INTERVAL_MAX = seconds(32);
