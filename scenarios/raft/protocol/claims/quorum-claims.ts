/**
 * Claims about quorums: the invariants from which the properties of Figure 3 follow. A bug violates
 * them several elections before it loses an entry. They count majorities without the servers' code.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  violated,
  type Claim,
  type ClaimInfo,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach, type EventCheck } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { projectMap, toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { readFact, toWitness } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import type { Configuration } from '../nodes/configuration.ts';
import { describeEntry, getNumber, isFact } from './facts.ts';
import { hasEntry, LOG_FACTS, Logs, type Branch } from './logs.ts';

const THESIS = 'Ongaro, Consensus: Bridging Theory and Practice';

const COMMITTED_ON_A_QUORUM: ClaimInfo = {
  name: 'committed-on-a-quorum',
  kind: 'always',
  sentence: 'An entry is in the logs of a quorum when it is committed, and stays there.',
  source: `${THESIS}, sections 3.5 and 4.1`,
};

const CONFIGURATIONS_OVERLAP: ClaimInfo = {
  name: 'configurations-overlap',
  kind: 'always',
  sentence: 'A new configuration follows a committed one, and any two of their quorums overlap.',
  source: `${THESIS}, sections 4.1 and 4.3, with the fix of 2015`,
};

const TERMS_INCREASE: ClaimInfo = {
  name: 'terms-increase',
  kind: 'always',
  sentence: 'Each election that a server starts has a higher term than its last one.',
  source: `${THESIS}, Figure 3.1: currentTerm increases monotonically`,
};

const LEASE_IS_EXCLUSIVE: ClaimInfo = {
  name: 'lease-is-exclusive',
  kind: 'always',
  sentence: 'While a leader holds a lease, no later term has a leader.',
  source: `${THESIS}, section 6.4.1`,
};

type Voters = Pick<Configuration, 'voters' | 'outgoing'>;

/** @param voters the initial voters */
export function committedOnAQuorum(voters: readonly NodeId[]): Claim {
  return firstBreach(COMMITTED_ON_A_QUORUM, 'A committed entry was on a quorum', () => {
    const logs = new ConfiguredLogs(voters);
    /** The voters that committed each entry, and the event in which they did. */
    const commits = new Map<string, { readonly by: Voters; readonly event: number }>();
    const check = ({ index, text }: Pick<Branch, 'index' | 'text'>, at: number): EventCheck => {
      const commit = commits.get(text);
      if (!commit) return null;
      const hasIt = (server: NodeId): boolean => hasEntry(logs.of(server), index, text);
      if (isQuorum(commit.by, hasIt)) return 'fine';
      const all = [...new Set([...commit.by.voters, ...commit.by.outgoing])];
      const holders = all.filter(hasIt).join(', ') || 'none';
      const sentence = `Entry ${index} is committed, but the voters that have it (${holders})`;
      return violated(`${sentence} are no quorum.`, toWitness([commit.event, at]));
    };
    return {
      eventKinds: [...LOG_FACTS, 'applied'],
      state: () => [logs, projectMap(commits, ({ by }) => [by.voters, by.outgoing])],
      see(event) {
        if (event.kind !== 'fact') return null;
        const removed = logs.see(event).map((entry) => check(entry, event.index));
        if (!isFact(event, 'applied')) return removed.find(isViolation) ?? null;
        const { node, text, index } = event;
        if (commits.has(text)) return null;
        commits.set(text, { by: logs.findConfiguration(logs.of(node)).voters, event: index });
        return check({ index: getNumber(event, 'index'), text }, index);
      },
    };
  });
}

/** @param voters the initial voters */
export function configurationsOverlap(voters: readonly NodeId[]): Claim {
  return firstBreach(CONFIGURATIONS_OVERLAP, 'A change of members was safe', () => {
    const logs = new ConfiguredLogs(voters);
    /** The term of each committed entry. */
    const committed = new Map<string, number>();
    return {
      eventKinds: [...LOG_FACTS, 'applied'],
      state: () => [logs, toKeySet(committed)],
      see(event) {
        if (event.kind !== 'fact') return null;
        const isKnown = logs.configurations.has(event.text);
        logs.see(event);
        if (isFact(event, 'applied')) {
          // Earlier entries are committed too, even if a crash came before they were reported.
          let entry = logs.upTo(event.node, getNumber(event, 'index') - 1);
          for (; entry?.before && !committed.has(entry.text); entry = entry.before)
            committed.set(entry.text, entry.term);
          committed.set(event.text, getNumber(event, 'term'));
        }
        const next = logs.configurations.get(event.text);
        if (isKnown || !next) return null;
        const previous = logs.findConfiguration(logs.of(event.node).before);
        const fail = (why: string): EventCheck =>
          violated(`${event.node} changes the members in ${describeEntry(event)}, but ${why}.`, [
            event.index,
          ]);
        if (previous.text !== null && !committed.has(previous.text))
          return fail('the previous change is not committed');
        if (!isOverlapping(previous.voters, next)) return fail('two quorums could be disjoint');
        const isSingle = previous.voters.outgoing.length + next.outgoing.length === 0;
        if (isSingle && ![...committed.values()].includes(getNumber(event, 'term')))
          return fail('no entry of that term is committed');
        return 'fine';
      },
    };
  });
}

