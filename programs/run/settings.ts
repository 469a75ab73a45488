/** The settings of a test: Maelstrom's flags with its meanings and defaults, and a few of ours. */
import { suggest } from '../../sim-core/base/text/nearest.ts';
import { quoted } from '../../sim-core/base/text/quoted.ts';
import { err, ok, ProblemError, type Result } from '../../sim-core/base/result.ts';
import { MAX_SEED } from '../../sim-core/base/random/rng.ts';
import type { Nemesis } from '../setup/options.ts';
import { getLongRecovery, HARD_SEED, listEffective } from './hard-plan.ts';
import { SERVICES } from '../services/all.ts';
import { TOPOLOGIES, type WorkloadSettings } from '../workloads/workload.ts';

export const NEMESES = ['partition', 'kill', 'pause', 'loss', 'duplicate', 'clock'] as const;
const DISTRIBUTIONS = ['constant', 'uniform', 'exponential'] as const;

export const MAX_NODES = 100;
export const MAX_CLIENTS = 1000;
/** A recording lasts at most 4,294 s. */
export const MAX_SECONDS = 3600;
export const MAX_RECOVERY_SECONDS = 86_400;
const MAX_REQUESTS = 1_000_000;

export interface Settings extends WorkloadSettings {
  readonly nodeCount: number;
  /** The names of the nodes. Empty for `n0`, `n1` and so on. */
  readonly nodes: readonly string[];
  /** The number of clients. */
  readonly concurrency: number;
  /** In seconds, like `nemesisInterval` and `recovery`. */
  readonly timeLimit: number;
  readonly rate: number;
  readonly latencyDist: (typeof DISTRIBUTIONS)[number];
  readonly nemesis: readonly Nemesis[];
  readonly nemesisInterval: number;
  readonly recovery: number;
  /** True if the recovery is only the first wait, and no deadline. */
  readonly isRecoveryOpen: boolean;
  /** In seconds. Null for the workload's default, which is no deadline. */
  readonly replyTimeout: number | null;
  /** The share of operations that must succeed. */
  readonly availability: number | null;
  /** Null if it depends on the size of a run. */
  readonly testCount: number | null;
  /** The first seed, or `HARD_SEED`, which seed 1 follows. */
  readonly seed: number;
}

export const SETTING_NAMES: readonly (keyof Settings)[] = [
  'nodeCount',
  'nodes',
  'concurrency',
  'timeLimit',
  'rate',
  'latency',
  'latencyDist',
  'nemesis',
  'nemesisInterval',
  'recovery',
  'replyTimeout',
  'topology',
  'consistencyModels',
  'availability',
  'keyCount',
  'maxTxnLength',
  'maxWritesPerKey',
  'testCount',
  'seed',
];

/** Values from a command line are text, and those from the library may be anything. */
export type GivenSettings = { readonly [Name in keyof Settings]?: unknown };

/** @param nameOption returns an option's name as the user writes it */
export function readSettings(
  given: GivenSettings,
  nameOption: (name: string) => string,
): Result<Settings> {
  try {
    const settings = readAll(new SettingReader(given, nameOption));
    if (settings.rate * settings.timeLimit > MAX_REQUESTS) {
      const product = `${nameOption('rate')} times ${nameOption('timeLimit')}`;
      return err(`${product} should be at most ${MAX_REQUESTS} requests.`);
    }
    if (settings.seed + (settings.testCount ?? 1) - 1 > MAX_SEED)
      return err(`The last seed should be at most ${MAX_SEED}.`);
    return ok(settings);
  } catch (error) {
    if (error instanceof ProblemError) return error.result;
    throw error;
  }
}

