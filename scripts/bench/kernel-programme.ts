/** What `bench/kernel.ts` runs: prints its figures as JSON. */
import { crowdFigures } from './crowds.ts';
import { raftMemoryFigures } from './raft-memory.ts';
import { raftFigures } from './raft.ts';
import { storeFigures } from './store.ts';

const speeds = { ...storeFigures(), ...raftFigures(), ...crowdFigures() };
process.stdout.write(JSON.stringify({ ...speeds, ...raftMemoryFigures() }));
