/** The status of a live run at the end of a window, which actions refer to. */
import { getFields } from '../../base/text/fields.ts';
import type { Micros } from '../../base/time.ts';
import { listCommands } from '../commands.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { openMoments, type Moment } from '../../trace/moment.ts';
import { computeSpans, type MessageSpan, type Spans, type TimerSpan } from '../../trace/spans.ts';
import type { Trace } from '../../trace/trace.ts';
import type { LiveMessage, LiveNode, LiveStatus, NetworkSettings } from './view.ts';

export function readLastMoment(trace: Trace, spans: Spans = computeSpans(trace)): Moment {
  return openMoments(trace, spans)(trace.length - 1);
}

interface StatusSources {
  readonly cluster: Cluster;
  readonly network: NetworkSettings;
  readonly findArrival: (message: MessageSpan) => Micros | null;
}

export function readStatus(trace: Trace, moment: Moment, sources: StatusSources): LiveStatus {
  const { cluster, network, findArrival } = sources;
  const nodes = moment.nodes.map(({ name, down, paused }, lane): LiveNode => {
    const timers = moment.timers.filter((timer) => timer.lane === lane);
    return {
      name,
      group: trace.nodes[lane]?.group ?? '',
      is: down ? 'down' : paused ? 'paused' : 'up',
      timers: timers.map((timer) => readTimer(trace, timer)).sort(compareTimers),
    };
  });
  return {
    aliases: {},
    offers: [],
    spares: [],
    ...cluster.live?.read?.(moment.nodes, trace),
    nodes,
    messages: moment.inFlight.map((span) => readMessage(trace, span, findArrival(span))),
    commands: listCommands(cluster.nodes),
    isPartitioned: moment.partitions.length > 0,
    network,
  };
}

type LiveTimer = LiveNode['timers'][number];

function readTimer(trace: Trace, { set }: TimerSpan): LiveTimer {
  const { node, part, type, peerPart, n, at, data } = trace.event(set);
  return { node, part, timer: type, key: peerPart, n, due: at + Number(getFields(data)['length']) };
}

/** A timer that gives up on waiting comes before one that only repeats some work. */
function compareTimers(a: LiveTimer, b: LiveTimer): number {
  const rank = ({ timer }: LiveTimer) =>
    /elect/i.test(timer) ? 0 : /timeout|patience|deadline|suspect/i.test(timer) ? 1 : 2;
  return rank(a) - rank(b) || a.due - b.due;
}

function readMessage(trace: Trace, span: MessageSpan, due: Micros | null): LiveMessage {
  const { node, peer, type, n } = trace.event(span.sent);
  const delay = span.delays.map((event) => trace.event(event)).at(-1);
  const isHeld = delay?.why === 'you' && getFields(delay.data)['by'] === null;
  const name = { from: node, to: peer, type, n, copy: span.copy };
  return { ...name, event: span.from, due: isHeld ? null : due, isHeld };
}