/** `nodeCount` gives `node-count`. */
export function toFlagName(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

function readAll(read: SettingReader): Settings {
  const count = read.integer('nodeCount', 1, MAX_NODES);
  const named = read.nodes();
  // As in Maelstrom, a count overrides the names.
  const nodes = count === null ? named : [];
  const nodeCount = count ?? (nodes.length || 5);
  const nemesis = read.list('nemesis').map((one) => read.choose('nemesis', one, NEMESES));
  const models = read.list('consistencyModels');
  const timeLimit = read.number('timeLimit', 0.001, MAX_SECONDS) ?? 60;
  const seed = read.seed() ?? (listEffective(nemesis, nodeCount).length > 0 ? HARD_SEED : 1);
  const recovery = seed === HARD_SEED ? getLongRecovery(timeLimit) : 10;
  return {
    nodeCount,
    nodes,
    concurrency: read.concurrency(nodeCount),
    timeLimit,
    rate: read.number('rate', 0, 100_000) ?? 5,
    latency: read.number('latency', 0, 10_000) ?? 0,
    latencyDist: read.keyword('latencyDist', DISTRIBUTIONS) ?? 'constant',
    nemesis: NEMESES.filter((one) => nemesis.includes(one)),
    nemesisInterval: read.number('nemesisInterval', 0.01, MAX_SECONDS) ?? 10,
    ...(read.recovery() ?? { recovery, isRecoveryOpen: true }),
    replyTimeout: read.number('replyTimeout', 0.001, MAX_SECONDS),
    topology: read.keyword('topology', TOPOLOGIES) ?? 'grid',
    consistencyModels: models.length > 0 ? models : ['strict-serializable'],
    availability: read.availability(),
    keyCount: read.integer('keyCount', 1, 1000),
    maxTxnLength: read.integer('maxTxnLength', 1, 100) ?? 4,
    maxWritesPerKey: read.integer('maxWritesPerKey', 1, Number.MAX_SAFE_INTEGER) ?? 16,
    testCount: read.integer('testCount', 1, 100_000),
    seed,
  };
}

/** Each method returns null for an option that is not given, and throws for an invalid one. */
class SettingReader {
  constructor(
    private readonly given: GivenSettings,
    private readonly nameOption: (name: string) => string,
  ) {}

  number(name: keyof Settings, low: number, high: number): number | null {
    return this.inRange(name, `a number from ${low} to ${high}`, (n) => n >= low && n <= high);
  }

  integer(name: keyof Settings, low: number, high: number): number | null {
    const isValid = (n: number) => Number.isInteger(n) && n >= low && n <= high;
    return this.inRange(name, `a whole number from ${low} to ${high}`, isValid);
  }

  keyword<Word extends string>(name: keyof Settings, words: readonly Word[]): Word | null {
    const value = this.given[name];
    return value === undefined ? null : this.choose(name, value, words);
  }

  choose<Word extends string>(name: keyof Settings, value: unknown, words: readonly Word[]): Word {
    const word = words.find((one) => one === value);
    if (word !== undefined) return word;
    const hint = suggest(String(value), words);
    throw new ProblemError(`${this.nameOption(name)} does not take ${quoted(value)}. ${hint}`);
  }

  list(name: keyof Settings): string[] {
    const value = this.given[name] ?? [];
    const items: unknown = typeof value === 'string' ? value.split(',') : value;
    if (!Array.isArray(items)) return this.refuse(name, 'a list');
    return items.map((item) => String(item).trim()).filter((item) => item !== '');
  }

  /** The hard plan's number, as a report gives it, means the same as no seed. */
  seed(): number | null {
    return String(this.given.seed) === String(HARD_SEED) ? null : this.integer('seed', 0, MAX_SEED);
  }

  nodes(): string[] {
    const names = this.list('nodes');
    const isEmpty = names.length === 0 && typeof this.given.nodes === 'string';
    if (isEmpty || names.length > MAX_NODES || new Set(names).size < names.length)
      return this.refuse('nodes', `1 to ${MAX_NODES} different names, such as n1,n2,n3`);
    const wrong = names.find(
      (name) => !/^(?!c)[a-zA-Z][\w.-]{0,62}$/.test(name) || SERVICES.has(name),
    );
    if (wrong === undefined) return names;
    throw new ProblemError(
      `${this.nameOption('nodes')} takes names such as n1, not ${quoted(wrong)}. ` +
        'A name starts with a letter other than the clients’ c, and is not a service’s. ' +
        `For a number of nodes, use ${this.nameOption('nodeCount')}.`,
    );
  }

  recovery(): Pick<Settings, 'recovery' | 'isRecoveryOpen'> | null {
    const { recovery: value } = this.given;
    if (value === undefined) return null;
    const isRecoveryOpen = typeof value === 'string' && value.endsWith('+');
    const recovery = toNumber(isRecoveryOpen ? value.slice(0, -1) : value);
    if (recovery >= 0 && recovery <= MAX_RECOVERY_SECONDS) return { recovery, isRecoveryOpen };
    return this.refuse('recovery', `a number from 0 to ${MAX_RECOVERY_SECONDS}, such as 30 or 30+`);
  }

  availability(): number | null {
    if (this.given.availability === 'total') return 1;
    return this.inRange('availability', 'total, or a number from 0 to 1', (n) => n >= 0 && n <= 1);
  }

  concurrency(nodeCount: number): number {
    const [, digits, perNode] = /^(\d+)(n?)$/.exec(String(this.given.concurrency ?? '1n')) ?? [];
    const clients = Number(digits) * (perNode ? nodeCount : 1);
    if (clients >= 1 && clients <= MAX_CLIENTS) return clients;
    return this.refuse(
      'concurrency',
      `1 to ${MAX_CLIENTS} clients, such as 10, or 2n for two per node`,
    );
  }

  private inRange(name: keyof Settings, form: string, isValid: (n: number) => boolean) {
    const value = this.given[name];
    if (value === undefined) return null;
    const number = toNumber(value);
    return isValid(number) ? number : this.refuse(name, form);
  }

  private refuse(name: keyof Settings, form: string): never {
    const value = quoted(this.given[name]);
    throw new ProblemError(`${this.nameOption(name)} should be ${form}, not ${value}.`);
  }
}

/** Returns NaN for anything but a number or its digits. */
function toNumber(value: unknown): number {
  if (typeof value === 'number') return value;
  return typeof value === 'string' && /^[\d.]+(?:e-?\d+)?$/.test(value) ? Number(value) : NaN;
}
