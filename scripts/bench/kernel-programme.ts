/** Kernel benchmark: speed and memory use. */
import { crowdFigures } from './crowds.ts';
import { printFigures } from './figure.ts';
import { raftMemoryFigures } from './raft-memory.ts';
import { raftFigures, traceFigures } from './raft.ts';
import { storeFigures } from './store.ts';

for (const measure of [storeFigures, raftFigures, traceFigures, crowdFigures, raftMemoryFigures]) {
  printFigures(measure());
}
