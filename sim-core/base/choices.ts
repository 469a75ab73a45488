/**
 * One of the two sources of everything that is not fixed in advance. *Luck* gives numbers:
 * latencies, losses, lengths of timers, workloads. The other source is *order* (`kernel/order.ts`):
 * which of the things that could happen next does. A run asks nothing else, so code that answers
 * for both can replay it, change it, or try every way it could have gone.
 */

/**
 * Luck. The same question has the same answer in one run, whenever and however often it is asked.
 */
export interface Choices {
  /**
   * @param domain what kind of thing is drawn: `latency`, `loss`, `timer`
   * @param key    for whom: a link and message type, a timer
   * @param counter the number of the draw under that key, from 0
   * @returns 32 bits, unsigned
   */
  u32(domain: string, key: string, counter: number): number;
}
