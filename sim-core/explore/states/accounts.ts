/** Budget accounting. The amount of each budget that a run has spent is one piece of its state. */
import { getItem } from '../../base/checked.ts';
import { mayGoDown, type DownLimit } from '../../conventions/down-limits.ts';
import { getMaxTimeouts, type Budgets } from '../../lesson/budgets.ts';
import type { CrashLimit } from '../../lesson/derived-model.ts';
import { ValueMap, type Values } from './values.ts';

/** `FREE` is the account of a move that costs nothing. `USED_UP` marks an exhausted budget. */
export const FREE = -1;
export const USED_UP = -1;

type Counts = { readonly [key: string]: number };

/**
 * A budget for one kind of move. `pay` returns the new counts, or null if the move is not allowed.
 */
interface Account {
  readonly name: string;
  /** `losses`, `duplicates`, `node/part/timer`, or '' for crashes and partitions. */
  readonly budget: string;
  readonly pay: (counts: Counts) => Counts | null;
}

interface Spending {
  readonly counts: Counts;
  /** Indexed by account: the value number of the spending after one more move. */
  readonly after: number[];
  outages?: number;
}

export class Accounts {
  readonly nothing: number;
  private readonly accounts: Account[] = [];
  private readonly known = new ValueMap<Spending>();

  constructor(
    private readonly values: Values,
    private readonly budgets: Budgets,
    private readonly crashLimits: readonly CrashLimit[] = [],
    private readonly downLimits: readonly DownLimit[] = [],
  ) {
    this.nothing = this.valueOf({});
  }

  /** Returns the account for this kind of fault. */
  of(faults: 'losses' | 'duplicates'): number {
    return this.account(faults, faults, (counts) =>
      increment(counts, faults, this.budgets[faults]),
    );
  }

  ofCrash(node: string): number {
    return this.account(`crash ${node}`, '', (counts) => {
      if (!mayGoDown(this.downLimits, node, (one) => `down ${one}` in counts)) return null;
      const next = increment({ ...counts, [`down ${node}`]: 1 }, 'crashes', this.budgets.crashes);
      if (next === null || this.crashLimits.length === 0) return next;
      const all = { ...next, [`crashed ${node}`]: (next[`crashed ${node}`] ?? 0) + 1 };
      const isExceeded = ({ nodes, max }: CrashLimit): boolean =>
        nodes.reduce((sum, one) => sum + (all[`crashed ${one}`] ?? 0), 0) > max;
      return this.crashLimits.some(isExceeded) ? null : all;
    });
  }

  /**
   * Returns the account for a restart. It allows restarting only a node that was crashed from the
   * crash budget, because a scripted crash may be permanent.
   */
  ofRestart(node: string): number {
    return this.account(`restart ${node}`, '', ({ [`down ${node}`]: isDown, ...others }) => {
      return isDown ? others : null;
    });
  }

  ofPartition(): number {
    return this.account('partition', '', (counts) =>
      increment({ ...counts, partitioned: 1 }, 'partitions', this.budgets.partitions ?? 0),
    );
  }

  /** Only a partition from the budget may be healed, because a scripted one may be permanent. */
  ofHeal(): number {
    return this.account('heal', '', ({ partitioned, ...others }) => (partitioned ? others : null));
  }

  /** Any number of connections may time out during a partition from the budget. */
  ofStall(): number {
    return this.account('stall', '', (counts) => (counts['partitioned'] ? counts : null));
  }

  /**
   * @param timer `part/timer`
   * @param key each key has its own count
   */
  ofTimer(node: string, timer: string, key: string): number {
    const name = key === '' ? `${node}/${timer}` : `${node}/${timer}#${key}`;
    const max = getMaxTimeouts(this.budgets, node, timer);
    if (max === Infinity) return FREE;
    return this.account(`${name} ${max}`, `${node}/${timer}`, (counts) =>
      increment(counts, name, max),
    );
  }

  /**
   * Returns the account for a step with a crash inside it, which pays for the step and then for the
   * crash. A search tries it only if the step alone is within budget, so only the crash's budget
   * can hold it back.
   */
  ofCrashIn(step: number, crash: number): number {
    if (step === FREE) return crash;
    const first = getItem(this.accounts, step);
    const second = getItem(this.accounts, crash);
    return this.account(`${first.name}, ${second.name}`, second.budget, (counts) => {
      const next = first.pay(counts);
      return next && second.pay(next);
    });
  }

  /** An account's name, which includes a timer's budget. */
  describe(account: number): string {
    return this.accounts[account]?.name ?? 'free';
  }

  /** True if a run has spent anything but timeouts, whose keys alone have a slash. */
  hasFault(spent: number): boolean {
    return Object.keys(this.known.get(spent).counts).some((key) => !key.includes('/'));
  }

  /** Returns the spending with only what a restart or a heal needs. */
  keepOutages(spent: number): number {
    const spending = this.known.get(spent);
    const isOutage = ([key]: [string, number]) => /^(down [^/]*|partitioned)$/.test(key);
    return (spending.outages ??= this.valueOf(
      Object.fromEntries(Object.entries(spending.counts).filter(isOutage)),
    ));
  }

  /** The budgets that the moves so far draw on. */
  listBudgets(): string[] {
    return this.accounts.map(({ budget }) => budget);
  }

  /** Returns the spending after one more move from this account, or `USED_UP`. */
  after(spent: number, account: number): number {
    const { counts, after } = this.known.get(spent);
    const known = after[account];
    if (known !== undefined) return known;
    const next = this.accounts[account]?.pay(counts);
    return (after[account] = next ? this.valueOf(next) : USED_UP);
  }

  private account(name: string, budget: string, pay: Account['pay']): number {
    const known = this.accounts.findIndex((one) => one.name === name);
    return known >= 0 ? known : this.accounts.push({ name, budget, pay }) - 1;
  }

  private valueOf(counts: Counts): number {
    const value = this.values.of({ spent: counts });
    if (!this.known.has(value)) this.known.set(value, { counts, after: [] });
    return value;
  }
}

function increment(counts: Counts, key: string, max: number): Counts | null {
  const count = (counts[key] ?? 0) + 1;
  return count > max ? null : { ...counts, [key]: count };
}
