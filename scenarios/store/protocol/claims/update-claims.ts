/**
 * Claims about read-modify-write: lost updates, and whether clients can detect them. Versions come
 * from the server's facts, so the claims do not depend on what the clients compute.
 */
import {
  holds,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { serializeState, projectMap } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { eventCount, type Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { checkedAtEnd } from '../../../../sim-core/checkers/claims/memory.ts';
import { eachEventually } from '../../../../sim-core/checkers/progress/eventually.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { getClient, getSession } from './authors.ts';
import {
  ATTEMPTS,
  CAS_LOOP_ENDS,
  EVERYBODY_COUNTS,
  EVERY_LOSS_IS_NOTICED,
  LOST_SILENTLY,
  UPDATE_LOST,
} from './words/claim-words.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import { getField, isFact, getValue, getVersion } from './claims.ts';

/** A write that overwrote a version that its writer had not read. */
interface Loss {
  readonly writer: string;
  readonly key: string;
  readonly version: number;
  /** Event indexes of the writer's read, the other commit and this commit. */
  readonly witness: readonly number[];
  /** True if the overwritten value equals the one the writer read, in a later version (ABA). */
  readonly isAba: boolean;
  /** The value written, and the value that it replaced. */
  readonly value: Json;
  readonly overwritten: Json;
  /** Event index at which the writer noticed the loss, or -1. */
  noticed: number;
}

/** No write overwrites a value that its writer has not read. */
export function updateLost(): Claim {
  return aboutLosses(UPDATE_LOST, ({ losses, writes }, onBreach) => {
    const describe = (loss: Loss) => violated(describeLoss(loss), loss.witness, writes);
    return (
      reportFirst(losses, onBreach, describe) ??
      holds(`${count(writes, 'update')}, none lost.`, writes)
    );
  });
}

/** No update is lost without a client noticing. */
export function lostSilently(): Claim {
  return checkedAtEnd(
    aboutLosses(LOST_SILENTLY, ({ losses, writes }) => {
      const silent = losses.find(({ noticed }) => noticed < 0);
      if (silent) return violated(describeLoss(silent), silent.witness, writes);
      const lost = losses.length === 0 ? 'none lost' : `${losses.length} lost, none silently`;
      return holds(`${count(writes, 'update')}, ${lost}.`, writes);
    }),
  );
}

/** A client that overwrites an unread update gets that value back. */
export function everyLossIsNoticed(): Claim {
  return checkedAtEnd(
    aboutLosses(EVERY_LOSS_IS_NOTICED, ({ losses }) => {
      const silent = losses.find(({ noticed }) => noticed < 0);
      if (silent) return violated(`${describeLoss(silent)} It never noticed.`, silent.witness);
      const seen = losses.map(({ noticed }) => noticed);
      return holds(`${count(losses.length, 'update')} lost, each noticed.`, losses.length, seen);
    }),
  );
}

function describeLoss({ writer, key, version }: Loss): string {
  return `${writer} overwrote version ${version - 1} of ${key} without having read it.`;
}

export interface LossCounts {
  readonly losses: readonly Loss[];
  /** Number of successful writes. */
  readonly writes: number;
}

/** Creates a claim about writes that overwrote an unread version. */
export function aboutLosses(
  words: ClaimInfo,
  verdict: (tally: LossCounts, onBreach?: BreachListener) => Judgement,
): Claim {
  return {
    ...words,
    memory: { eventKinds: ['read', 'committed', 'noticed'] },
    monitor(onBreach) {
      const losses = new Losses();
      return {
        see: (event) => losses.see(event),
        state: () => losses.state(),
        verdict: () => verdict(losses, onBreach),
      };
    },
  };
}

class Losses implements LossCounts {
  readonly losses: Loss[] = [];
  writes = 0;
  /** Each session's reads of each key, with their requests. */
  private readonly seen = new Map<string, { request: string; version: number; event: number }[]>();
  /** The last commit of each key. */
  private readonly commits = new Map<string, { writer: string; event: number }>();
  /** Values by key and version. Initial values are not known. */
  private readonly contents = new Map<string, Json>();

  see(event: TraceEvent): void {
    if (isFact(event, 'read')) this.read(event);
    if (isFact(event, 'committed')) this.commit(event);
    if (isFact(event, 'noticed')) this.notice(event);
  }

  state(): Json {
    // A write is based on the last read made by a different request.
    const seen = projectMap(this.seen, (reads) => {
      const last = reads.at(-1);
      const before = reads.findLast(({ request }) => request !== last?.request);
      return [last?.request, last?.version, before?.version];
    });
    const losses = this.losses.map(
      ({ writer, key, version, isAba, noticed }) =>
        `${writer} ${key} ${version} ${isAba} ${noticed >= 0}`,
    );
    const writers = projectMap(this.commits, ({ writer }) => writer);
    return serializeState([seen, this.contents, writers, new Set(losses)]);
  }

  private read(event: TraceEvent): void {
    const id = getReadKey(event);
    const reads = this.seen.get(id) ?? [];
    reads.push({ request: event.request, version: getVersion(event), event: event.index });
    this.seen.set(id, reads);
  }

  private commit(event: TraceEvent): void {
    this.writes++;
    const key = getField(event, 'key');
    const version = getVersion(event);
    const before = this.commits.get(key);
    const writer = getClient(event.request);
    const value = getValue(event);
    const overwritten = this.contents.get(`${key} ${version - 1}`) ?? null;
    this.commits.set(key, { writer, event: event.index });
    this.contents.set(`${key} ${version}`, value);
    // A retry or a duplicate that replaces its own first execution loses nothing.
    if (before?.writer === writer && overwritten === value) return;
    const reads = this.seen.get(getReadKey(event)) ?? [];
    const basis = reads.filter(({ request }) => request !== event.request).at(-1);
    if (!basis || basis.version >= version - 1) return;
    const witness = [basis.event, ...(before ? [before.event] : []), event.index];
    const seen = this.contents.get(`${key} ${basis.version}`);
    const cameBack = seen !== undefined && seen === overwritten;
    this.losses.push({
      writer,
      key,
      version,
      witness,
      isAba: cameBack,
      value,
      overwritten,
      noticed: -1,
    });
  }

  private notice(event: TraceEvent): void {
    const about = getField(event, 'about');
    const own = this.losses.filter(
      ({ writer, key, noticed }) => writer === event.node && key === about && noticed < 0,
    );
    for (const loss of own) loss.noticed = event.index;
  }
}

function getReadKey(event: TraceEvent): string {
  const { request } = event;
  return `${getSession({ node: getClient(request), request })} ${getField(event, 'key')}`;
}

const WRITES = ['update', 'get_update', 'compare_and_swap'];

/** Every client eventually has a write acknowledged. */
export function everybodyCounts(clients: readonly string[]): Claim {
  return incrementsEnd(EVERYBODY_COUNTS, clients);
}

/** Every client's retry loop eventually ends. */
export function casLoopEnds(clients: readonly string[]): Claim {
  return incrementsEnd(CAS_LOOP_ENDS, clients);
}

function incrementsEnd(words: ClaimInfo, clients: readonly string[]): Claim {
  return eachEventually(words, clients, () => ({
    shows: ({ name, outcome }) => WRITES.includes(name) && outcome === 'ok',
    fine: () => 'Every client wrote its increment.',
    otherwise: (who) => `${who} never had an increment acknowledged.`,
  }));
}

/** Counts rejected attempts too. */
export function attempts(): Measure {
  return eventCount(ATTEMPTS, ({ kind, type }) => kind === 'begin' && WRITES.includes(type));
}
