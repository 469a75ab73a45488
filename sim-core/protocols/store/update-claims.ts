/**
 * Claims about read-modify-write: which updates were lost, and which clients could notice. Versions
 * come from the server's facts, so no claim has to understand what the clients compute.
 */
import {
  holds,
  violated,
  type Claim,
  type ClaimWords,
  type Judgement,
} from '../../checkers/claim.ts';
import { asData, byKey } from '../../checkers/kept.ts';
import { howMany, type Measure } from '../../checkers/measure.ts';
import { aboutTheEnd } from '../../checkers/memory.ts';
import { eachEventually } from '../../checkers/progress/eventually.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Json } from '../../base/json.ts';
import { clientOf } from './authors.ts';
import {
  ATTEMPTS,
  CAS_LOOP_ENDS,
  EVERYBODY_COUNTS,
  EVERY_LOSS_IS_NOTICED,
  LOST_SILENTLY,
  UPDATE_LOST,
} from './claim-words.ts';
import { count } from '../../base/numbers-in-words.ts';
import { fieldOf, isFact, valueOf, versionOf } from './claims.ts';

/** A write that replaced a version its writer had not read before it asked. */
interface Loss {
  readonly writer: string;
  readonly key: string;
  readonly version: number;
  /** Where the writer read, where the other write was committed, where this one was. */
  readonly witness: readonly number[];
  /** Whether what it replaced was again what the writer had read, in another version. */
  readonly cameBack: boolean;
  /** Where the writer noticed, if it did. */
  noticed: number;
}

/** Never: a write replaces a value its writer has not seen. */
export function updateLost(): Claim {
  return aboutLosses(UPDATE_LOST, ({ losses, writes }) => {
    const first = losses[0];
    if (!first) return holds(`${count(writes, 'update')}, none lost.`, writes);
    return violated(sentenceOf(first), first.witness, writes);
  });
}

/** Never: an update is lost, and no client is told. */
export function lostSilently(): Claim {
  return aboutTheEnd(
    aboutLosses(LOST_SILENTLY, ({ losses, writes }) => {
      const silent = losses.find(({ noticed }) => noticed < 0);
      if (silent) return violated(sentenceOf(silent), silent.witness, writes);
      const lost = losses.length === 0 ? 'none lost' : `${losses.length} lost, none silently`;
      return holds(`${count(writes, 'update')}, ${lost}.`, writes);
    }),
  );
}

/** Always: a client that overwrites an unseen update gets a value back that it had not read. */
export function everyLossIsNoticed(): Claim {
  return aboutTheEnd(
    aboutLosses(EVERY_LOSS_IS_NOTICED, ({ losses }) => {
      const silent = losses.find(({ noticed }) => noticed < 0);
      if (silent) return violated(`${sentenceOf(silent)} It never saw that.`, silent.witness);
      const seen = losses.map(({ noticed }) => noticed);
      return holds(`${count(losses.length, 'update')} lost, each noticed.`, losses.length, seen);
    }),
  );
}

function sentenceOf({ writer, key, version }: Loss): string {
  const replaced = `${writer} replaced version ${version - 1} of ${key}`;
  return `${replaced} and had read version ${version - 2} or an older one.`;
}

export interface LossCounts {
  readonly losses: readonly Loss[];
  /** Writes that succeeded. */
  readonly writes: number;
}

/** A claim about the writes that replaced what their writers had not seen. */
export function aboutLosses(words: ClaimWords, verdict: (tally: LossCounts) => Judgement): Claim {
  return {
    ...words,
    memory: { looksAt: ['read', 'committed', 'noticed'] },
    monitor() {
      const losses = new Losses();
      return {
        see: (event) => losses.see(event),
        kept: () => losses.kept(),
        verdict: () => verdict(losses),
      };
    },
  };
}

class Losses implements LossCounts {
  readonly losses: Loss[] = [];
  writes = 0;
  /** By client and key: what it has read, and in which request. */
  private readonly seen = new Map<string, { request: string; version: number; event: number }[]>();
  /** By key: the last commit. */
  private readonly commits = new Map<string, { version: number; event: number }>();
  /** By key and version; what was there at the start is not known. */
  private readonly contents = new Map<string, Json>();

  see(event: TraceEvent): void {
    if (isFact(event, 'read')) this.read(event);
    if (isFact(event, 'committed')) this.commit(event);
    if (isFact(event, 'noticed')) this.notice(event);
  }

  kept(): Json {
    // A write rests on the last read of another request than its own.
    const seen = byKey(this.seen, (reads) => {
      const last = reads.at(-1);
      const before = reads.findLast(({ request }) => request !== last?.request);
      return [last?.request, last?.version, before?.version];
    });
    const losses = this.losses.map(
      ({ writer, key, cameBack, noticed }) => `${writer} ${key} ${cameBack} ${noticed >= 0}`,
    );
    return asData([seen, this.contents, new Set(losses)]);
  }

  private read(event: TraceEvent): void {
    const id = `${clientOf(event.request)} ${fieldOf(event, 'key')}`;
    const reads = this.seen.get(id) ?? [];
    reads.push({ request: event.request, version: versionOf(event), event: event.index });
    this.seen.set(id, reads);
  }

  private commit(event: TraceEvent): void {
    this.writes++;
    const key = fieldOf(event, 'key');
    const version = versionOf(event);
    const before = this.commits.get(key);
    this.commits.set(key, { version, event: event.index });
    this.contents.set(`${key} ${version}`, valueOf(event));
    const reads = this.seen.get(`${clientOf(event.request)} ${key}`) ?? [];
    const basis = reads.filter(({ request }) => request !== event.request).at(-1);
    if (!basis || basis.version >= version - 1) return;
    const witness = [basis.event, ...(before ? [before.event] : []), event.index];
    const seen = this.contents.get(`${key} ${basis.version}`);
    const cameBack = seen !== undefined && seen === this.contents.get(`${key} ${version - 1}`);
    const writer = clientOf(event.request);
    this.losses.push({ writer, key, version, witness, cameBack, noticed: -1 });
  }

  private notice(event: TraceEvent): void {
    const about = fieldOf(event, 'about');
    const own = this.losses.filter(
      ({ writer, key, noticed }) => writer === event.node && key === about && noticed < 0,
    );
    for (const loss of own) loss.noticed = event.index;
  }
}

const WRITES = ['update', 'get_update', 'compare_and_swap'];

/** Eventually: every client has a write answered with ok. */
export function everybodyCounts(clients: readonly string[]): Claim {
  return incrementsEnd(EVERYBODY_COUNTS, clients);
}

/** Eventually: every client's loop ends. */
export function casLoopEnds(clients: readonly string[]): Claim {
  return incrementsEnd(CAS_LOOP_ENDS, clients);
}

function incrementsEnd(words: ClaimWords, clients: readonly string[]): Claim {
  return eachEventually(words, clients, () => ({
    shows: ({ name, outcome }) => WRITES.includes(name) && outcome === 'ok',
    fine: () => 'Every client got its increment in.',
    otherwise: (who) => `${who} never got an increment in.`,
  }));
}

/** Those that are refused count as well. */
export function attempts(): Measure {
  return howMany(ATTEMPTS, ({ kind, type }) => kind === 'begin' && WRITES.includes(type));
}
