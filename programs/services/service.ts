/** Services: stores that every node can call by name, such as `lin-kv`. */
import type { Draw } from '../workloads/draw.ts';
import type { Body } from '../workloads/workload.ts';

/**
 * Returns the reply's body, without `in_reply_to`. It never throws, whatever the request is.
 * @param onStale is called if the request ran on an old value of its key
 */
export type Service = (caller: string, request: Body, onStale?: () => void) => Body;

/** Creates an empty service for one run. */
export type ServiceFactory = (draw: Draw) => Service;
