/**
 * The messages of an overview. A small figure is drawn whole. A larger one has the messages of its
 * story, and then whole rounds of those that matter, for as long as it stays readable.
 *
 * A round is a message or a broadcast, with its relays and replies. Half a round would mislead, so
 * the rest of a begun round that does not fit is drawn faintly.
 */
import type { DiagramOptions } from '../../../../sim-core/lesson/lesson.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { TimeView } from '../../axis/view.ts';
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import type { Budget } from './budget.ts';
import {
  getList,
  isBroadcast,
  isRelay,
  listEarlierVotes,
  isTransport,
  type Message,
} from './exchanges.ts';
import { lacksFacts, NEWS } from './news.ts';
import { getFolding, type Folding } from './rule.ts';
import { getDataNumber } from '../../../../sim-core/trace/details.ts';
import { listHighlighted } from '../../trace-index/drawings.ts';
import { completeStory } from './lean.ts';
import { listReadSources } from './read-sources.ts';
import { BUDGETS, Draft, VISIBLE, type Round } from './draft.ts';

/** What a figure draws within its window. Messages are given by their send events. */
export interface Selection {
  readonly window: TimeView;
  /** The messages on which the steps and the witness depend. They are never folded or faint. */
  readonly key: ReadonlySet<number>;
  /** The messages in front, including the key ones. */
  readonly near: ReadonlySet<number>;
  readonly faint: ReadonlySet<number>;
  /** The lanes on which the figure draws nothing. */
  readonly unused?: readonly number[];
  /** True if a full selection would crowd the figure, so that it has little besides its story. */
  readonly isLean?: boolean;
}

interface Subject extends Pick<Selection, 'window' | 'key' | 'isLean'> {
  /** The number of arrows for which the figure's other marks leave room. */
  readonly spare?: number;
}

/** Maximum number of arrows that get room on the axis. It bounds the cost of planning. */
export const MAX_ARROWS = 300;
/** A figure has room for this many arrows, whatever else it shows. */
const MIN_ARROWS = 12;
/** Maximum number of rounds to try. It bounds the cost of planning. */
const MAX_TRIES = 60;
/** So few folded messages of a drawn kind would seem not to have been sent. */
const MAX_LEFT_OVER = 4;
const MAX_LAST_MESSAGES = 8;

