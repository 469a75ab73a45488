/**
 * Kernel benchmark on a long run: five Raft servers, heartbeats every 50 ms, election timeouts of
 * 150 to 300 ms, 2% message loss, and one command per simulated second. An event is an executed
 * entry of the event queue. The same protocol also runs as a plain reducer, and the difference is
 * the overhead of state machines.
 */
import { ratio } from '../../../sim-core/base/random/integers.ts';
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import { ms, seconds } from '../../../sim-core/base/time.ts';
import type { Recorder } from '../../../sim-core/kernel/events/recorder.ts';
import {
  referenceStepper,
  standardStepper,
  type Stepper,
} from '../../../sim-core/kernel/parts/stepper.ts';
import { runWorld } from '../../../sim-core/kernel/run-world.ts';
import { BOUNDS, type RunOutcome } from '../../../sim-core/kernel/world/world.ts';
import type { Network } from '../../../sim-core/network/rules.ts';
import { raftClient, raftServer, register } from '../../../scenarios/raft/protocol/index.ts';
import { getTraceSize, type TraceData } from '../../../sim-core/trace/columns.ts';
import { recordFingerprint } from '../../../sim-core/trace/recorder/fingerprint.ts';
import { openMoments } from '../../../sim-core/trace/moment.ts';
import {
  nodeInfo,
  recordTrace,
  type TraceRecorder,
} from '../../../sim-core/trace/recorder/record.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { percentile, type Figures } from '../measure/figure.ts';
import { reducerStepper } from './raft-reducer.ts';
import { measureSpeeds, type SeedRunner } from '../measure/rounds.ts';
import { profileWork } from '../measure/profile.ts';
import { pickSize } from '../measure/workload.ts';

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];

const options = {
  servers,
  electionTimeout: { low: ms(150), high: ms(300) },
  heartbeat: ms(50),
  machine: register(),
};

const nodes = [
  ...servers.map((name) => raftServer(name, options)),
  raftClient('C', {
    servers,
    commands: [{ op: 'write', value: 1 }],
    think: { low: seconds(1), high: seconds(1) },
    patience: ms(500),
    repeat: true,
  }),
];

const network: Network = {
  links: 'unordered',
  rules: [
    { type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } },
    { type: 'loss', chance: ratio(2, 100) },
  ],
};

const SECONDS = 60;
const ROWS = 1_000_000;
const MOMENTS = pickSize(2000, 20);

export function benchRaft(): Figures {
  const simulated = pickSize(SECONDS, 2);
  const runners = createRunners(simulated);
  const speeds = measureSpeeds(runners);
  const eventsPerSimulatedSecond = runners.standard(1) / simulated;
  const named = Object.entries(speeds).map(([name, speed]) => [
    `kernel.raft.${name}.eventsPerSecond`,
    speed,
  ]);
  return {
    ...(Object.fromEntries(named) as Figures),
    'kernel.raft.standard.simulatedPerSecond': speeds.standard / eventsPerSimulatedSecond,
    'kernel.raft.standard.ofReducer': speeds.standard / speeds.reducer,
    'kernel.raft.standard.ofReference': speeds.standard / speeds.reference,
    'kernel.raft.fingerprinted.ofStandard': speeds.fingerprinted / speeds.standard,
    ...profileWork('kernel.raft.standard', () => void runners.standard(2)),
  };
}

/** Each run lasts `simulated` seconds. */
function createRunners(simulated: number) {
  return {
    standard: plainRunner(standardStepper(), simulated),
    reference: plainRunner(referenceStepper(), simulated),
    reducer: plainRunner(reducerStepper(options), simulated),
    fingerprinted: recordingRunner(() => recordFingerprint(), simulated),
    recorded: recordingRunner(recordRaftTrace, simulated),
  } satisfies Readonly<Record<string, SeedRunner>>;
}

interface RaftRunOptions {
  readonly seed: number;
  readonly stepper: Stepper;
  readonly recorder: Recorder | null;
  readonly simulated: number;
  readonly events: number;
}

function runRaft({ seed, stepper, recorder, simulated, events }: RaftRunOptions): RunOutcome {
  const bounds = { ...BOUNDS, events, bytes: Number.MAX_SAFE_INTEGER };
  const choices = keyedRng(seed);
  const ends = seconds(simulated);
  const noFaults = { script: [], interventions: [] };
  return runWorld({ nodes, network, ...noFaults, bounds, ends, choices, stepper, recorder });
}

export function plainRunner(stepper: Stepper, simulated: number): SeedRunner {
  const config = { stepper, recorder: null, simulated, events: ROWS };
  return (seed) => runRaft({ ...config, seed }).happened;
}

function recordingRunner(recorder: () => Recorder, simulated: number): SeedRunner {
  const runSeed = createRaftRunner(simulated);
  return (seed) => runSeed(seed, recorder()).happened;
}

export function createRaftRunner(
  simulated = SECONDS,
): (seed: number, recorder: Recorder) => RunOutcome {
  const config = { stepper: standardStepper(), simulated, events: ROWS };
  return (seed, recorder) => runRaft({ ...config, seed, recorder });
}

export function recordRaftTrace(): TraceRecorder {
  return recordTrace(nodes.map(nodeInfo));
}

/**
 * Measures the size of a trace of a million rows, and the time to look up the state at an event.
 */
export function benchTrace(): Figures {
  const recorder = recordRaftTrace();
  const config = {
    seed: 1,
    stepper: standardStepper(),
    simulated: pickSize(3600, 5),
    events: ROWS,
  };
  const { at } = runRaft({ ...config, recorder });
  const data: TraceData = recorder.finish(at, []);
  const trace = openTrace(data);
  const momentAt = openMoments(trace, computeSpans(trace));
  const rng = keyedRng(1);
  const times: number[] = [];
  for (let n = 0; n < MOMENTS; n++) {
    const event = rng.u32('bench', 'moment', n) % trace.length;
    const started = performance.now();
    momentAt(event);
    times.push(performance.now() - started);
  }
  return {
    'trace.rows': trace.length,
    'trace.bytesPerEvent': getTraceSize(data) / trace.length,
    'trace.momentAtMilliseconds': percentile(times, 0.5),
    'trace.momentAtMilliseconds.p95': percentile(times, 0.95),
  };
}
