/** The write that produced an entry's current value, according to the store's facts. */
import type { Json } from '../../../../sim-core/base/json.ts';
import { serializeState, projectMap } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';

export interface LastWrite {
  readonly by: string;
  readonly request: string;
  readonly event: number;
}

export class Authors {
  private readonly authors = new Map<string, LastWrite>();

  /**
   * Returns the overwritten write, null if there was none, or undefined if the event is no commit.
   */
  see(event: TraceEvent): LastWrite | null | undefined {
    const committed = readFact(event, 'committed');
    if (!committed) return undefined;
    const { key, value } = committed;
    const before = this.authors.get(key) ?? null;
    const { request, index } = event;
    if (value === null) this.authors.delete(key);
    else this.authors.set(key, { by: getClient(request), request, event: index });
    return before;
  }

  state(): Json {
    return serializeState(projectMap(this.authors, ({ by }) => by));
  }

  of(key: string): LastWrite | undefined {
    return this.authors.get(key);
  }
}

/** Returns `A` for request `A#3`. Returns '' for the store's own actions, which have no request. */
export function getClient(request: string): string {
  return request.slice(0, Math.max(0, request.lastIndexOf('#')));
}

/** Identifies the life of the client that made a call. A restarted client is a new session. */
export function getSession({ node, request }: Pick<TraceEvent, 'node' | 'request'>): string {
  return `${node}${/\.\d+$/.exec(request)?.[0] ?? ''}`;
}
