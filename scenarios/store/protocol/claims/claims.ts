/**
 * Claims about an entry store and its clients. The claims about conflicts come from the wrpme
 * manual, "Concurrency": "the problem is operating without realizing that there was a conflict".
 */
import { exactlyOnce } from '../../../../sim-core/checkers/exactly-once.ts';
import {
  holds,
  keepFirst,
  violated,
  type BreachListener,
  type Claim,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  createHistoryRecorder,
  type HistoryOperation,
} from '../../../../sim-core/checkers/histories/history.ts';
import {
  serializeState,
  projectMap,
  stateUntilDecided,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { linearizable } from '../../../../sim-core/checkers/linearizability/linearizable.ts';
import { longestWait, type Measure } from '../../../../sim-core/checkers/claims/measure.ts';
import { toAnyModel } from '../../../../sim-core/checkers/models/all.ts';
import { entryStore } from '../../../../sim-core/checkers/models/entry-store.ts';
import {
  eachEventually,
  eventually,
  onOperationEnd,
} from '../../../../sim-core/checkers/progress/eventually.ts';
import { sessionGuarantees } from '../../../../sim-core/checkers/sessions/claims.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  BOTH_READ_BACK,
  CONFLICT_REFUSED,
  EXACTLY_ONCE,
  ONE_SUCCESSFUL_PUT,
  OVERWRITES_ONLY_WHAT_IT_SAW,
  READS_THE_NEWEST,
  SESSION_GUARANTEES_HOLD,
  SILENT_CONFLICT,
  STORE_IS_LINEARIZABLE,
  WAIT_FOR_PUT,
} from './words/claim-words.ts';

/** @param contents initial values of the entries */
export function storeIsLinearizable(contents: Readonly<Record<string, string>>): Claim {
  return linearizable(STORE_IS_LINEARIZABLE, toAnyModel(entryStore), { initial: contents });
}

/**
 * Violated if a call is lost or executed twice. There is only one server, so any repeated execution
 * is a duplicate.
 */
export function callsAreExactlyOnce(): Claim {
  return exactlyOnce(EXACTLY_ONCE, 'anywhere');
}

/**
 * Checks the session guarantees, such as read-your-writes. Versions are counted per alias (key).
 */
export function sessionGuaranteesHold(): Claim {
  return sessionGuarantees(SESSION_GUARANTEES_HOLD);
}

/** Violated if two puts of an alias succeed with no removal committed in between. */
export function oneSuccessfulPutPerAlias(): Claim {
  return {
    ...ONE_SUCCESSFUL_PUT,
    memory: { eventKinds: ['begin', 'end', 'committed'] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      const removals = new Map<string, number>();
      const lives = new Map<string, number>();
      const holder = new Map<string, HistoryOperation>();
      let puts = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const key = getField(event, 'key');
          if (isRemoval(event)) removals.set(key, (removals.get(key) ?? 0) + 1);
          else if (isFact(event, 'committed')) lives.set(event.request, removals.get(key) ?? 0);
          const put = history.see(event);
          if (put?.name !== 'put') return;
          puts++;
          if (put.outcome !== 'ok') return;
          const life = `${put.key} ${lives.get(put.request) ?? 0}`;
          const first = holder.get(life);
          if (first) violation = keepFirst(violation, twoPuts(first, put, puts), onBreach);
          holder.set(life, put);
        },
        state: () =>
          stateUntilDecided(violation, [
            history,
            removals,
            projectMap(lives, (life) => life || undefined),
            toKeySet(holder),
          ]),
        verdict: () => violation ?? holds(describePuts(puts), puts),
      };
    },
  };
}

function describePuts(puts: number): string {
  return puts === 0
    ? 'There was no put.'
    : `${count(puts, 'put')}, at most one successful per key.`;
}

function twoPuts(first: HistoryOperation, second: HistoryOperation, puts: number): Judgement {
  const both = `${first.node} and ${second.node}`;
  const sentence =
    first.node === second.node
      ? `${first.node} put ${first.key} successfully twice.`
      : `${both} both put ${first.key} successfully.`;
  return violated(sentence, [first.ended, second.ended], puts);
}

