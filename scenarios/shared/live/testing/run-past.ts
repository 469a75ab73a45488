/** The past of a run at one time. It searches the raw trace, and shares nothing with narrators. */
import { getFields, type Fields } from '../../../../sim-core/base/text/fields.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { Reachability } from '../../../../sim-core/trace/faults/reachability.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';

/** An event whose data and arguments are fields. A fact's kind is its name. */
export type FlatEvent = Omit<TraceEvent, 'kind'> & Fields;

/** A pattern of sentences, and a check of what its groups say. */
export type Statement = readonly [RegExp, (past: RunPast, words: string[]) => unknown];

type Filter = Readonly<Record<string, Json | undefined>>;

export function flattenEvents(trace: Trace): FlatEvent[] {
  return Array.from({ length: trace.length }, (_, index) => {
    const event: TraceEvent = trace.event(index);
    const data = getFields(event.data);
    const kind = event.kind === 'fact' ? event.type : event.kind;
    const request = String(data['request'] ?? event.request);
    const [client = ''] = request.split('#');
    return { ...data, ...getFields(data['args'] ?? null), ...event, kind, request, client };
  });
}

export class RunPast {
  constructor(
    private readonly trace: Trace,
    private readonly events: readonly FlatEvent[],
    readonly at: number,
  ) {}

  get routine(): readonly string[] {
    return this.trace.data.guide?.steps?.routine ?? [];
  }

  all(kind: string, filter: Filter = {}): FlatEvent[] {
    const fields = Object.entries(filter);
    return this.events.filter((one) => {
      if (one['kind'] !== kind || one.at > this.at) return false;
      return fields.every(([field, value]) => one[field] === value);
    });
  }

  /** Lists only the events of the present instant. */
  now(kind: string, filter: Filter = {}): FlatEvent[] {
    return this.all(kind, { ...filter, at: this.at });
  }

  /** Lists the present events, and the earlier ones on the same node that led to them. */
  listCauses(): FlatEvent[] {
    const causes = new Set(this.events.filter(({ at }) => at === this.at));
    for (const { cause, node } of causes) {
      const event = this.events[cause];
      if (event?.node === node) causes.add(event);
    }
    return [...causes];
  }

  has(kind: string, filter: Filter = {}): boolean {
    return this.all(kind, filter).length > 0;
  }

  /**
   * Returns the request of the client's call that ends now, or else of its latest call.
   * @param error selects one of several calls that end now
   */
  findRequest(node?: string, error?: string): string | undefined {
    const [end] = [
      ...(error ? this.now('end', { node, error }) : []),
      ...this.now('end', { node }),
    ];
    return this.all('begin', { node, ...(end && { n: end.n }) }).at(-1)?.request;
  }

  readContext(node: string | undefined, part: string): Fields {
    const lane = this.trace.nodes.findIndex(({ name }) => name === node);
    const state = this.trace.stateAt(lane, this.trace.lastBefore(this.at));
    return state?.parts.find(({ name }) => name === part)?.context ?? {};
  }

  readNetwork(): Reachability {
    const network = new Reachability();
    const faults = ['crash', 'restart', 'pause', 'resume', 'partition', 'heal'];
    const indexes = faults.flatMap((kind) => this.all(kind)).map(({ index }) => index);
    for (const index of indexes.sort((a, b) => a - b)) network.see(this.trace.event(index));
    return network;
  }
}
