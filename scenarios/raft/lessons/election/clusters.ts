/** The size and the election timeouts of each variant's cluster. */
import type { Range } from '../../../../sim-core/base/random/integers.ts';
import type { Parameters } from '../../../../sim-core/lesson/scenario.ts';
import { lookUp } from '../../../shared/vocabulary.ts';

export interface ClusterConfig {
  readonly servers: number;
  /** In milliseconds. */
  readonly timeouts: Range;
}

const CLUSTERS: Readonly<Record<string, ClusterConfig>> = {
  'nearly-equal': { servers: 5, timeouts: { low: 150, high: 160 } },
  equal: { servers: 5, timeouts: { low: 150, high: 150 } },
  three: { servers: 3, timeouts: { low: 150, high: 300 } },
  four: { servers: 4, timeouts: { low: 150, high: 300 } },
  five: { servers: 5, timeouts: { low: 150, high: 300 } },
};

export function getClusterConfig(
  variant: string,
  { spread = 0, longer = 0 }: Parameters,
): ClusterConfig {
  const { servers, timeouts } = lookUp(CLUSTERS, variant);
  return {
    servers,
    timeouts: { low: timeouts.low + longer, high: timeouts.high + longer + spread },
  };
}
