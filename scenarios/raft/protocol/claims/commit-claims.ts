/** Claims about commits: commands are committed, stay committed, and survive once acknowledged. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  holds,
  keepFirst,
  violated,
  type BreachListener,
  type Claim,
  type Judgement,
  type Monitor,
  type RunEnd,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  projectMap,
  serializeState,
  stateUntilDecided,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { statelessObserver } from '../../../../sim-core/checkers/claims/observer.ts';
import {
  eventually,
  judgeMissingEvent,
} from '../../../../sim-core/checkers/progress/eventually.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_LOST,
  COMMITTED_ENTRY_OVERWRITTEN,
  STILL_ANSWERS,
} from './claim-words.ts';
import { COMMIT_EVENTS, Commits, type CommittedEntry } from './commits.ts';
import { hasEntry, listEntries, LOG_FACTS, Logs, serializeLog, type Branch } from './logs.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { describeEntry, getField, isCommand, isFact, getNumber } from './facts.ts';

export function aCommandCommits(): Claim {
  return eventually(
    A_COMMAND_COMMITS,
    statelessObserver(['applied'], commits, { ignoresOtherEvents: true }),
    'No server ever applied a client’s command.',
  );
}

function commits(event: TraceEvent): Judgement | null {
  if (!isFact(event, 'applied') || !isCommand(event)) return null;
  const sentence = `${event.node} applied a client’s command: ${describeEntry(event)}.`;
  return holds(sentence, 1, [event.index]);
}

/** @param clients needed to recognise a client that crashes before its first command */
export function stillAnswers(clients: readonly NodeId[] = []): Claim {
  return {
    ...STILL_ANSWERS,
    // A server's crash is the claim's premise.
    mayBeAbsent: clients,
    memory: { eventKinds: ['crash', 'begin', 'end'] },
    monitor: () => new StillAnswers(new Set(clients)),
  };
}

class StillAnswers implements Monitor {
  /** The client of each command sent after the last server crash. */
  private readonly sent = new Map<string, NodeId>();
  private lastCrash: { readonly node: NodeId; readonly event: number } | null = null;
  private found: Judgement | null = null;

  constructor(private readonly clients: Set<NodeId>) {}

  see(event: TraceEvent): void {
    const { kind, node, request, index } = event;
    if (kind === 'crash') this.crash(node, index);
    if (kind === 'begin') {
      this.clients.add(node);
      if (this.lastCrash) this.sent.set(request, node);
    }
    if (kind !== 'end' || event.why !== 'ok' || !this.lastCrash || !this.sent.has(request)) return;
    const sentence = `${node} got a reply after ${this.lastCrash.node} crashed.`;
    this.found ??= holds(sentence, 1, [this.lastCrash.event, index]);
  }

  state(): Json {
    return serializeState([this.clients, this.sent, this.lastCrash !== null, this.found !== null]);
  }

  verdict(run: RunEnd): Judgement {
    if (!this.lastCrash) return holds('No server crashed.', 0);
    const { node, event } = this.lastCrash;
    if (this.found) return this.found;
    if (this.sent.size === 0)
      return holds(`After ${node} crashed, no client sent a command and stayed up.`, 0);
    const sentence = `No new command succeeded after ${node} crashed.`;
    return judgeMissingEvent(sentence, run, { witness: [event], premises: this.sent.size });
  }

  /** A crashed client does not count as a server crash, and no longer waits for a reply. */
  private crash(node: NodeId, event: number): void {
    if (this.clients.has(node)) {
      for (const [request, by] of this.sent) if (by === node) this.sent.delete(request);
      return;
    }
    this.lastCrash = { node, event };
    this.sent.clear();
    this.found = null;
  }
}

export function committedEntryOverwritten(): Claim {
  return {
    ...COMMITTED_ENTRY_OVERWRITTEN,
    memory: { eventKinds: [...LOG_FACTS, ...COMMIT_EVENTS] },
    monitor: (onBreach) => new CommittedEntryOverwritten(onBreach),
  };
}

/**
 * A truncated entry may be appended again. It counts as overwritten only when another entry takes
 * its index. A late message from an earlier leader may replace a copy that the commit did not
 * count, which is harmless.
 */
