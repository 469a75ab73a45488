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
import { fitsBudget, scaleBudget, type Budget } from './budget.ts';
import { addRequests, getList, isRelay, type Message } from './exchanges.ts';
import { lacksFacts, NEWS } from './news.ts';
import { getFolding, type Folding } from './rule.ts';

/** What a figure draws within its window. Messages are given by their send events. */
export interface Selection {
  readonly window: TimeView;
  /** The messages on which the steps and the witness depend. They are never folded or faint. */
  readonly key: ReadonlySet<number>;
  /** The messages in front, including the key ones. */
  readonly near: ReadonlySet<number>;
  readonly faint: ReadonlySet<number>;
}

const BUDGETS = {
  whole: { arrows: 20, crossings: 5, passes: 16 },
  begun: { arrows: 28, crossings: 6, passes: 40 },
  others: { arrows: 18, crossings: 4, passes: 16 },
} as const satisfies Record<string, Budget>;

/** No round is begun faintly once this many arrows are drawn. */
const MAX_WITH_FAINT = 48;
/** Maximum number of rounds to try. It bounds the cost of planning. */
const MAX_TRIES = 60;

/** @param room the figure's share of a full-size diagram */
export function selectOverview(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  { window, key }: Pick<Selection, 'window' | 'key'>,
  room = 1,
): Selection {
  const { trace } = traceIndex;
  const folding = getFolding(traceIndex, options);
  const isInside = (message: Message): boolean => overlaps(trace, message, window);
  const inside = folding.messages.filter(isInside);
  const pinned = inside.filter(({ span }) => key.has(span.sent));
  const front = new Set(
    addRequests(lacksFacts(trace) ? [...pinned, ...inside.filter(folding.matters)] : pinned),
  );
  const faint = new Set<Message>();
  const add = (messages: readonly Message[], budget: Budget): boolean => {
    const all = addRequests([...front, ...messages]);
    const spans = all.filter(isInside).map(({ span }) => span);
    const fits = fitsBudget(traceIndex, spans, scaleBudget(budget, room));
    if (fits) for (const message of all) front.add(message);
    return fits;
  };
  const rounds = groupRounds(trace, folding, inside, front);
  const isDrawn = (message: Message): boolean => front.has(message) || faint.has(message);
  const complete = (round: readonly Message[]): void => {
    if (round.every(isDrawn) || add(round, BUDGETS.begun)) return;
    for (const message of addRequests(round)) faint.add(message);
  };
  const hasRoom = (): boolean => new Set([...front, ...faint]).size < MAX_WITH_FAINT * room;
  const begun = rounds.filter((round) => round.some(isDrawn));
  for (const round of begun.sort((a, b) => a.length - b.length)) complete(round);
  const fresh = omitRepeats(trace, folding, rounds, isDrawn);
  const listed = fresh.filter((round) => round.some(folding.isListed));
  const telling = listed.filter((round) => !round.every(folding.isRoutine));
  if (!add(telling.flat(), BUDGETS.whole)) {
    const wanted = listed.filter((round) => round.some(folding.matters));
    for (const group of rankRounds(folding, wanted, front)) add(group, BUDGETS.others);
  }
  // A message must not come from nowhere. A waiting bar can stand only for a reply.
  for (const round of rounds.toReversed()) {
    if (!hasRoom()) break;
    const isCause = [...front, ...faint].some(({ cause }) => {
      return cause && !cause.request && round.includes(cause) && !isDrawn(cause);
    });
    if (isCause) complete(round);
  }
  const near = toSends(front);
  return { window, key, near, faint: toSends([...faint].filter((one) => !front.has(one))) };
}

export function toSends(messages: Iterable<Message>): Set<number> {
  return new Set(Array.from(messages, ({ span }) => span.sent));
}

/** True if the message is in flight at some time in the range. */
export function overlaps(trace: Trace, { span }: Message, { from, until }: TimeView): boolean {
  return trace.at(span.sent) <= until && (span.until < 0 || trace.at(span.until) >= from);
}

type Round = readonly Message[];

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
        return `${request ? trace.data.detail[span.sent] : series[0]!.span.sent} ${span.fate}`;
      })
      .join();
  const seen = new Set(rounds.filter((round) => round.some(isDrawn)).map(identify));
  return rounds.filter((round) => {
    const isRepeat = seen.has(identify(round));
    seen.add(identify(round));
    return !round.some(isDrawn) && (!isRepeat || hasVisibleEffect(folding, round));
  });
}

function hasVisibleEffect({ hasNews }: Folding, round: Round): boolean {
  return round.some(({ span }) => hasNews(span.until, NEWS.result | NEWS.value | NEWS.role));
}

/**
 * Returns the groups to try. Rounds with a visible effect come first, and then the causes of drawn
 * messages. The other rounds of one kind come all together, so that none of them seems to be absent.
 */
function rankRounds(folding: Folding, rounds: readonly Round[], drawn: Iterable<Message>): Round[] {
  const causes = new Set(Array.from(drawn, ({ cause }) => cause));
  const byKind = new Map<number, Message[]>();
  for (const round of rounds) getList(byKind, round[0]!.kind).push(...round);
  return [
    rounds.filter((round) => hasVisibleEffect(folding, round)),
    rounds.filter((round) => round.some((message) => causes.has(message))),
    [...byKind.values()].sort((a, b) => a.length - b.length),
  ].flatMap((groups) => groups.slice(0, MAX_TRIES));
}
