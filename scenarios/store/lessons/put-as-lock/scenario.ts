/** Lock scenario. Two clients use an entry as a lock. Variants differ in the faults injected. */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, THAT_NODE, type Fault } from '../../../../sim-core/network/faults.ts';
import { storeClient, storeServer } from '../../protocol/index.ts';
import {
  lockNeverFree,
  refusedByOwnLock,
  removedAnothersLock,
  twoHolders,
} from '../../protocol/claims/lock-claims.ts';
import { lock, type LockOptions } from '../../protocol/programs/lock.ts';
import { everybodyIsAnswered } from '../../protocol/claims/reply-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { connectionBreaks } from '../broken-connections.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig extends Pick<LockOptions, 'release' | 'onSilence'> {
  /** The injected fault: the first lock holder may crash, or connections may break. */
  readonly trouble: 'none' | 'a death' | 'breaks';
  readonly expires: boolean;
}

const baseConfig: VariantConfig = {
  release: 'remove',
  onSilence: 'put again',
  trouble: 'none',
  expires: false,
};

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'owner-dies': { ...baseConfig, trouble: 'a death' },
  'put-and-remove': baseConfig,
  'expiry-and-remove': { ...baseConfig, trouble: 'a death', expires: true },
  'expiry-and-remove-if': {
    ...baseConfig,
    trouble: 'a death',
    expires: true,
    release: 'remove_if',
  },
  'put-again': { ...baseConfig, trouble: 'breaks' },
  'look-and-remove-if': {
    release: 'remove_if',
    onSilence: 'look',
    trouble: 'breaks',
    expires: false,
  },
};

/** Acquisitions per client, the limit on failed attempts, and the fault script. */
interface Workload extends Pick<LockOptions, 'turns' | 'tries'> {
  readonly script: readonly ScriptedFault[];
}

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => build(variant, parameters, defaultWorkload),
  minimalModel: (variant) => ({
    ...build(variant, { work: 80, expiry: 50 }, minimalWorkload),
    disabled: [],
    ...getRestrictions(variant),
  }),
};

const holdsLock: Pattern = { kind: 'fact', type: 'holds' };

function defaultWorkload({ trouble, expires }: VariantConfig, expiry: number): Workload {
  switch (trouble) {
    case 'none':
      return { turns: 1, tries: 8, script: [] };
    case 'a death': {
      const ownerCrash = when(holdsLock, crash(THAT_NODE), { chance: ratio(1, 3), after: ms(2) });
      const tries = expires ? Math.max(8, triesUntil(expiry)) : 8;
      return { turns: 1, tries, script: [ownerCrash] };
    }
    case 'breaks': {
      const resetRates = { answers: ratio(1, 10) };
      const script = ['A', 'B'].flatMap((client) => connectionBreaks(client, resetRates));
      return { turns: 2, tries: 12, script };
    }
  }
}

/**
 * In the minimal model, A may crash at any point while it holds the lock, or up to two replies to A
 * are lost. The expiry variants need no crash, because slow work alone can outlast the lock.
 */
function minimalWorkload({ trouble, expires }: VariantConfig): Workload {
  if (expires) return { turns: 1, tries: 2, script: [] };
  if (trouble === 'none') return { turns: 2, tries: 4, script: [] };
  if (trouble === 'a death') {
    return { turns: 1, tries: 2, script: [when({ ...holdsLock, node: 'A' }, crash('A'))] };
  }
  const reply: Pattern = { kind: 'send', node: 'server', peer: 'A' };
  const breaks: Fault = { type: 'reset', between: ['A', 'server'] };
  return { turns: 2, tries: 2, script: [when(reply, breaks, { times: 2 })] };
}

/** Reduces the state space. Replies are delivered eagerly where no other node is affected. */
function getRestrictions(variant: string): Pick<MinimalModel, 'whenIdle' | 'eager'> {
  const { trouble, expires } = VARIANTS[variant] ?? baseConfig;
  const idleTimers = ['program/again', 'store/timeout'];
  if (expires || trouble === 'none')
    return { whenIdle: idleTimers, eager: ['server>A', 'server>B'] };
  if (trouble === 'a death') return { whenIdle: idleTimers, eager: ['server>B'] };
  // The work may take longer than any client's timeout.
  return { whenIdle: [...idleTimers, 'program/work'], eager: ['server>B'] };
}

/** @param expiry lifetime of an expiring lock, in milliseconds */
type WorkloadFactory = (config: VariantConfig, expiry: number) => Workload;

/** Minimum delay before a rejected client retries, in milliseconds. */
const MIN_RETRY_MS = 20;

/** Returns enough attempts for a client to outlast a lock that expires after `expiry` ms. */
function triesUntil(expiry: number): number {
  return Math.ceil(expiry / MIN_RETRY_MS) + 2;
}

function build(variant: string, parameters: Parameters, createWorkload: WorkloadFactory): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { release, onSilence, expires } = config;
  const expiry = parameters['expiry'] ?? 50;
  const { turns, tries, script } = createWorkload(config, expiry);
  const lasts = expires ? { expires: ms(expiry) } : {};
  const timing = {
    rest: { low: 0, high: ms(40) },
    work: { low: 0, high: ms(parameters['work'] ?? 120) },
    again: { low: ms(MIN_RETRY_MS), high: ms(40) },
  };
  const client = (name: string) => {
    const locking = { alias: 'lock', token: name, release, onSilence, turns, tries, ...lasts };
    return storeClient(name, 'server', [lock(locking, timing)], ms(50));
  };
  return {
    nodes: [client('A'), storeServer('server', {}, { expiry: expires }), client('B')],
    network: reliableNetwork,
    script,
    claims: selectClaims(lesson, variant, [
      twoHolders(),
      removedAnothersLock(),
      lockNeverFree(),
      refusedByOwnLock(),
      everybodyIsAnswered(['A', 'B']),
    ]),
  };
}
