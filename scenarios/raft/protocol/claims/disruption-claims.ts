/**
 * Claims about leaders that some servers cannot hear: a healthy leader is deposed, leaders change
 * endlessly, or a leader without a majority never steps down.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { formatRoundedTime, ms, seconds, type Micros } from '../../../../sim-core/base/time.ts';
import {
  holds,
  violated,
  type Claim,
  type Judgement,
  type Monitor,
  type RunEnd,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { stateUntilDecided, toKeySet } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import type { Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { NEEDS_TIME } from '../../../../sim-core/checkers/claims/memory.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  COMMITS_WITH_BROKEN_CONNECTIONS,
  HEALTHY_LEADER_DEPOSED,
  LEADS_FOREVER_WITHOUT_A_MAJORITY,
  NEW_LEADERS,
  NO_LEADER_LASTS,
} from './claim-words.ts';
import { getField, isFact, getNumber } from './facts.ts';

/** @param disturber the server that lost contact with the leader or was removed */
export function healthyLeaderDeposed(disturber: NodeId): Claim {
  return {
    ...HEALTHY_LEADER_DEPOSED,
    memory: NEEDS_TIME,
    monitor: () => new HealthyLeaderDeposed(disturber),
  };
}

interface TermEvent {
  readonly node: NodeId;
  readonly term: number;
  readonly event: number;
}

/** A server follows a leader for this long after acknowledging it: two heartbeats. */
const FOLLOWS_FOR = ms(100);

class HealthyLeaderDeposed implements Monitor {
  readonly eventKinds = ['stands', 'leads', 'resigns', 'crash', 'send'] as const;
  private leader: TermEvent | null = null;
  /** The latest election that each server started. */
  private readonly stood = new Map<NodeId, TermEvent>();
  /** The time at which each server last acknowledged the leader, unless it has crashed since. */
  private readonly acknowledged = new Map<NodeId, number>();
  /** Terms in which the disturber got the vote or pre-vote of a server that had lost the leader. */
  private readonly supported = new Set<number>();
  private led = 0;
  private broken: Judgement | null = null;

  constructor(private readonly disturber: NodeId) {}

  see(event: TraceEvent): void {
    if (event.kind === 'crash' && event.node === this.leader?.node) this.leader = null;
    if (event.kind === 'crash') this.acknowledged.delete(event.node);
    if (event.kind === 'send') this.send(event);
    if (event.kind !== 'fact') return;
    const { node, index } = event;
    const termEvent = { node, term: getNumber(event, 'term'), event: index };
    if (event.type === 'stands') this.stood.set(node, termEvent);
    if (event.type === 'leads' && node !== this.disturber) {
      this.leader = termEvent;
      this.led++;
    }
    if (event.type === 'resigns' && node === this.leader?.node) this.resign(this.leader, index);
  }

  verdict(): Judgement {
    if (this.broken) return { ...this.broken, premises: this.led };
    const sentence = `${this.disturber} deposed no leader that the others followed.`;
    return holds(this.led ? sentence : 'There was no leader.', this.led);
  }

  private send(event: TraceEvent): void {
    const { node, peer, at } = event;
    if (peer === this.leader?.node && getField(event, 'success') !== null)
      this.acknowledged.set(node, at);
    if (peer !== this.disturber || getField(event, 'voteGranted') !== true) return;
    const isFollowing = at - (this.acknowledged.get(node) ?? -Infinity) <= FOLLOWS_FOR;
    if (isFollowing || node === this.leader?.node) return;
    this.supported.add(Number(getField(event, 'nextTerm') ?? getField(event, 'term')));
  }

  /**
   * Handles a leader that steps down. This is a violation only if the disruptive server was the
   * only candidate in a later term, and none of its voters had lost the leader too.
   */
  private resign(leader: TermEvent, event: number): void {
    this.leader = null;
    const later = [...this.stood.values()].filter(({ term }) => leader.term < term);
    const [by, ...others] = later;
    if (by?.node !== this.disturber || others.length > 0 || this.supported.has(by.term)) return;
    const sentence = `${by.node} started term ${by.term}, and ${leader.node} stepped down.`;
    const witness = [leader.event, by.event, event].sort((a, b) => a - b);
    this.broken ??= violated(sentence, witness);
  }
}

/** @param longEnough minimum tenure of a stable leader */
export function noLeaderLasts(longEnough: Micros): Claim {
  return { ...NO_LEADER_LASTS, memory: NEEDS_TIME, monitor: () => new NoLeaderLasts(longEnough) };
}

class NoLeaderLasts implements Monitor {
  readonly eventKinds = ['partition', 'crash', 'stands', 'leads', 'resigns'] as const;
  /**
   * The time at which each current leader was elected, or at which links last broke if that is
   * later.
   */
  private readonly since = new Map<NodeId, number>();
  private broke: number | null = null;
  private elected: number[] = [];
  private lasting: NodeId | null = null;
  private hasCampaigned = false;
  private last = 0;

  constructor(private readonly longEnough: Micros) {}

  see(event: TraceEvent): void {
    const { node, at, index } = event;
    this.last = at;
    if (event.kind === 'partition') this.breakAt(at, index);
    if (event.kind === 'crash' || isFact(event, 'resigns')) this.end(node);
    if (isFact(event, 'stands') || isFact(event, 'leads')) this.hasCampaigned = true;
    if (!isFact(event, 'leads')) return;
    this.since.set(node, at);
    if (this.broke !== null) this.elected.push(index);
  }