/** It assumes that disks sync at once, because a candidate reports a term before it persists it. */
export function termsIncrease(): Claim {
  return firstBreach(TERMS_INCREASE, 'A server started an election in a higher term', () => {
    const last = new Map<NodeId, { readonly term: number; readonly event: number }>();
    return {
      eventKinds: ['stands'],
      state: () => projectMap(last, ({ term }) => term),
      see(event) {
        const term = readFact(event, 'stands')?.term;
        if (term === undefined) return null;
        const before = last.get(event.node);
        last.set(event.node, { term, event: event.index });
        if (!before || before.term < term) return 'fine';
        const sentence = `${event.node} is a candidate in term ${term} after term ${before.term}.`;
        return violated(sentence, [before.event, event.index]);
      },
    };
  });
}

/** It depends on timing, so a search must keep lease and leader timers from firing. */
export function leaseIsExclusive(): Claim {
  return firstBreach(LEASE_IS_EXCLUSIVE, 'The holder of a lease was the last leader', () => {
    /** The last term that each server won. */
    const wins = new Map<NodeId, { readonly term: number; readonly event: number }>();
    const leases = new Map<NodeId, number>();
    return {
      eventKinds: ['leads', 'holds', 'releases', 'crash'],
      state: () => [projectMap(wins, ({ term }) => term), toKeySet(leases)],
      see(event) {
        const { node, index } = event;
        if (event.kind === 'crash' || isFact(event, 'releases')) leases.delete(node);
        if (isFact(event, 'leads'))
          wins.set(node, { term: getNumber(event, 'term'), event: index });
        else if (isFact(event, 'holds')) leases.set(node, index);
        else return null;
        for (const [holder, since] of leases) {
          const later = [...wins].find(([, { term }]) => (wins.get(holder)?.term ?? 0) < term);
          if (!later) continue;
          const [winner, { term, event: won }] = later;
          const sentence = `${holder} holds a lease, but ${winner} has won term ${term}.`;
          return violated(sentence, toWitness([since, won]));
        }
        return leases.size > 0 ? 'fine' : null;
      },
    };
  });
}

/** The servers' logs, with the configuration that each entry holds. */
class ConfiguredLogs extends Logs {
  /** By the text of their entries. */
  readonly configurations = new Map<string, Voters>();

  constructor(private readonly initial: readonly NodeId[]) {
    super();
  }

  override see(event: TraceEvent): readonly Branch[] {
    // Servers emit their configurations in this shape.
    const configuration = readFact(event, 'appended')?.configuration as Voters | undefined;
    if (configuration) this.configurations.set(event.text, configuration);
    return super.see(event);
  }

  /** Returns a log's latest configuration, and its entry's text unless it is the initial one. */
  findConfiguration(log: Branch | null): { readonly voters: Voters; readonly text: string | null } {
    for (let at = log; at !== null && this.configurations.size > 0; at = at.before) {
      const voters = this.configurations.get(at.text);
      if (voters) return { voters, text: at.text };
    }
    return { voters: { voters: this.initial, outgoing: [] }, text: null };
  }
}

function isViolation(result: EventCheck): boolean {
  return result !== null && result !== 'fine';
}

function isQuorum({ voters, outgoing }: Voters, isIn: (server: NodeId) => boolean): boolean {
  const isMajority = (all: readonly NodeId[]): boolean => all.length < 2 * all.filter(isIn).length;
  return isMajority(voters) && (outgoing.length === 0 || isMajority(outgoing));
}

/** True if the two configurations have voter sets that differ in at most one server. */
function isOverlapping(one: Voters, other: Voters): boolean {
  const listSets = ({ voters, outgoing }: Voters): readonly (readonly NodeId[])[] =>
    outgoing.length > 0 ? [voters, outgoing] : [voters];
  const countExtra = (a: readonly NodeId[], b: readonly NodeId[]): number =>
    a.filter((server) => !b.includes(server)).length;
  return listSets(one).some((a) =>
    listSets(other).some((b) => countExtra(a, b) + countExtra(b, a) <= 1),
  );
}
