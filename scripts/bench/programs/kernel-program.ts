/** Kernel benchmark: speed and memory use. */
import { benchLargeClusters } from './large-clusters.ts';
import { printFigures } from '../measure/figure.ts';
import { benchRaftMemory } from './raft-memory.ts';
import { benchRaft, benchTrace } from './raft.ts';
import { benchStore } from './store.ts';

for (const measure of [benchStore, benchRaft, benchTrace, benchLargeClusters, benchRaftMemory]) {
  printFigures(measure());
}