  verdict({ lastEventAt }: RunEnd): Judgement {
    const last = lastEventAt ?? this.last;
    const current = [...this.since].find(([, since]) => last - since >= this.longEnough);
    const lasting = this.lasting ?? current?.[0];
    if (this.broke === null) return holds('No link broke.', 0);
    if (!this.hasCampaigned) return holds('No server started an election.', 0);
    if (lasting) return holds(`${lasting} stayed leader for long enough.`, 1);
    if (this.elected.length === 0 && this.since.size > 0)
      return holds('The run ended before the leader could last or fail.', 0);
    const leaders = count(this.elected.length, 'new leader');
    const sentence =
      this.elected.length === 0
        ? 'No leader was elected after the last link broke.'
        : `${leaders} since the links broke, and none led for long enough.`;
    // Three elections are enough to show the pattern.
    return violated(sentence, [this.broke, ...this.elected.slice(0, 3)]);
  }

  private breakAt(at: number, index: number): void {
    for (const node of this.since.keys()) this.since.set(node, at);
    this.broke = index;
    this.elected = [];
    this.lasting = null;
  }

  private end(node: NodeId): void {
    const since = this.since.get(node);
    this.since.delete(node);
    if (since !== undefined && this.last - since >= this.longEnough) this.lasting ??= node;
  }
}

/** Counts the elections that are won in the ten seconds from `since`. */
export function newLeaders(since: Micros): Measure {
  const until = since + seconds(10);
  return {
    ...NEW_LEADERS,
    gauge() {
      let leaders = 0;
      return {
        eventKinds: ['leads'],
        see(event) {
          if (isFact(event, 'leads') && since <= event.at && event.at <= until) leaders++;
        },
        value({ at, isAtRest }) {
          if (at < since) return null;
          return at >= until || isAtRest ? leaders : `${count(leaders, 'leader')} so far`;
        },
      };
    },
  };
}

/** @param longer a duration that no commit exceeds, even in the worst case */
export function leadsForeverWithoutAMajority(longer: Micros): Claim {
  return {
    ...LEADS_FOREVER_WITHOUT_A_MAJORITY,
    memory: NEEDS_TIME,
    monitor: () => new LeadsForever(longer),
  };
}

interface Leadership extends TermEvent {
  /**
   * The event that appended each of the leader's uncommitted entries, by entry text, oldest first.
   */
  readonly open: Map<string, TraceEvent>;
}

class LeadsForever implements Monitor {
  readonly eventKinds = ['crash', 'leads', 'resigns', 'appended', 'applied'] as const;
  private readonly leaders = new Map<NodeId, Leadership>();
  private led = 0;
  private last = 0;

  constructor(private readonly longer: Micros) {}

  see(event: TraceEvent): void {
    const { node, index, type, text } = event;
    this.last = event.at;
    if (event.kind === 'crash') this.leaders.delete(node);
    if (event.kind !== 'fact') return;
    if (type === 'resigns') this.leaders.delete(node);
    if (type === 'leads') {
      this.led++;
      this.leaders.set(node, {
        node,
        term: getNumber(event, 'term'),
        event: index,
        open: new Map(),
      });
    }
    if (type === 'appended') this.leaders.get(node)?.open.set(text, event);
    if (type === 'applied') for (const { open } of this.leaders.values()) open.delete(text);
  }

  verdict({ lastEventAt }: RunEnd): Judgement {
    this.last = lastEventAt ?? this.last;
    for (const { node, open, event } of this.leaders.values()) {
      const [oldest] = open.values();
      const waited = oldest ? this.last - oldest.at : 0;
      if (!oldest || waited <= this.longer) continue;
      const since = `${formatRoundedTime(waited)} for entry ${getNumber(oldest, 'index')}`;
      const sentence = `${node} is still leader at the end and has waited ${since}.`;
      return violated(sentence, [event, oldest.index], this.led);
    }
    return holds('No server stayed leader without a majority.', this.led);
  }
}

export function commitsWithBrokenConnections(): Claim {
  return {
    ...COMMITS_WITH_BROKEN_CONNECTIONS,
    memory: { eventKinds: ['partition', 'begin', 'executed'] },
    monitor: () => new CommitsWithBrokenConnections(),
  };
}

class CommitsWithBrokenConnections implements Monitor {
  readonly eventKinds = ['partition', 'begin', 'executed'] as const;
  private broke: number | null = null;
  private readonly sent = new Map<string, number>();
  private found: Judgement | null = null;

  see(event: TraceEvent): void {
    const { kind, index, request } = event;
    if (kind === 'partition') {
      this.broke = index;
      this.sent.clear();
      this.found = null;
    }
    if (kind === 'begin' && this.broke !== null) this.sent.set(request, index);
    if (!isFact(event, 'executed')) return;
    const begun = this.sent.get(String(getField(event, 'request')));
    if (begun === undefined) return;
    this.found ??= holds(
      `${event.node} executed a command that was sent after the links broke.`,
      1,
      [begun, index],
    );
  }

  state(): Json {
    return stateUntilDecided(this.found, [this.broke !== null, toKeySet(this.sent)]);
  }

  verdict(run: RunEnd): Judgement {
    if (this.found) return { ...this.found, premises: this.sent.size };
    if (this.sent.size === 0) return holds('No command was sent after a link broke.', 0);
    const [first = 0] = this.sent.values();
    const sentence = `${count(this.sent.size, 'command')} sent after the break, none executed.`;
    return judgeMissingEvent(sentence, run, { witness: [first], premises: this.sent.size });
  }
}
