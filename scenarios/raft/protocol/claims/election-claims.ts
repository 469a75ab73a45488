/** Claims about elections: candidates, winners, and terms without a leader. */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  serializeState,
  projectMap,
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
  ELECTIONS_ARE_HELD,
  NO_LEADER,
  ONE_LEADER,
  SPLIT_VOTE,
  TWO_LEADERS_IN_A_TERM,
} from './claim-words.ts';
import { electionSafety } from './claims.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { isFact, getNumber } from './facts.ts';

/** Election Safety, under the name used by the lesson that violates it. */
export function twoLeadersInATerm(): Claim {
  return electionSafety(TWO_LEADERS_IN_A_TERM);
}

export function oneLeader(): Claim {
  const wins = (event: TraceEvent) =>
    isFact(event, 'leads') ? holds(describeWin(event), 1, [event.index]) : null;
  return eventually(
    ONE_LEADER,
    statelessObserver(['leads'], wins, { ignoresOtherEvents: true }),
    'There was no leader.',
  );
}

export function noLeader(): Claim {
  return {
    ...NO_LEADER,
    memory: { eventKinds: ['leads'] },
    monitor(onBreach) {
      let broken: Judgement | null = null;
      const terms = new Set<number>();
      return {
        see(event) {
          if (isFact(event, 'stands')) terms.add(getNumber(event, 'term'));
          if (!isFact(event, 'leads')) return;
          const found = violated(describeWin(event), [event.index]);
          broken = keepFirst(broken, found, onBreach);
        },
        state: () => stateUntilDecided(broken, null),
        verdict: () =>
          broken ?? holds(`No server won any of ${count(terms.size, 'term')}.`, terms.size),
      };
    },
  };
}

function describeWin(event: TraceEvent): string {
  return `${event.node} is leader in term ${getNumber(event, 'term')}.`;
}

export function electionsAreHeld(): Claim {
  return {
    ...ELECTIONS_ARE_HELD,
    memory: { eventKinds: ['stands'] },
    monitor() {
      const held = new Map<number, number>();
      return {
        see(event) {
          if (!isFact(event, 'stands')) return;
          const term = getNumber(event, 'term');
          if (!held.has(term)) held.set(term, event.index);
        },
        state: () => held.size > 0,
        verdict(run) {
          const sentence = `There were candidates in ${count(held.size, 'term')}.`;
          if (held.size === 0) return judgeMissingEvent(sentence, run);
          return holds(sentence, held.size, [...held.values()]);
        },
      };
    },
  };
}

export function splitVote(): Claim {
  return {
    ...SPLIT_VOTE,
    memory: { eventKinds: ['stands', 'leads'], isAboutTheEnd: true },
    monitor: () => new SplitVote(),
  };
}

/**
 * Detects a finished term with several candidates and no winner. A term counts as finished once a
 * server is a candidate in a later term, although late votes may still elect a leader for it.
 */
class SplitVote implements Monitor {
  /** The candidacy events of each term, and the terms that were won. */
  private readonly stood = new Map<number, Map<NodeId, number>>();
  private readonly won = new Set<number>();

  see(event: TraceEvent): void {
    if (event.kind !== 'fact') return;
    const term = getNumber(event, 'term');
    if (event.type === 'leads') this.won.add(term);
    if (event.type !== 'stands') return;
    // A server stands twice in a term if a crash loses its write.
    this.stood.set(term, new Map(this.stood.get(term)).set(event.node, event.index));
  }

  state(): Json {
    return serializeState([
      projectMap(this.stood, (one) => one.size > 1 || toKeySet(one)),
      this.won,
    ]);
  }

  verdict(): Judgement {
    const terms = [...this.stood.keys()].sort((a, b) => a - b);
    const [newest = 0] = terms.slice(-1);
    const isSplit = (term: number) => term < newest && !this.won.has(term);
    const split = terms.find((term) => isSplit(term) && this.candidates(term).length > 1);
    if (split === undefined) {
      const sentence = `${count(terms.length, 'election')}, none split.`;
      return holds(terms.length ? sentence : 'No election was held.', terms.length);
    }
    const candidates = this.candidates(split);
    const sentence = `${candidates.length} servers were candidates in term ${split}, and none won.`;
    const next = terms.find((term) => term > split) ?? newest;
    const witness = [...candidates, ...this.candidates(next).slice(0, 1)];
    return violated(
      sentence,
      witness.sort((a, b) => a - b),
      terms.length,
    );
  }

  private candidates(term: number): readonly number[] {
    return [...(this.stood.get(term)?.values() ?? [])];
  }
}
