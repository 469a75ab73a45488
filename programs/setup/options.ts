/** The public types of `testNodes`. The flags of `lightcone test` have the same names. */
import type { Json } from '../../sim-core/base/json.ts';
import type { CustomWorkload } from '../workloads/custom-workload.ts';

export type Nemesis = 'partition' | 'kill' | 'pause' | 'loss' | 'duplicate' | 'clock';

/** docs/reference/cli.md gives the meanings and the defaults. */
export interface TestOptions {
  /** A path, or a `file:` URL. The program runs with all the rights of the caller. */
  readonly bin: string | { readonly href: string };
  readonly args?: readonly string[] | undefined;
  readonly workload?: string | CustomWorkload | undefined;
  readonly nodeCount?: number | undefined;
  /** The names of the nodes, unless `nodeCount` is given. */
  readonly nodes?: readonly string[] | undefined;
  /** The number of clients, or a multiple of the nodes such as `'2n'`. */
  readonly concurrency?: number | string | undefined;
  /** In seconds, like `nemesisInterval` and `recovery`. */
  readonly timeLimit?: number | undefined;
  /** Requests per second, of all clients together. */
  readonly rate?: number | undefined;
  /** In milliseconds. */
  readonly latency?: number | undefined;
  readonly latencyDist?: 'constant' | 'uniform' | 'exponential' | undefined;
  readonly nemesis?: readonly Nemesis[] | undefined;
  readonly nemesisInterval?: number | undefined;
  /** The deadline for the final reads. With `'30+'`, they start after 30 s and have none. */
  readonly recovery?: number | `${number}+` | undefined;
  /** The deadline for each reply, in seconds. */
  readonly replyTimeout?: number | undefined;
  readonly topology?: string | undefined;
  readonly consistencyModels?: string | readonly string[] | undefined;
  readonly availability?: number | 'total' | undefined;
  readonly keyCount?: number | undefined;
  readonly maxTxnLength?: number | undefined;
  readonly maxWritesPerKey?: number | undefined;
  readonly testCount?: number | undefined;
  /** The first seed. Without one, a test with faults starts with the hard plan. */
  readonly seed?: number | undefined;
  readonly realTime?: boolean | undefined;
  readonly noShrink?: boolean | undefined;
  /** Runs this plan once, such as the `shrunk.plan` of an earlier report with the same options. */
  readonly plan?: Plan | undefined;
}

/** The requests and faults of one run. Times are microseconds after every node has started. */
export interface Plan {
  /** The workload's name, or the claim of a custom one. */
  readonly workload: string;
  /** It decides latencies, losses, stale reads and the programs' random numbers. */
  readonly seed: number;
  readonly nodeCount: number;
  /** Client i calls node i modulo `nodeCount`. */
  readonly clientCount: number;
  /** In order of time. */
  readonly requests: readonly PlannedRequest[];
  readonly faults: readonly PlannedFault[];
  /** The first wait before the final reads, unless the options give one. The default is 10 s. */
  readonly recovery?: number | undefined;
  /** True if messages may share a chunk of input even for a program that uses `readline`. */
  readonly joinsLines?: boolean | undefined;
}

export interface PlannedRequest {
  readonly at: number;
  /** If this client is waiting for a reply, the next idle one makes the request, or nobody does. */
  readonly client: number;
  readonly request: { readonly [field: string]: Json };
}

/** A fault with its repair, so that shrinking removes both or neither. */
export interface PlannedFault {
  /** `ring` is the partition in which each node sees a different majority. */
  readonly type: Nemesis | 'ring';
  readonly at: number;
  readonly until: number;
  /** The affected nodes, one side of a partition, or the order of a ring. */
  readonly nodes: readonly number[];
  /** How far a clock jumps. */
  readonly by?: number | undefined;
}

export interface TestReport {
  readonly outcome: 'holds' | 'violated' | 'unknown';
  /** The workload's claim, `no-errors`, `requests-succeed` or `run-is-bounded`. */
  readonly claim: string;
  /** The kind of failure, such as `lost-value` or `crash`, or null. */
  readonly type: string | null;
  readonly sentence: string;
  readonly time: 'virtual' | 'real';
  readonly runtime: 'javascript' | 'go' | 'executable';
  /** The number of runs. A test stops at its first failure. */
  readonly runs: number;
  /** The seed that failed, or else the first. The hard plan has the number -1. */
  readonly seed: number;
  /** True if a second run of that seed was identical. Null if there was none. */
  readonly repeats: boolean | null;
  /** One per run. */
  readonly fingerprints: readonly string[];
  readonly simulatedSeconds: number;
  /** The time with any fault in place, over all runs, and the length of the longest fault. */
  readonly faultSeconds: { readonly total: number; readonly longest: number };
  /** Messages between nodes and services, divided by requests, as Maelstrom counts them. */
  readonly messagesPerOperation: number | null;
  /** Of successful operations. */
  readonly latenciesMs: Latencies | null;
  /** For sets and broadcast: from a value's acknowledgement until every read has it. */
  readonly stableLatenciesMs: Latencies | null;
  /** The run of `seed`. */
  readonly original: RunSize;
  readonly shrunk: (RunSize & { readonly plan: Plan }) | null;
  /** For a node that misbehaved: its name and its last lines. */
  readonly lastOutput: NodeOutput | null;
  readonly warnings: readonly string[];
}

/** Of several runs: the median of each quantile, and the highest maximum. */
export interface Latencies {
  readonly median: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
}

export interface RunSize {
  readonly nodes: number;
  readonly operations: number;
  readonly faults: number;
  readonly messages: number;
  readonly serverMessages: number;
}

export interface NodeOutput {
  readonly node: string;
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
}

export interface TestResult extends TestReport {
  /** The failure's figure, as the text of a recording for `lightcone open`. Null after a pass. */
  readonly recording: string | null;
}
