/**
 * Starvation: later requests for a resource repeatedly overtake an earlier one. A lock that limits
 * this has *bounded overtaking*. The first starvation-free lock is in Knuth, "Additional Comments
 * on a Problem in Concurrent Programming Control", 1966.
 */
import type { Json } from '../../base/json.ts';
import { formatRoundedTime } from '../../base/time.ts';
import {
  holds,
  keepFirst,
  unknown,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type Monitor,
  type RunEnd,
} from '../claims/claim.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { count, formatTimes } from '../../base/text/format.ts';
import { stateUntilDecided } from '../claims/monitor-state.ts';
import { readFact } from '../claims/stated.ts';
import {
  isConflicting,
  RESOURCE_EVENTS,
  WaitForGraph,
  type Hold,
  type ResourceRequest,
  type WaitForOptions,
} from './wait-for.ts';

/**
 * A request is overtaken when a later, conflicting request acquires and releases the resource. The
 * claim is violated if that happens more than `maxOvertakes` times, or if an overtaken request is
 * still waiting at the end.
 */
export function starvationFree(
  info: ClaimInfo,
  maxOvertakes: number,
  { of, ...options }: StarvationOptions = {},
): Claim {
  return {
    ...info,
    memory: { eventKinds: RESOURCE_EVENTS },
    monitor: (onBreach) =>
      new StarvationMonitor(maxOvertakes, new WaitForGraph(options), of, onBreach),
  };
}

export interface StarvationOptions extends WaitForOptions {
  /** Only requests in this mode are checked. */
  readonly of?: ResourceRequest['mode'] | undefined;
}

class StarvationMonitor implements Monitor {
  private readonly overtakers = new WeakMap<ResourceRequest, Hold[]>();
  private requests = 0;
  private violation: Judgement | null = null;

  constructor(
    private readonly maxOvertakes: number,
    private readonly graph: WaitForGraph,
    private readonly of: ResourceRequest['mode'] | undefined,
    private readonly onBreach: BreachListener | undefined,
  ) {}

  see(event: TraceEvent): void {
    const change = this.graph.see(event);
    const wants = readFact(event, 'wants');
    if (wants && change?.type === 'waits' && this.isChecked(wants)) this.requests++;
    if (change?.type !== 'gave back' || (this.violation && !this.onBreach)) return;
    for (const request of this.graph.waitersOf(change.hold.resource)) {
      if (!this.isChecked(request) || !overtakes(change.hold, request)) continue;
      const before = [...(this.overtakers.get(request) ?? []), change.hold];
      this.overtakers.set(request, before);
      if (before.length !== this.maxOvertakes + 1) continue;
      const found = reportStarvation(request, before, '');
      this.violation = keepFirst(this.violation, found, this.onBreach, request.event);
    }
  }

  state(): Json {
    const { graph } = this;
    const parties = (holdsOrRequests: readonly ResourceRequest[]) =>
      new Set(holdsOrRequests.map(({ by }) => by));
    const requests = graph.pendingRequests.map((request) => {
      const { by, resource, event } = request;
      const later = graph.waitersOf(resource).filter((other) => event < other.event);
      const holders = graph.holdersOf(resource).filter(({ asked: request }) => event < request);
      const times = this.overtakers.get(request)?.length ?? 0;
      return [`${by} ${resource}`, [times, parties(later), parties(holders)]] as const;
    });
    return stateUntilDecided(this.violation, [graph, new Map(requests)]);
  }

  verdict({ cut }: RunEnd): Judgement {
    if (this.violation) return { ...this.violation, premises: this.requests };
    for (const request of this.graph.pendingRequests.filter((one) => this.isChecked(one))) {
      const holders = this.graph
        .holdersOf(request.resource)
        .filter((hold) => overtakes(hold, request));
      const allOvertakers = [...(this.overtakers.get(request) ?? []), ...holders];
      if (allOvertakers.length === 0) continue;
      const { sentence, witness } = reportStarvation(
        request,
        allOvertakers,
        `, and ${request.by} was still waiting at the end`,
      );
      return cut ? unknown(sentence, witness) : violated(sentence, witness, this.requests);
    }
    const times =
      this.maxOvertakes === 0 ? 'at all' : `more than ${formatTimes(this.maxOvertakes)}`;
    const none = this.requests === 1 ? ', and was not' : '; none was';
    const sentence = `${count(this.requests, 'request')} had to wait${none} overtaken ${times}.`;
    return holds(this.requests === 0 ? 'No request had to wait.' : sentence, this.requests);
  }

  private isChecked({ mode }: Pick<ResourceRequest, 'mode'>): boolean {
    return this.of === undefined || this.of === mode;
  }
}

function overtakes(hold: Hold, request: ResourceRequest): boolean {
  return hold.by !== request.by && request.event < hold.asked && isConflicting(hold, request);
}

function reportStarvation(
  { by, resource, at, event }: ResourceRequest,
  overtakers: Hold[],
  rest: string,
): Judgement {
  const request = `${by} requested ${resource} at ${formatRoundedTime(at)}`;
  const sentence =
    `${request}; ${formatHolders(overtakers)} requested ` + `it later but got it first${rest}.`;
  return violated(sentence, [event, ...overtakers.map((hold) => hold.event)]);
}

/** Lists the holders: "R1 (twice) and R2". */
function formatHolders(holds: readonly Hold[]): string {
  const times = new Map<string, number>();
  for (const { by } of holds) times.set(by, (times.get(by) ?? 0) + 1);
  const names = [...times].map(([by, n]) => (n === 1 ? by : `${by} (${formatTimes(n)})`));
  const last = names.pop() ?? '';
  return names.length === 0 ? last : `${names.join(', ')} and ${last}`;
}