/**
 * Violated if a read contradicts the reader's current belief. Clients record their beliefs as
 * facts: after an ok, a client believes that its value is stored until a reply says otherwise.
 */
export function silentConflict(): Claim {
  return {
    ...SILENT_CONFLICT,
    memory: { eventKinds: ['begin', 'end', 'believes', 'noticed', 'crash'] },
    monitor(onBreach) {
      const beliefs = gatherBeliefs();
      const history = createHistoryRecorder();
      const commits = new Map<string, number>();
      let reads = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          beliefs.see(event);
          if (isFact(event, 'committed')) {
            commits.set(`${getField(event, 'key')}=${getField(event, 'value')}`, event.index);
          }
          const read = history.see(event);
          if (read?.name !== 'get' || read.outcome !== 'ok') return;
          const belief = beliefs.of(read.node, read.key);
          if (!belief) return;
          reads++;
          if (belief.value === read.value) return;
          const overwritten = commits.get(`${read.key}=${String(read.value)}`);
          violation = keepFirst(violation, contradicted(read, belief, overwritten), onBreach);
        },
        state: () => stateUntilDecided(violation, [history, beliefs]),
        verdict: () => violation ?? holds(describeReads(reads), reads),
      };
    },
  };
}

function describeReads(reads: number): string {
  return reads === 0
    ? 'No client read the entry after its own successful write.'
    : `${count(reads, 'read')} returned the value that the client expected.`;
}

function contradicted(
  read: HistoryOperation,
  belief: Belief,
  overwritten: number | undefined,
): Judgement {
  const { node, key, value } = read;
  const seen = String(value);
  const believed = String(belief.value);
  const surprise = `${node} read ${seen} after its own write of ${believed} succeeded`;
  const sentence = `${surprise}. It had not been told that ${key} had changed.`;
  const between = overwritten === undefined ? [] : [overwritten];
  const witness = [belief.event, ...between, read.ended].sort((a, b) => a - b);
  return violated(sentence, witness);
}

interface Belief {
  readonly value: Json;
  readonly event: number;
}

function gatherBeliefs() {
  const beliefs = new Map<string, Belief>();
  const forget = (node: string) => {
    for (const id of beliefs.keys()) if (id.startsWith(`${node} `)) beliefs.delete(id);
  };
  return {
    see(event: TraceEvent): void {
      if (event.kind === 'crash') forget(event.node);
      const id = `${event.node} ${getField(event, 'about')}`;
      if (isFact(event, 'noticed')) beliefs.delete(id);
      if (!isFact(event, 'believes')) return;
      beliefs.set(id, { value: getValue(event), event: event.index });
    },
    state: () => serializeState(projectMap(beliefs, ({ value }) => value)),
    of: (node: string, about: string) => beliefs.get(`${node} ${about}`),
  };
}

export function conflictRefused(): Claim {
  const evidence = onOperationEnd(({ error, node, name, key, ended }) => {
    if (error !== 'alias_already_exists' && error !== 'unmatched_content') return null;
    const reason = error === 'unmatched_content' ? 'the value did not match' : 'the key existed';
    return holds(`${node}'s ${name} of ${key} was rejected because ${reason}.`, 1, [ended]);
  });
  return eventually(CONFLICT_REFUSED, evidence, 'No call returned a conflict error.');
}

export function overwritesOnlyWhatItSaw(): Claim {
  return {
    ...OVERWRITES_ONLY_WHAT_IT_SAW,
    memory: { eventKinds: ['begin', 'end'] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      let swaps = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const swap = history.see(event);
          if (swap?.name !== 'compare_and_swap' || swap.outcome !== 'ok') return;
          swaps++;
          const { node, args, value } = swap;
          if (args['comparand'] === value) return;
          const replaced = String(value);
          const compared = String(args['comparand']);
          const sentence = `${node} overwrote ${replaced} but had compared with ${compared}.`;
          violation = keepFirst(violation, violated(sentence, [swap.ended]), onBreach);
        },
        state: () => stateUntilDecided(violation, history),
        verdict: () =>
          violation ??
          holds(`${count(swaps, 'swap')} succeeded, each on its expected value.`, swaps),
      };
    },
  };
}