/** @param room the figure's share of a full-size diagram */
export function selectOverview(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  { window, key, spare = Infinity, isLean }: Subject,
  room = 1,
): Selection {
  const { trace } = traceIndex;
  const folding = getFolding(traceIndex, options);
  const inside = folding.messages.filter((message) => overlaps(trace, message, window));
  const pinned = inside.filter(({ span }) => key.has(span.sent));
  if (lacksFacts(trace)) {
    const near = toSends([...pinned, ...inside.filter(folding.matters).slice(-MAX_ARROWS)]);
    return { window, key, near, faint: new Set() };
  }
  const draft = new Draft(traceIndex, folding, pinned, room);
  for (const { from } of listHighlighted(
    trace,
    inside.map(({ span }) => span),
  )) {
    if (draft.hasRoom()) draft.complete([folding.find(from)!], BUDGETS.highlighted);
  }
  const rounds = groupRounds(trace, folding, inside, draft.front);
  for (const retry of listRetries(trace, folding, pinned, inside)) draft.complete([retry]);
  draft.complete(listParallel(trace, pinned, inside));
  for (const source of listReadSources(traceIndex, inside, window)) draft.complete([source]);
  // A message from before the window would be only the tip of an arrow.
  const isInside = ({ span }: Message): boolean => trace.at(span.sent) >= window.from;
  const listOthers = (): Round[] =>
    omitRepeats(trace, folding, rounds, draft.has).filter(([first]) => isInside(first!));
  const isWhole = ([first]: Round): boolean => isInside(first!.request ?? first!);
  const vote = inside.findLast((one) => isWinningVote(folding, one));
  const votes = vote ? [vote, ...listEarlierVotes(trace, vote)] : [];
  if (isLean) {
    if (vote) draft.add(votes, BUDGETS.whole);
    // Panels of logs leave the lanes half of the height, and show what the other messages do.
    if (!options?.logs) {
      completeStory(traceIndex, draft, folding, rounds);
      addOthers(draft, folding, listOthers().filter(isWhole), 0);
    }
    return { window, key, isLean, near: toSends(draft.front), faint: toSends(draft.faint) };
  }
  const begun = rounds.filter((round) => round.some(draft.has));
  for (const round of begun.sort(bySize)) draft.complete(round);
  // The votes that win the last election come before those that lose another.
  if (vote) draft.add(votes, BUDGETS.begun);
  const results = listResults(trace, folding, rounds, draft);
  for (const round of [...results, ...listElections(trace, folding, rounds)]) {
    if (draft.hasRoom()) draft.complete(round);
  }
  const others = listOthers();
  addOthers(draft, folding, others.filter(isWhole), spare);
  addLastRounds(trace, draft, folding, others);
  // If only a retry gets a reply, the drawn request would seem to have none.
  const isReceivedReply = (one: Message): boolean =>
    one.request !== undefined && one.span.fate === 'delivered' && overlaps(trace, one, window);
  for (const { series } of [...draft.front].filter(({ request }) => !request)) {
    const replies = series.flatMap(({ sequels }) => sequels).filter(isReceivedReply);
    if (!replies.some(draft.has)) draft.complete(replies.filter(folding.matters).slice(0, 1));
  }
  // A message must not come from nowhere, and a waiting bar can stand only for a reply.
  for (const round of rounds.toReversed()) {
    if (!draft.hasRoom()) break;
    const causes = draft.listCauses().filter((one) => !one.request && !isTransport(trace, one));
    if (causes.some((cause) => round.includes(cause))) draft.complete(round);
  }
  completeBroadcasts(trace, draft);
  return { window, key, near: toSends(draft.front), faint: toSends(draft.faint) };
}

export function toSends(messages: Iterable<Message>): Set<number> {
  return new Set(Array.from(messages, ({ span }) => span.sent));
}

/** True if the message is in flight at some time in the range. */
export function overlaps(trace: Trace, { span }: Message, { from, until }: TimeView): boolean {
  return trace.at(span.sent) <= until && (span.until < 0 || trace.at(span.until) >= from);
}

function groupRounds(
  trace: Trace,
  folding: Folding,
  messages: readonly Message[],
  pinned: ReadonlySet<Message>,
): Round[] {
  const rounds = new Map<Message, Message[]>();
  for (const message of messages) {
    let first = message.request ?? message;
    while (first.cause?.kind === first.kind && isRelay(trace, first)) first = first.cause;
    // A heartbeat may matter to only one of its receivers.
    const isAlone = folding.isRoutine(first) && !pinned.has(first);
    getList(rounds, isAlone ? first : first.broadcast[0]!).push(message);
  }
  return [...rounds.values()];
}

/** Returns the retries that change something. Without them, a lost message seems to arrive. */
function listRetries(trace: Trace, { hasNews }: Folding, drawn: Round, all: Round): Message[] {
  const { place, peer } = trace.data;
  return drawn
    .filter(({ span }) => span.fate === 'lost')
    .flatMap(({ kind, span: { sent } }) => {
      const next = all.find(({ span, kind: other }) => {
        const isAlike =
          other === kind && place[span.sent] === place[sent] && peer[span.sent] === peer[sent];
        return isAlike && span.sent > sent && span.fate === 'delivered';
      });
      return next && hasNews(next.span.until, VISIBLE) ? next : [];
    });
}

