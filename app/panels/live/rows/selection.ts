/**
 * Folding of a live run. Of the messages that matter, it also folds redirects, retries, routine
 * messages and repeated losses. A message in flight is drawn only if its arrival cannot change
 * that, so no arrow is taken back.
 */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { asPartition, separates } from '../../../../sim-core/spec/spec.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import { isBroadcast, isRelay, type Message } from '../../../model/figure/fold/exchanges.ts';
import { NEWS } from '../../../model/figure/fold/news.ts';
import { isEditedByUser, type Folding } from '../../../model/figure/fold/rule.ts';

/** Of the tries that change something on one receiver, this many are drawn. */
const MAX_TRIES = 2;
/** A step's message brings the others of its kind, if there are at most this many. */
const MAX_PEERS = 4;

interface Demands {
  /** The messages behind the steps and the caption. They are always drawn. */
  readonly told: readonly Message[];
  /** The messages behind the changes on the lanes. */
  readonly causes: ReadonlySet<Message>;
  /** True to draw how a new leader's empty entry spreads. */
  readonly showsNoOp: boolean;
  /** True to draw the messages that led to a drawn one. */
  readonly followsCauses: boolean;
}

/** Returns the drawn messages in the order of their sending, and names for some of the others. */
export function selectLiveMessages(traceIndex: TraceIndex, folding: Folding, demands: Demands) {
  const selection = new LiveSelection(traceIndex, folding, demands);
  for (const message of folding.messages) selection.decide(message);
  const { told, followsCauses } = demands;
  // One node's subscription says little without those of the others.
  const rare = told.filter((one) => !folding.isListed(one)).map(({ kind }) => kind);
  const peers = folding.messages.filter((one) => rare.includes(one.kind) && isFirst(one));
  const drawn = new Set([...selection.drawn, ...told, ...(peers.length > MAX_PEERS ? [] : peers)]);
  for (const message of drawn) {
    const { cause } = message;
    const request = findRequest(folding, message);
    if (request) drawn.add(request);
    if (followsCauses && cause && folding.isListed(cause) && isFirst(cause)) drawn.add(cause);
  }
  const messages = [...drawn].sort((a, b) => a.span.from - b.span.from);
  return { messages, reasons: selection.reasons };
}

/** A message that leaves when its connection opens or has room again is no reply. */
function findRequest(folding: Folding, message: Message): Message | undefined {
  const { request } = message;
  return request && folding.isListed(message) && !folding.isListed(request) ? undefined : request;
}

function isFirst(message: Message): boolean {
  return message.series[0] === message;
}

class LiveSelection {
  readonly drawn = new Set<Message>();
  /** The name under which a rule folds a message. */
  readonly reasons = new Map<Message, string>();
  /** The later tries, and the messages that pass them on. */
  private readonly repeats = new Set<Message | undefined>();
  /** For each partition or crash, the first message of a broadcast with news that runs into it. */
  private readonly firstLosses = new Map<object, Message>();

  constructor(
    private readonly traceIndex: TraceIndex,
    private readonly folding: Folding,
    private readonly demands: Demands,
  ) {}

  decide(message: Message): void {
    if (this.isRepeat(message)) this.repeats.add(message);
    if (this.isDrawn(message)) this.drawn.add(message);
  }

  private isDrawn(message: Message): boolean {
    const { traceIndex, folding, drawn } = this;
    const { trace } = traceIndex;
    const { span, cause } = message;
    const request = findRequest(folding, message);
    if (isEditedByUser(trace, span)) return true;
    if (isHealthCheck(traceIndex, message)) return this.drawIf(false, message, 'health checks');
    if (!folding.isListed(message)) return false;
    if (this.brings(message, NEWS.result)) return true;
    if (this.announcesLeader(request ?? message)) {
      const deposes = !request && this.brings(message, NEWS.state);
      return this.drawIf(this.demands.showsNoOp || deposes, message, 'no-op appends');
    }
    if (this.demands.causes.has(message)) return true;
    if (isDenial(traceIndex, message) && !this.brings(message, NEWS.any))
      return this.drawIf(false, message, 'denied votes');
    if (this.isOfRival(message)) {
      const isGranted = message.sequels.some((one) => !isDenial(traceIndex, one));
      return this.drawIf(isGranted, message, 'denied votes');
    }
    if (request)
      return (
        drawn.has(request) ||
        (this.brings(message, NEWS.role | NEWS.state) && folding.matters(message))
      );
    if (this.repeats.has(message)) return this.drawIf(false, message, 'retries');
    const obstacle = findObstacle(traceIndex, message);
    const role = findServerRole(traceIndex, message);
    if (role) {
      const isFirstTry = role === 'leader' && this.isFirstTry(message, obstacle);
      const reason = role === 'leader' || obstacle ? 'retries' : 'redirects';
      return this.drawIf(isFirstTry || this.brings(message, NEWS.any), message, reason);
    }
    const isPassedOn = cause !== undefined && drawn.has(cause) && isRelay(trace, message);
    const hasNews = folding.hasNews(span.sent, NEWS.any);
    if (obstacle && isBroadcast(message) && (hasNews || isPassedOn)) {
      const isNew = hasNews && memoize(this.firstLosses, obstacle, () => message) === message;
      return this.drawIf(isNew || span.fate === 'delivered', message, 'repeated losses');
    }
    const { guide } = trace.data;
    // A call may go on after a timer, and a step that fails changes nothing.
    const isNotable = isFirst(message) || (span.fate === 'lost' && folding.matters(message));
    if (trace.requestNumber(span.sent) > 0 && isNotable) return true;
    const isPeriodic = !hasNews && trace.kind(folding.handlings[span.sent]!) === 'timerFired';
    if (isPeriodic && guide && !guide.words?.isLiteral) return this.brings(message, NEWS.any);
    return isPassedOn || folding.matters(message) || (isFirst(message) && !isPeriodic);
  }

