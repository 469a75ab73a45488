/**
 * Monitors for the five safety properties of Figure 3. Each covers the whole run, not only its
 * final state. They observe crashes and the facts that servers emit, never the servers' internal
 * state.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  holds,
  keepFirst,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  projectMap,
  countValues,
  stateUntilDecided,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  ELECTION_SAFETY,
  LEADER_APPEND_ONLY,
  LEADER_COMPLETENESS,
  LOG_MATCHING,
  STATE_MACHINE_SAFETY,
} from './claim-words.ts';
import { COMMIT_EVENTS, Commits, type CommittedEntry } from './commits.ts';
import { listEntries, hasEntry, serializeLog, LOG_FACTS, Logs, type Branch } from './logs.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { describeEntry, isFact, getNumber } from './facts.ts';

/** The safety properties that every correct Raft server must satisfy. */
export function safety(): readonly Claim[] {
  return [
    electionSafety(),
    leaderAppendOnly(),
    logMatching(),
    leaderCompleteness(),
    stateMachineSafety(),
  ];
}

export function electionSafety(words: ClaimInfo = ELECTION_SAFETY): Claim {
  return {
    ...words,
    memory: { eventKinds: ['leads'] },
    monitor: (onBreach) => new ElectionSafety(onBreach),
  };
}

class ElectionSafety implements Monitor {
  readonly eventKinds = ['leads'] as const;
  /** The first winner of each term, and the event in which it won. */
  private readonly winners = new Map<number, { node: NodeId; event: number }>();
  private wins = 0;
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (!isFact(event, 'leads')) return;
    this.wins++;
    const term = getNumber(event, 'term');
    const first = this.winners.get(term);
    if (!first) this.winners.set(term, { node: event.node, event: event.index });
    else if (first.node !== event.node) {
      const sentence = `${first.node} and ${event.node} were both elected in term ${term}.`;
      const found = violated(sentence, [first.event, event.index]);
      this.broken = keepFirst(this.broken, found, this.onBreach);
    }
  }

  state(): Json {
    return stateUntilDecided(
      this.broken,
      projectMap(this.winners, ({ node }) => node),
    );
  }

  verdict(): Judgement {
    if (this.broken) return { ...this.broken, premises: this.wins };
    const terms = count(this.winners.size, 'term');
    return holds(
      this.wins ? `${terms} had a leader, and no term had two.` : 'There was no leader.',
      this.wins,
    );
  }
}

export function leaderAppendOnly(): Claim {
  return {
    ...LEADER_APPEND_ONLY,
    memory: { eventKinds: [...LOG_FACTS, 'leads', 'resigns', 'crash'] },
    monitor: (onBreach) => new LeaderAppendOnly(onBreach),
  };
}

/** A server counts as leader until it crashes or reports that it has stepped down. */
class LeaderAppendOnly implements Monitor {
  readonly eventKinds = [...LOG_FACTS, 'leads', 'resigns', 'crash'] as const;
  private readonly logs = new Logs();
  private readonly leaders = new Map<NodeId, { term: number; event: number }>();
  private appended = 0;
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (event.kind === 'crash') this.leaders.delete(event.node);
    if (event.kind !== 'fact') return;
    if (event.type === 'leads') return this.lead(event);
    if (event.type === 'resigns') this.leaders.delete(event.node);
    const [lost] = this.logs.see(event).slice(-1);
    const leader = this.leaders.get(event.node);
    if (!leader) return;
    if (event.type === 'appended') this.appended++;
    if (!lost) return;
    const edit = event.type === 'appended' ? 'overwrites' : 'deletes';
    const sentence = `${event.node} is leader in term ${leader.term} and ${edit} its entry`;
    const found = violated(`${sentence} ${lost.index}.`, [leader.event, event.index]);
    this.broken = keepFirst(this.broken, found, this.onBreach);
  }

  state(): Json {
    return stateUntilDecided(this.broken, [this.logs, toKeySet(this.leaders)]);
  }

  verdict(): Judgement {
    if (this.broken) return { ...this.broken, premises: this.appended };
    const entries = count(this.appended, 'entry');
    const sentence = `Leaders appended ${entries} and removed none.`;
    return holds(this.appended ? sentence : 'No leader appended anything.', this.appended);
  }

  private lead(event: TraceEvent): void {
    this.leaders.set(event.node, { term: getNumber(event, 'term'), event: event.index });
  }
}

export function logMatching(): Claim {
  return {
    ...LOG_MATCHING,
    memory: { eventKinds: LOG_FACTS },
    monitor: (onBreach) => new LogMatching(onBreach),
  };
}

/**
 * Stronger than the paper's property: each log is compared with all past logs too, as the paper's
 * proof requires.
 */
class LogMatching implements Monitor {
  readonly eventKinds = [...LOG_FACTS] as const;
  private readonly logs = new Logs();
  /** The first log prefix seen for each index and term, and the server that had it. */
  private readonly known = new Map<string, { log: Branch; node: NodeId; event: number }>();
  private compared = 0;
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (event.kind !== 'fact') return;
    this.logs.see(event);
    if (event.type !== 'appended') return;
    const { node, index } = event;
    const position = `${getNumber(event, 'index')} ${getNumber(event, 'term')}`;
    const log = this.logs.of(node);
    const first = this.known.get(position);
    if (!first) {
      this.known.set(position, { log, node, event: index });
      return;
    }
    this.compared++;
    if (first.log === log || (this.broken && !this.onBreach)) return;
    const found = reportMismatch(event, first);
    this.broken = keepFirst(this.broken, found, this.onBreach, nameFork(first.log, log));
  }

  state(): Json {
    return stateUntilDecided(this.broken, this.logs);
  }

  verdict(): Judgement {
    if (this.broken) return { ...this.broken, premises: this.compared };
    const times = count(this.compared, 'time');
    const sentence = `An entry reached another log ${times}, and the logs always matched up to it.`;
    return holds(this.compared ? sentence : 'No entry reached a second log.', this.compared);
  }
}