class CommittedEntryOverwritten implements Monitor {
  readonly eventKinds = [...LOG_FACTS, ...COMMIT_EVENTS] as const;
  private readonly logs = new Logs();
  private readonly commits = new Commits();
  /** The entry that was truncated at each server and index, until that index is filled again. */
  private readonly cut = new Map<string, string>();
  /** The log with which each term's leader was elected. */
  private readonly elected = new Map<number, Branch>();
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (event.kind !== 'fact' && event.kind !== 'crash') return;
    this.commits.see(event);
    for (const { index, text } of this.logs.see(event))
      this.cut.set(`${event.node} ${index}`, text);
    if (event.type === 'appended') this.compare(event);
    if (event.type === 'leads')
      this.elected.set(getNumber(event, 'term'), this.logs.of(event.node));
  }

  state(): Json {
    const elected = projectMap(this.elected, serializeLog);
    return stateUntilDecided(this.broken, [this.logs, this.commits, this.cut, elected]);
  }

  verdict(): Judgement {
    const { count: committed } = this.commits;
    if (this.broken) return { ...this.broken, premises: committed };
    const sentence = `${count(committed, 'entry')} committed and none replaced.`;
    return holds(committed ? sentence : 'Nothing was committed.', committed);
  }

  private compare(event: TraceEvent): void {
    const position = `${event.node} ${getNumber(event, 'index')}`;
    const before = this.cut.get(position);
    this.cut.delete(position);
    const commit = before === undefined ? undefined : this.commits.of(before);
    if (!commit || commit.text === event.text) return;
    const isLackedLater = [...this.elected].some(
      ([term, log]) => commit.committedIn < term && !hasEntry(log, commit.index, commit.text),
    );
    if (getNumber(event, 'term') < commit.committedIn && !isLackedLater) return;
    const commitText = `${commit.node} had applied entry ${commit.index} of term ${commit.term}`;
    const sentence = `${commitText}; ${event.node} replaces it with ${describeEntry(event)}.`;
    const found = violated(sentence, [commit.event, event.index]);
    this.broken = keepFirst(this.broken, found, this.onBreach, commit.term);
  }
}

export function committedEntryLost(): Claim {
  return {
    ...COMMITTED_ENTRY_LOST,
    memory: { eventKinds: [...LOG_FACTS, ...COMMIT_EVENTS, 'executed', 'end'] },
    monitor: (onBreach) => new CommittedEntryLost(onBreach),
  };
}

/**
 * Checks that later leaders have every acknowledged command. Links a request to its entry by order:
 * a server emits `applied` for the entry and then `executed` for the request.
 */
class CommittedEntryLost implements Monitor {
  private readonly logs = new Logs();
  private readonly commits = new Commits();
  /** The last entry that each server applied. */
  private readonly applied = new Map<NodeId, string>();
  /** The entries that executed each request. */
  private readonly entries = new Map<string, Set<string>>();
  /** The event that acknowledged each request. */
  private readonly answered = new Map<string, number>();
  private compared = 0;
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (event.kind === 'end' && event.why === 'ok') this.answered.set(event.request, event.index);
    if (event.kind !== 'fact' && event.kind !== 'crash') return;
    this.logs.see(event);
    this.commits.see(event);
    if (event.type === 'applied') this.applied.set(event.node, event.text);
    if (event.type === 'executed') this.recordExecution(event);
    if (event.type === 'leads') this.checkLeader(event);
  }

  state(): Json {
    const { logs, commits, applied, entries, answered } = this;
    return stateUntilDecided(this.broken, [logs, commits, applied, entries, toKeySet(answered)]);
  }

  verdict(): Judgement {
    if (this.broken) return { ...this.broken, premises: this.compared };
    const sentence = 'Each new leader had all commands that were acknowledged before its election.';
    return holds(this.compared ? sentence : 'No leader was elected after an ack.', this.compared);
  }

  private recordExecution(event: TraceEvent): void {
    const request = String(getField(event, 'request'));
    const entry = this.applied.get(event.node);
    if (entry === undefined) return;
    const entries = this.entries.get(request) ?? new Set();
    this.entries.set(request, entries.add(entry));
  }

  private checkLeader(event: TraceEvent): void {
    const term = getNumber(event, 'term');
    const log = new Set(listEntries(this.logs.of(event.node)).map(({ text }) => text));
    for (const [request, ack] of this.answered) {
      const entries = [...(this.entries.get(request) ?? [])];
      const commits = entries.map((entry) => this.commits.of(entry)).filter(isEarlier(term));
      if (commits.length === 0) continue;
      this.compared++;
      if (commits.some(({ text }) => log.has(text))) continue;
      const requestText = `${request}, which had been acknowledged`;
      const sentence =
        `${event.node} is leader in term ${term} ` + `without the command ${requestText}.`;
      const [{ event: commit } = { event: ack }] = commits;
      const found = violated(
        sentence,
        [commit, ack, event.index].sort((a, b) => a - b),
      );
      this.broken = keepFirst(this.broken, found, this.onBreach, request);
    }
  }
}

function isEarlier(term: number) {
  return (commit: CommittedEntry | undefined): commit is CommittedEntry =>
    commit !== undefined && commit.committedIn < term;
}