/** One drawn subscription would suggest that the receiver's other peers have sent none. */
function listParallel(trace: Trace, drawn: Round, all: Round): Message[] {
  return drawn
    .filter((one) => isTransport(trace, one) && !one.request && one.series.length === 1)
    .flatMap(({ kind, span: { sent, until } }) =>
      all.filter(({ span, series, kind: other }) => {
        const isAlike = other === kind && trace.peerLane(span.sent) === trace.peerLane(sent);
        const isOnly = trace.lane(span.sent) !== trace.lane(sent) && series.length === 1;
        return isAlike && isOnly && span.fate === 'delivered' && span.until < until;
      }),
    );
}

/** A client whose calls all had no arrow would seem idle. Returns the first result of each. */
function listResults(
  trace: Trace,
  { hasNews }: Folding,
  rounds: readonly Round[],
  draft: Draft,
): Round[] {
  const isResult = ({ span, request }: Message): boolean =>
    request !== undefined && span.fate === 'delivered' && hasNews(span.until, NEWS.result);
  const getClient = ({ span }: Message): number => trace.lane(span.until);
  const served = new Set([...draft.front].filter(isResult).map(getClient));
  return rounds.filter((round) => {
    const result = round.find(isResult);
    if (!result || !round.includes(result.request!)) return false;
    const client = getClient(result);
    return trace.nodes[client]?.group === 'clients' && !served.has(client) && served.add(client);
  });
}

function isWinningVote({ hasNews }: Folding, { span, request }: Message): boolean {
  return request !== undefined && isBroadcast(request) && hasNews(span.until, NEWS.role);
}

/** A leader has its votes, and a candidate the requests of its first try. */
function listElections(trace: Trace, folding: Folding, rounds: readonly Round[]): Round[] {
  const won = rounds.filter((round) => round.some((one) => isWinningVote(folding, one)));
  const firstTries = new Map<number, Round>();
  for (const round of rounds.toReversed()) {
    const first = round[0]!;
    const stands =
      !first.cause && isBroadcast(first) && folding.hasNews(first.span.sent, NEWS.role);
    if (stands) firstTries.set(trace.lane(first.span.sent), round);
  }
  return [...won.reverse(), ...firstTries.values()];
}

/** Returns the undrawn rounds, without those that repeat another and have no visible effect. */
function omitRepeats(
  trace: Trace,
  folding: Folding,
  rounds: readonly Round[],
  isDrawn: (message: Message) => boolean,
): Round[] {
  const identify = (round: Round): string =>
    round
      .map(({ span, request, series }) => {
        const content = request ? getDataNumber(trace.data, span.sent) : series[0]!.span.sent;
        return `${content} ${span.fate}`;
      })
      .join();
  const seen = new Set(rounds.filter((round) => round.some(isDrawn)).map(identify));
  const omitted = new Set<Message | undefined>();
  return rounds.filter((round) => {
    // The requests that serve a repeated one are repeats too.
    const isRepeat = seen.has(identify(round)) || omitted.has(round[0]!.cause);
    seen.add(identify(round));
    if (round.some(isDrawn)) return false;
    if (!isRepeat || hasVisibleEffect(folding, round)) return true;
    if (!isTransport(trace, round[0]!) || omitted.has(round[0]!.cause)) {
      for (const message of round) omitted.add(message);
    }
    return false;
  });
}

function hasVisibleEffect({ hasNews }: Folding, round: Round): boolean {
  return round.some(({ span }) => hasNews(span.until, VISIBLE));
}

/**
 * Adds all rounds if they fit. Otherwise those with a visible effect come first, and then the
 * causes of drawn messages. The rest of one kind come all together, or not at all.
 */
