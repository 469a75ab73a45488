/** An overview's selection while it is being made, and the budgets that limit it. */
import type { TraceIndex } from '../../trace-index/trace-index.ts';
import { fitsBudget, scaleBudget, type Budget } from './budget.ts';
import { addRequests, listEarlierVotes, type Message } from './exchanges.ts';
import { NEWS } from './news.ts';
import type { Folding } from './rule.ts';

export const BUDGETS = {
  whole: { arrows: 22, crossings: 5, passes: 16 },
  begun: { arrows: 28, crossings: 6, passes: 40 },
  highlighted: { arrows: 28, crossings: 8, passes: Infinity },
  lean: { arrows: 18, crossings: 3, passes: 24 },
  others: { arrows: 16, crossings: 4, passes: 16 },
} as const satisfies Record<string, Budget>;

/** No round is begun faintly once this many arrows are drawn. */
const MAX_WITH_FAINT = 48;

export const VISIBLE = NEWS.call | NEWS.result | NEWS.value | NEWS.role;

export type Round = readonly Message[];

/** A selection that grows round by round. Every reply brings its request. */
export class Draft {
  readonly front: Set<Message>;
  readonly faint = new Set<Message>();

  constructor(
    private readonly traceIndex: TraceIndex,
    private readonly folding: Folding,
    pinned: readonly Message[],
    private readonly room: number,
  ) {
    this.front = new Set(addRequests(pinned));
  }

  readonly has = (message: Message): boolean => this.front.has(message) || this.faint.has(message);

  hasRoom(): boolean {
    return this.front.size + this.faint.size < MAX_WITH_FAINT * this.room;
  }

  /** Returns the folded messages that cause a drawn one. */
  listCauses(): Message[] {
    const causes = [...this.front, ...this.faint].flatMap(({ cause }) => cause ?? []);
    const folded = new Set(causes.filter((cause) => !this.has(cause)));
    // A waiting bar has a cause too.
    for (const { request } of folded) {
      if (request?.cause && !this.has(request.cause) && this.folding.isListed(request.cause))
        folded.add(request.cause);
    }
    return [...folded];
  }

  /** Adds all of the messages in front, or none. */
  add(messages: readonly Message[], budget: Budget): boolean {
    const all = addRequests([...this.front, ...messages]);
    const spans = all.map(({ span }) => span);
    if (!fitsBudget(this.traceIndex, spans, scaleBudget(budget, this.room))) return false;
    for (const message of all) {
      this.front.add(message);
      this.faint.delete(message);
    }
    return true;
  }

  /** Adds a round in front, or else faintly. A faint request omits a reply that changes nothing. */
  complete(round: Round, budget: Budget = BUDGETS.begun): void {
    if (round.every(this.has) || this.add(round, budget)) return;
    const needed = round.filter(({ request, span }) => {
      if (!request || this.front.has(request)) return true;
      return [span.sent, span.until].some((event) => this.folding.hasNews(event, VISIBLE));
    });
    const votes = needed
      .filter(({ span }) => this.folding.hasNews(span.until, VISIBLE))
      .flatMap((message) => listEarlierVotes(this.traceIndex.trace, message));
    // One or two missing replies would seem not to have been sent.
    const shown = round.length - needed.length <= 2 ? round : [...needed, ...votes];
    for (const one of addRequests(shown)) if (!this.has(one)) this.faint.add(one);
  }
}
