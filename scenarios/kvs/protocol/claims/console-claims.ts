/** Claims about the watches that a user starts (`programs/console-watches.ts`). */
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import { holds, violated, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact, toWitness } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { STATES_MISSED } from './words/claim-words.ts';
import { ABOUT, JOB_STATES } from '../programs/console-watches.ts';
import { LATEST_KNOWN } from './words/stream-claim-words.ts';

/** Violated as soon as a chained watch reports a job's state without the earlier ones. */
export function chainMissesStates(): Claim {
  const claim = firstBreach(STATES_MISSED, 'A chained watch reported the next state', () => {
    /** Commit events by key and value. */
    const commits = new Map<string, number>();
    /** Each watch's number of states so far. */
    const seen = new Map<string, number>();
    const arrivals = new WatchArrivals();
    return (event) => {
      arrivals.see(event);
      const committed = readFact(event, 'committed');
      if (committed) commits.set(`${committed.key} ${String(committed.value)}`, event.index);
      const belief = readFact(event, 'believes');
      if (!belief?.about.startsWith(ABOUT.state)) return null;
      const key = belief.about.slice(ABOUT.state.length);
      const watch = `${event.node} ${key}`;
      const reached = JOB_STATES.indexOf(String(belief.value));
      if (reached < 0) return null;
      const missed = JOB_STATES.slice(seen.get(watch) ?? 0, reached).filter((state) =>
        commits.has(`${key} ${state}`),
      );
      seen.set(watch, Math.max(seen.get(watch) ?? 0, reached + 1));
      if (missed.length === 0) return 'fine';
      const writes = [...missed, belief.value].flatMap((one) => commits.get(`${key} ${one}`) ?? []);
      const sentence = `${event.node}’s chained watch never saw that ${key} was`;
      const witness = toWitness([...writes, ...arrivals.find(event.node, key), event.index]);
      return violated(`${sentence} ${formatList(missed)}.`, witness);
    };
  });
  return { ...claim, isFinal: true };
}

/** The deliveries with which watches reached their brokers. */
class WatchArrivals {
  private readonly byRequest = new Map<string, TraceEvent>();
  private readonly byWatch = new Map<string, number>();
  private lastRead = '';

  see(event: TraceEvent): void {
    const { kind, request, peer } = event;
    if (kind === 'deliver' && request.startsWith(`${peer}#`)) this.byRequest.set(request, event);
    // A watch starts directly after a read for its request.
    if (readFact(event, 'read')) this.lastRead = request;
    const keys = readFact(event, 'watches')?.keys;
    if (!keys || !('key' in keys)) return;
    const arrival = this.byRequest.get(this.lastRead);
    if (arrival) this.byWatch.set(`${arrival.peer} ${keys.key}`, arrival.index);
  }

  find(client: string, key: string): number[] {
    const arrival = this.byWatch.get(`${client} ${key}`);
    return arrival === undefined ? [] : [arrival];
  }
}

interface KeyValue {
  readonly key: string;
  readonly value: string | null;
  readonly event: number;
}

/** Every open watch ends with the last value that a commit gave to its key by name. */
export function watchesCatchUp(): Claim {
  return {
    ...LATEST_KNOWN,
    monitor() {
      const stored = new Map<string, KeyValue>();
      const watches = new Map<string, KeyValue & { readonly node: string }>();
      return {
        eventKinds: ['committed', 'believes', 'noticed', 'crash'],
        see(entry) {
          const { kind, node, index: event } = entry;
          const committed = readFact(entry, 'committed');
          if (committed) store(stored, { ...committed, value: String(committed.value), event });
          const belief = readFact(entry, 'believes');
          const ended = readFact(entry, 'noticed');
          if (belief?.about.startsWith(ABOUT.key)) {
            const key = belief.about.slice(ABOUT.key.length);
            const value = belief.value === null ? null : String(belief.value);
            watches.set(`${node} ${belief.about}`, { node, key, value, event });
          }
          if (ended) watches.delete(`${node} ${ended.about}`);
          if (kind !== 'crash') return;
          for (const [name, watch] of watches) if (watch.node === node) watches.delete(name);
        },
        verdict(run) {
          for (const { node, key, value, event } of watches.values()) {
            const latest = stored.get(key);
            if (!latest || latest.value?.trim() === value) continue;
            const sentence = `${node}’s watch never reported that ${key} is ${latest.value}.`;
            return judgeMissingEvent(sentence, run, { witness: toWitness([event, latest.event]) });
          }
          const { size } = watches;
          if (size === 0) return holds('No client watches a key.', 0);
          return holds(`The latest value has reached ${count(size, 'watcher')}.`, size);
        },
      };
    },
  };
}

/** A write also replaces the values above and below its key, and notifies no watcher of those. */
function store(stored: Map<string, KeyValue>, write: KeyValue): void {
  for (const key of stored.keys())
    if (key.startsWith(`${write.key}.`) || write.key.startsWith(`${key}.`)) stored.delete(key);
  stored.set(write.key, write);
}