/**
 * Violated if a get returns an older version than one that was acknowledged before the get began.
 * Versions come from the server's facts.
 */
export function readsTheNewest(): Claim {
  return {
    ...READS_THE_NEWEST,
    memory: { eventKinds: ['begin', 'end', 'committed', 'read'] },
    monitor: (onBreach) => new NewestMonitor(onBreach),
  };
}

class NewestMonitor implements Monitor {
  private readonly history = createHistoryRecorder();
  /** The version that each request wrote or read. */
  private readonly wrote = new Map<string, number>();
  private readonly read = new Map<string, number>();
  /**
   * `newest` has the newest acknowledged version of each key. `floors` has, for each request, the
   * newest acknowledged version when that request began.
   */
  private readonly newest = new Map<string, number>();
  private readonly floors = new Map<string, number>();
  private reads = 0;
  private broken: Judgement | null = null;

  constructor(private readonly onBreach?: BreachListener) {}

  see(event: TraceEvent): void {
    if (isFact(event, 'committed')) this.wrote.set(event.request, getVersion(event));
    if (isFact(event, 'read')) this.read.set(event.request, getVersion(event));
    const ended = this.history.see(event);
    if (event.kind === 'begin') {
      this.floors.set(event.request, this.newest.get(getField(event, 'key')) ?? 0);
    }
    if (ended?.outcome !== 'ok') return;
    const wrote = this.wrote.get(ended.request) ?? 0;
    this.newest.set(ended.key, Math.max(this.newest.get(ended.key) ?? 0, wrote));
    if (ended.name === 'get') this.compare(ended);
  }

  state(): Json {
    const { history, wrote, read, newest, floors } = this;
    return stateUntilDecided(this.broken, [history, wrote, read, newest, floors]);
  }

  verdict(): Judgement {
    return (
      this.broken ??
      holds(
        `${count(this.reads, 'get')} returned a value, and none missed an acknowledged write.`,
        this.reads,
      )
    );
  }

  private compare({ node, key, request, value, ended }: HistoryOperation): void {
    this.reads++;
    const version = this.read.get(request) ?? 0;
    if (version >= (this.floors.get(request) ?? 0)) return;
    const sentence = `${node} read ${String(value)} after a newer ${key} had been acknowledged.`;
    this.broken = keepFirst(this.broken, violated(sentence, [ended]), this.onBreach);
  }
}

export function waitForPut(): Measure {
  return longestWait(WAIT_FOR_PUT, ({ type }) => type === 'put');
}

/** @param clients the nodes that must write and, after the reply, read */
export function bothClientsReadBack(clients: readonly string[]): Claim {
  return eachEventually(BOTH_READ_BACK, clients, () => {
    const wrote = new Set<string>();
    return {
      shows({ node, name, outcome }) {
        if (outcome === 'info') return false;
        if (name !== 'get') wrote.add(node);
        return name === 'get' && outcome === 'ok' && wrote.has(node);
      },
      state: () => wrote,
      fine: () => 'Every client read the entry after its write.',
      otherwise: (who) => `${who} never read the entry back.`,
    };
  });
}

// Helpers shared by several claims.

export function isFact(event: TraceEvent, name: string): boolean {
  return event.kind === 'fact' && event.type === name;
}

/** Returns a field of the event's data as a string, or '' if it is missing. */
export function getField({ data }: TraceEvent, field: string): string {
  if (typeof data !== 'object' || data === null) return '';
  const value = (data as { readonly [field: string]: Json })[field];
  return value === undefined || value === null ? '' : String(value);
}

/** Returns a fact's value, or null if the entry was removed. */
export function getValue({ data }: TraceEvent): Json {
  return (data as { readonly value?: Json }).value ?? null;
}

export function getVersion(event: TraceEvent): number {
  return Number(getField(event, 'version'));
}

function isRemoval(event: TraceEvent): boolean {
  return isFact(event, 'committed') && getValue(event) === null;
}
