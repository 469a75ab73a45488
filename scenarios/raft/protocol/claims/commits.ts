/**
 * Tracks committed entries and the terms in which they were committed. A server applies only
 * committed entries, and the first server to apply one is the leader that committed it.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { serializeState, projectMap } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { isFact, getNumber } from './facts.ts';

export interface CommittedEntry {
  readonly index: number;
  /** The entry's own term. */
  readonly term: number;
  /** The term of the leader that committed the entry, which may be later than the entry's own. */
  readonly committedIn: number;
  /** The canonical text of index, term and command. */
  readonly text: string;
  /** The server that applied the entry first, and the index of that event. */
  readonly node: NodeId;
  readonly event: number;
}

/** Events from which commits are derived. */
export const COMMIT_EVENTS = ['leads', 'applied', 'crash'] as const;

export class Commits {
  private readonly byText = new Map<string, CommittedEntry>();
  /** The latest term that each server has led since it started. */
  private readonly led = new Map<NodeId, number>();
  private newest = 0;

  /** Processes an event. Returns the entry that it committed, or null. */
  see(event: TraceEvent): CommittedEntry | null {
    if (event.kind === 'crash') this.led.delete(event.node);
    if (isFact(event, 'leads')) this.lead(event.node, getNumber(event, 'term'));
    if (!isFact(event, 'applied') || this.byText.has(event.text)) return null;
    const { node, text, index } = event;
    const commit: CommittedEntry = {
      index: getNumber(event, 'index'),
      term: getNumber(event, 'term'),
      committedIn: this.led.get(node) ?? this.newest,
      text,
      node,
      event: index,
    };
    this.byText.set(text, commit);
    return commit;
  }

  get all(): Iterable<CommittedEntry> {
    return this.byText.values();
  }

  get count(): number {
    return this.byText.size;
  }

  of(text: string): CommittedEntry | undefined {
    return this.byText.get(text);
  }

  state(): Json {
    const commits = projectMap(this.byText, ({ committedIn }) => committedIn);
    return serializeState([commits, this.led, this.newest]);
  }

  private lead(node: NodeId, term: number): void {
    this.led.set(node, term);
    this.newest = Math.max(this.newest, term);
  }
}
