/**
 * Heap growth of five Raft servers under ten commands and reads per second, with and without
 * snapshots. Traces and claims are off, because they would retain the run.
 */
import { getHeapSpaceStatistics } from 'node:v8';
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import type { Recorder } from '../../../sim-core/kernel/events/recorder.ts';
import { runWorld } from '../../../sim-core/kernel/run-world.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import { BOUNDS } from '../../../sim-core/kernel/world/world.ts';
import {
  raftClient,
  raftServer,
  register,
  type RaftOptions,
} from '../../../scenarios/raft/protocol/index.ts';
import type { Figures } from '../measure/figure.ts';
import { pickSize } from '../measure/workload.ts';

/** The simulated seconds at which the heap is measured. */
const [FROM, UNTIL] = pickSize<[number, number]>([1200, 3000], [2, 5]);

/** Needs `--expose-gc`. */
export function benchRaftMemory(): Figures {
  return {
    'kernel.raft.snapshots.bytesPerSimulatedSecond': measureGrowth({ snapshotAfter: 10 }),
    'kernel.raft.noSnapshots.bytesPerSimulatedSecond': measureGrowth({}),
  };
}

function measureGrowth(compaction: Pick<RaftOptions, 'snapshotAfter'>): number {
  const heapSizes: number[] = [];
  const moments = [seconds(FROM), seconds(UNTIL)];
  const recorder: Recorder = {
    event({ at }) {
      if (at < (moments[heapSizes.length] ?? Infinity)) return;
      globalThis.gc?.();
      heapSizes.push(getHeapBytes());
    },
  };
  const latency = { shape: 'uniform', low: ms(1), high: ms(10) } as const;
  runWorld({
    nodes: createNodes(compaction),
    network: { links: 'unordered', rules: [{ type: 'latency', latency }] },
    script: [],
    interventions: [],
    choices: keyedRng(1),
    stepper: standardStepper(),
    bounds: { ...BOUNDS, events: Number.MAX_SAFE_INTEGER, bytes: Number.MAX_SAFE_INTEGER },
    ends: seconds(UNTIL + 1),
    recorder,
  });
  const [before = NaN, after = NaN] = heapSizes;
  return (after - before) / (UNTIL - FROM);
}

/** Returns the heap size in bytes without compiled code, which grows for a while in any program. */
function getHeapBytes(): number {
  const spaces = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.includes('code'));
  return spaces.reduce((sum, { space_used_size }) => sum + space_used_size, 0);
}

/** Enables leases and sessions, which keep state per round and per client. */
function createNodes(compaction: Pick<RaftOptions, 'snapshotAfter'>) {
  const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];
  const options: RaftOptions = {
    servers,
    electionTimeout: { low: ms(150), high: ms(300) },
    heartbeat: ms(50),
    machine: register(),
    reads: 'lease',
    sessionTimeout: seconds(5),
    ...compaction,
  };
  const client = raftClient('C', {
    servers,
    commands: [{ op: 'write', value: 1 }, { op: 'read' }],
    repeat: true,
    think: { low: ms(90), high: ms(90) },
    patience: ms(500),
    queries: true,
    registers: true,
  });
  return [...servers.map((name) => raftServer(name, options)), client];
}