/** Names the first entries in which two logs of equal length differ. */
function nameFork(one: Branch, other: Branch): string {
  if (one.before && other.before && one.before !== other.before)
    return nameFork(one.before, other.before);
  return [one.text, other.text].sort().join();
}

function reportMismatch(
  event: TraceEvent,
  first: { log: Branch; node: NodeId; event: number },
): Judgement {
  const logs =
    event.node === first.node
      ? `${event.node} has had`
      : `${first.node} and ${event.node} have both had`;
  const sentence = `${logs} an ${describeEntry(event)}, but the logs differ up to that entry.`;
  return violated(sentence, [first.event, event.index]);
}

export function leaderCompleteness(): Claim {
  return {
    ...LEADER_COMPLETENESS,
    memory: { eventKinds: [...LOG_FACTS, ...COMMIT_EVENTS] },
    monitor: (onBreach) => new LeaderCompleteness(onBreach),
  };
}

/** An election win, with the winner's log at that time. */
interface ElectionWin {
  readonly term: number;
  readonly node: NodeId;
  readonly event: number;
  readonly log: Branch;
}

/**
 * Compares each win with all entries committed in earlier terms. Late votes can elect a leader for
 * a term that is already over, so each commit is also compared with earlier wins of later terms.
 */
class LeaderCompleteness implements Monitor {
  readonly eventKinds = [...LOG_FACTS, ...COMMIT_EVENTS] as const;
  private readonly logs = new Logs();
  private readonly commits = new Commits();
  private readonly wins: ElectionWin[] = [];
  private compared = 0;
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (event.kind !== 'fact' && event.kind !== 'crash') return;
    this.logs.see(event);
    const commit = this.commits.see(event);
    if (isFact(event, 'leads')) this.win(event);
    if (commit) {
      for (const win of this.wins) {
        if (win.term > commit.committedIn) this.hold(win, commit, hasCommit(win.log, commit));
      }
    }
  }

  state(): Json {
    const wins = countValues(this.wins.map(({ term, log }) => [term, serializeLog(log)]));
    return stateUntilDecided(this.broken, [this.logs, this.commits, wins]);
  }

  verdict(): Judgement {
    if (this.broken) return { ...this.broken, premises: this.compared };
    const sentence = 'Each leader had all entries that were committed in earlier terms.';
    return holds(
      this.compared ? sentence : 'No commit was followed by a leader of a later term.',
      this.compared,
    );
  }

  private win(event: TraceEvent): void {
    const { node, index } = event;
    const term = getNumber(event, 'term');
    const win = { term, node, event: index, log: this.logs.of(node) };
    const texts = new Set(listEntries(win.log).map(({ text }) => text));
    for (const commit of this.commits.all) {
      if (commit.committedIn < term) this.hold(win, commit, texts.has(commit.text));
    }
    this.wins.push(win);
  }

  private hold({ term, node, event }: ElectionWin, commit: CommittedEntry, isInLog: boolean): void {
    this.compared++;
    if (isInLog) return;
    const isLate = event < commit.event;
    const applied = `${commit.node} ${isLate ? 'applied later' : 'had applied'}`;
    const entryText = `entry ${commit.index} of term ${commit.term}, which ${applied}`;
    const leader = `${node} ${isLate ? 'was elected' : 'is leader'} in term ${term}`;
    const witness = [commit.event, event].sort((a, b) => a - b);
    const found = violated(`${leader} without ${entryText}.`, witness);
    // The entries that one term loses are one loss, however many leaders lack them.
    this.broken = keepFirst(this.broken, found, this.onBreach, commit.term);
  }
}

function hasCommit(log: Branch, { index, text }: CommittedEntry): boolean {
  return hasEntry(log, index, text);
}

export function stateMachineSafety(): Claim {
  return {
    ...STATE_MACHINE_SAFETY,
    memory: { eventKinds: ['applied'] },
    monitor: (onBreach) => new StateMachineSafety(onBreach),
  };
}

class StateMachineSafety implements Monitor {
  readonly eventKinds = ['applied'] as const;
  /** The first entry applied at each index, with its server and event. */
  private readonly first = new Map<number, AppliedEntry>();
  private compared = 0;
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (!isFact(event, 'applied')) return;
    const { node, text } = event;
    const position = getNumber(event, 'index');
    const first = this.first.get(position);
    if (!first) {
      const term = getNumber(event, 'term');
      this.first.set(position, { node, text, term, event: event.index });
      return;
    }
    this.compared++;
    if (first.text === text) return;
    const one = `${first.node} applied entry ${position} of term ${first.term}`;
    const sentence = `${one}, but ${node} applied ${describeEntry(event)}.`;
    const found = violated(sentence, [first.event, event.index]);
    // Two logs that have diverged differ at each further index, and at each server.
    const terms = [first.term, getNumber(event, 'term')].sort((a, b) => a - b);
    this.broken = keepFirst(this.broken, found, this.onBreach, terms.join());
  }

  state(): Json {
    return stateUntilDecided(
      this.broken,
      projectMap(this.first, ({ text }) => text),
    );
  }

  verdict(): Judgement {
    if (this.broken) return { ...this.broken, premises: this.compared };
    const times = count(this.compared, 'time');
    const sentence = `Applied entries were compared ${times} and were always equal.`;
    return holds(this.compared ? sentence : 'No entry was applied by two servers.', this.compared);
  }
}

interface AppliedEntry {
  readonly node: NodeId;
  readonly text: string;
  readonly term: number;
  readonly event: number;
}
