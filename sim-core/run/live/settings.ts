/**
 * Settings of a live run. A live system declares them. For a lesson or a protocol they come from
 * its ordinary run without edits, so no action, undo or reload changes them.
 */
import type { NodeId } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import { DEFAULT_SETTINGS, isLiveId, type LiveSettings } from '../../lesson/live.ts';
import { withoutEdits } from '../../spec/spec.ts';
import type { PreparedRun } from '../prepare.ts';
import { runCluster } from '../run.ts';
import type { CommentedOptions } from './captions/commentator.ts';

/** Durations in real seconds at normal speed. */
const SECONDS = {
  /** A typical message. It takes longer in a short script. */
  message: { usual: 0.5, most: 2 },
  /** A whole script. Slowing down for its messages adds at most as much again. */
  script: { least: 12, most: 40 },
} as const;
/** The sample is the start of a longer run. */
const MAX_EVENTS = 30_000;

export function findLiveSettings(prepared: PreparedRun): LiveSettings {
  const { cluster, spec } = prepared;
  const options: CommentedOptions = cluster.live ?? {};
  const { read: _, refuse: __, narrate: ___, comment: ____, ...declared } = options;
  if (isLiveId(spec.scenario)) return { ...DEFAULT_SETTINGS, ...declared };
  const traffic = new Traffic();
  const bounds = { ...cluster.bounds, events: MAX_EVENTS };
  const { ends, ended } = runCluster({ ...cluster, claims: [], bounds }, withoutEdits(spec), {
    skipFingerprint: true,
    recorder: traffic.recorder,
  });
  // A user's protocol that never rests has no script to fit.
  const isEndless = spec.code !== undefined && ended !== 'quiet';
  return {
    ...DEFAULT_SETTINGS,
    settles: Math.max(cluster.ends ?? ends, DEFAULT_SETTINGS.settles),
    wiring: traffic.listPairs(cluster.nodes.map(({ name }) => name)),
    ...declared,
    ...(!isEndless && ends > 0 && { ...choosePaces(traffic, ends), scriptEnds: ends }),
    ...(ended === 'planned' && { isBusyAtEnd: true }),
  };
}

/** Timeouts can be a thousand times longer than messages, and then no single pace shows both. */
function choosePaces(traffic: Traffic, length: Micros): Pick<LiveSettings, 'pace' | 'messagePace'> {
  const { message, script } = SECONDS;
  const latency = traffic.findMedianLatency();
  const natural = latency > 0 ? latency / message.usual : Infinity;
  const stretched = Math.max(Math.min(natural, length / script.least), latency / message.most);
  const pace = Math.ceil(Math.max(stretched, length / script.most));
  const messagePace = Math.ceil(Math.max(natural, traffic.measureBusyTime() / script.most));
  return messagePace < pace ? { pace, messagePace } : { pace };
}

/** The messages between the nodes of one run. */
class Traffic {
  private readonly links = new Set<string>();
  private readonly sendTimes = new Map<number, Micros>();
  private readonly flights: { readonly from: Micros; readonly until: Micros }[] = [];

  readonly recorder: Recorder = {
    event: ({ kind, index, cause, at, node, peer }) => {
      if (kind === 'send' && node !== peer) {
        this.links.add(`${node} ${peer}`).add(`${peer} ${node}`);
        this.sendTimes.set(index, at);
      }
      const from = kind === 'deliver' || kind === 'lose' ? this.sendTimes.get(cause) : undefined;
      if (from !== undefined && from < at) this.flights.push({ from, until: at });
    },
  };

  listPairs(names: readonly NodeId[]): (readonly [NodeId, NodeId])[] {
    return names
      .flatMap((a, index) => names.slice(index + 1).map((b) => [a, b] as const))
      .filter(([a, b]) => this.links.has(`${a} ${b}`));
  }

  /** Returns 0 if no message takes any time. */
  findMedianLatency(): Micros {
    const latencies = this.flights.map(({ from, until }) => until - from).sort((a, b) => a - b);
    return latencies[latencies.length >> 1] ?? 0;
  }

  /** Returns the time during which some message is in flight. */
  measureBusyTime(): Micros {
    let busy = 0;
    let reached = 0;
    for (const { from, until } of this.flights.toSorted((a, b) => a.from - b.from)) {
      busy += Math.max(0, until - Math.max(from, reached));
      reached = Math.max(reached, until);
    }
    return busy;
  }
}