  private drawIf(isDrawn: boolean, message: Message, otherwise: string): boolean {
    if (!isDrawn) this.reasons.set(message, otherwise);
    return isDrawn;
  }

  /** True if the message has arrived, and its handling has one of these kinds of `NEWS`. */
  private brings({ span }: Message, kinds: number): boolean {
    return span.fate === 'delivered' && this.folding.hasNews(span.until, kinds);
  }

  /** True for a call's first message, and for its first try that can reach a leader. */
  private isFirstTry({ span, series }: Message, obstacle: object | undefined): boolean {
    if (this.folding.hasNews(span.sent, NEWS.call)) return true;
    const goesToLeader = (one: Message): boolean =>
      findServerRole(this.traceIndex, one) === 'leader';
    return !obstacle && series.find(goesToLeader)?.span === span;
  }

  private isRepeat(message: Message): boolean {
    const { trace } = this.traceIndex;
    const { span, series, cause } = message;
    if (this.repeats.has(cause) && isRelay(trace, message)) return true;
    if (this.folding.hasNews(span.sent, NEWS.any) || !this.brings(message, NEWS.any)) return false;
    const earlier = series.filter((one) => {
      const hasReceiver = trace.peerLane(one.span.sent) === trace.peerLane(span.sent);
      return hasReceiver && one.span.until < span.sent && this.brings(one, NEWS.any);
    });
    return earlier.length >= MAX_TRIES;
  }

  /** True for the request of a term's later candidate. Most voters have decided by then. */
  private isOfRival(message: Message): boolean {
    const { handlings, hasNews } = this.folding;
    const { sent } = message.span;
    if (!isBroadcast(message) || !hasNews(sent, NEWS.role)) return false;
    const candidates = this.traceIndex.states.filter(({ stance }) => stance === 'stands');
    const own = candidates.find(({ step }) => handlings[step] === handlings[sent]);
    return candidates.some(({ term, step }) => term === own?.term && step < own.step);
  }

  /** True for a new leader's first heartbeat, which carries an entry without a command. */
  private announcesLeader({ span: { sent } }: Message): boolean {
    if (!this.folding.hasNews(sent, NEWS.role)) return false;
    for (let event = this.folding.handlings[sent]!; event < sent; event++) {
      if (readFact(this.traceIndex.trace.event(event), 'appended')?.command === null) return true;
    }
    return false;
  }
}

/** Returns the partition or the crash that is in a message's way when it leaves. */
function findObstacle(
  { trace, spans, outages }: TraceIndex,
  { span: { sent } }: Message,
): object | undefined {
  const receiver = trace.peerLane(sent);
  const [from = '', to = ''] = [trace.lane(sent), receiver].map((lane) => trace.nodes[lane]?.name);
  const lasts = (start: number, end: number): boolean => start < sent && (end < 0 || sent < end);
  return (
    outages.find(
      ({ kind, lane, events }) => kind === 'down' && lane === receiver && lasts(...events),
    ) ??
    spans.partitions.find(
      ({ started, healed, wall }) =>
        lasts(started, healed) && separates(asPartition(wall), from, to),
    )
  );
}

function isDenial({ trace }: TraceIndex, { span, request }: Message): boolean {
  if (!request || trace.type(span.sent) !== 'RequestVoteReply') return false;
  return getFields(trace.event(span.sent).data)['voteGranted'] === false;
}

/** A protocol that numbers its phases checks its nodes in phase 0. */
function isHealthCheck({ trace }: TraceIndex, { span, kind }: Message): boolean {
  const field = trace.data.guide?.words?.phase;
  if (field === undefined || kind < trace.data.types.length) return false;
  return getFields(trace.event(span.sent).data)[field] === 0;
}

/** Returns the role of the server that a client calls, if that server takes part in elections. */
function findServerRole(
  { trace, states }: TraceIndex,
  { span: { sent } }: Message,
): 'leader' | 'other' | null {
  if (trace.nodes[trace.lane(sent)]?.group !== 'clients') return null;
  const server = trace.peerLane(sent);
  const roles = states.filter(({ lane, stance, step }) => {
    return (
      stance !== null && step <= sent && trace.nodes[lane]?.group === trace.nodes[server]?.group
    );
  });
  if (roles.length === 0) return null;
  return roles.findLast(({ lane }) => lane === server)?.stance === 'leads' ? 'leader' : 'other';
}