function addOthers(draft: Draft, folding: Folding, rounds: readonly Round[], spare: number): void {
  const limit = (budget: Budget, extra = 0): Budget => {
    return { ...budget, arrows: Math.min(budget.arrows, Math.max(MIN_ARROWS, spare) + extra) };
  };
  const whole = limit(BUDGETS.whole, MAX_LEFT_OVER);
  const others = limit(BUDGETS.others);
  const listed = rounds.filter((round) => round.some(folding.isListed));
  const telling = listed.filter((round) => !round.every(folding.isRoutine));
  if (draft.add(listed.flat(), BUDGETS.others) || draft.add(telling.flat(), whole)) return;
  const wanted = listed.filter((round) => round.some(folding.matters));
  const tryEach = (some: readonly Round[]): void => {
    for (const round of some.slice(0, MAX_TRIES)) draft.add(round, others);
  };
  tryEach(wanted.filter((round) => hasVisibleEffect(folding, round)));
  const causes = new Set(draft.listCauses());
  tryEach(wanted.filter((round) => round.some((message) => causes.has(message))));
  const byKind = new Map<number, Message[]>();
  for (const round of wanted) {
    if (!round.some(draft.has)) getList(byKind, round[0]!.kind).push(...round);
  }
  const drawnKinds = new Set(Array.from(draft.front, ({ kind }) => kind));
  for (const rest of [...byKind.values()].sort(bySize)) {
    const isLeftOver = rest.length <= MAX_LEFT_OVER && drawnKinds.has(rest[0]!.kind);
    draft.add(rest, isLeftOver ? whole : others);
  }
}

/**
 * The last few messages are not worth folding. Where most values and calls have their arrows, a few
 * without would also seem to have no cause.
 */
function addLastRounds(
  trace: Trace,
  draft: Draft,
  folding: Folding,
  rounds: readonly Round[],
): void {
  const left = rounds.filter((round) => round.some(folding.isListed) && !round.some(draft.has));
  const effects = left.filter((round) => {
    return hasVisibleEffect(folding, round) || folding.hasNews(round[0]!.span.sent, NEWS.result);
  });
  const kinds = new Set(Array.from(draft.front, ({ kind }) => kind));
  // A count already stands for the other tries of a drawn message.
  const alike = left.filter((round) => {
    const { kind, series, span } = round[0]!;
    const isLostForGood = span.fate === 'lost' && series.length === 1 && !isBroadcast(round[0]!);
    const isTelling = isLostForGood || !round.every(folding.isRoutine);
    return kinds.has(kind) && !series.some(draft.has) && isTelling;
  });
  const rest = left.filter(
    (round) => !round.every(folding.isRoutine) && !round[0]!.series.some(draft.has),
  );
  const onward = listOnward(trace, rounds, [...draft.front]);
  for (const some of [effects, alike, onward, draft.front.size <= MIN_ARROWS ? rest : []]) {
    if (some.flat().length > MAX_LAST_MESSAGES || !draft.hasRoom()) continue;
    for (const round of some) draft.complete(round, BUDGETS.whole);
  }
}

/** No waiting bar stands for a request that is passed on and gets no reply of its own. */
function listOnward(trace: Trace, rounds: readonly Round[], drawn: Round): Round[] {
  const identify = ({ span: { sent } }: Message): number =>
    trace.requestNumber(sent) && trace.requestNumber(sent) * trace.nodes.length + trace.lane(sent);
  const replies = drawn.filter(({ request }) => request);
  const answered = new Set(replies.map(({ request }) => request));
  // If a request has had to wait, only its id connects it to the message that passes it on.
  const ids = new Set(replies.map(identify).filter(Boolean));
  return rounds.filter((round) => {
    const isAwaited = answered.has(round[0]!.cause) || ids.has(identify(round[0]!));
    return isAwaited && round.every((one) => !one.request && !isTransport(trace, one));
  });
}

/** A heartbeat to some of its receivers would seem to skip the others. */
function completeBroadcasts(trace: Trace, draft: Draft): void {
  for (const { broadcast } of [...draft.front].filter((one) => !isTransport(trace, one))) {
    if (broadcast.filter(draft.has).length < 2) continue;
    const rest = broadcast.flatMap((one) => (draft.has(one) ? [] : [one, ...one.sequels]));
    draft.complete(rest, BUDGETS.whole);
  }
}

function bySize(a: Round, b: Round): number {
  return a.length - b.length;
}
