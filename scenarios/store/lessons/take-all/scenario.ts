/** Mailbox scenario. A empties its mailbox while B and C write. Variants differ in A's calls. */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import type { Fault } from '../../../../sim-core/network/faults.ts';
import { storeIsLinearizable } from '../../protocol/claims/claims.ts';
import { storeClient, storeServer } from '../../protocol/index.ts';
import { everyLetterArrives, letterLost } from '../../protocol/claims/mailbox-claims.ts';
import { empty, post, type EmptyStrategy } from '../../protocol/programs/mailbox.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, drop, lookUp } from '../../../shared/vocabulary.ts';
import { connectionBreaks } from '../broken-connections.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly how: EmptyStrategy;
  /** True if some replies to A are lost. */
  readonly lossy?: boolean;
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'get-and-update': { how: 'get, update' },
  'get-update': { how: 'get_update' },
  'get-remove': { how: 'get_remove' },
  'get-remove-answer-lost': { how: 'get_remove', lossy: true },
  'get-and-remove-if': { how: 'get, remove_if', lossy: true },
};

/** In the minimal model, the first reply to A is lost or arrives just before the reset. */
const FIRST_REPLY: Pattern = { kind: 'send', node: 'server', peer: 'A' };
const RESET: Fault = { type: 'reset', between: ['A', 'server'] };

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 3, change: drop('A', 'server', 'remove_if') },
  build: (variant, parameters) => build(variant, parameters, ['B', 'C']),
  minimalModel: (variant) => ({
    ...build(variant, { read: 0 }, isOneCall(variant) ? ['B', 'C'] : ['B']),
    script: VARIANTS[variant]?.lossy ? [when(FIRST_REPLY, RESET)] : [],
    disabled: [],
    whenIdle: ['store/timeout'],
    eager: getEagerLinks(variant),
  }),
};

/**
 * True if A empties the box with one call. The minimal model then has two writers, because one
 * writer would give too few interleavings.
 */
function isOneCall(variant: string): boolean {
  return variant === 'get-update' || variant === 'get-remove';
}

/**
 * Returns the links to deliver eagerly, which shrinks the search. Their messages affect only the
 * receiver.
 */
function getEagerLinks(variant: string): readonly string[] {
  if (isOneCall(variant)) return ['server>A', 'server>B', 'server>C'];
  return variant === 'get-and-remove-if' ? ['server>B'] : [];
}

function build(variant: string, parameters: Parameters, writers: readonly string[]): Cluster {
  const config = lookUp(VARIANTS, variant);
  const contents = { mailbox: 'from D' };
  const owner = empty('mailbox', config.how, { start: ms(60), read: ms(parameters['read'] ?? 0) });
  const timeout = ms(100);
  return {
    nodes: [
      storeClient('A', 'server', [owner], timeout),
      storeServer('server', contents),
      ...writers.map((writer) =>
        storeClient(writer, 'server', [post('mailbox', `from ${writer}`, ms(100))], timeout),
      ),
    ],
    network: reliableNetwork,
    script: config.lossy ? connectionBreaks('A', { answers: ratio(1, 5) }) : [],
    claims: selectClaims(lesson, variant, [
      letterLost('A', ['from D']),
      everyLetterArrives(writers),
      storeIsLinearizable(contents),
    ]),
  };
}
