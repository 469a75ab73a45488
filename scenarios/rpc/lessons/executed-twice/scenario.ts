/**
 * Scenario: C requests an effect, and retries if it gets no reply. The variants differ in what S
 * remembers.
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { at, when, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { answeredOrGivenUp, waitsForever } from '../../protocol/claims.ts';
import { rpcClient, rpcServer, rpcThreads, type ServerOptions } from '../../protocol/index.ts';
import {
  executedIfAcknowledged,
  neverExecuted,
  noneExecutedTwice,
} from '../../protocol/retry-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { connectAtOnce } from '../reductions.ts';

const VARIANTS: Readonly<Record<string, NonNullable<ServerOptions['remembers']> | 'threads'>> = {
  'at-least-once': 'nothing',
  'key-in-memory': 'in memory',
  'key-with-the-effect': 'with the effect',
  'at-most-once': 'before the work',
  'two-at-a-time': 'threads',
};

const begins: Pattern = { kind: 'step', node: 'S', enters: 'busy' };
const ends: Pattern = { kind: 'fact', node: 'S', type: 'executed' };

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => build(variant, parameters, 3),
  minimalModel: (variant) => ({
    ...build(variant, { slow: 0 }, variant === 'two-at-a-time' ? 1 : 2),
    ...(variant === 'two-at-a-time' ? timeoutFires : serverCrashes),
    disabled: [],
    eager: connectAtOnce('C', 'S'),
  }),
};

/** Two threads race only if the work can take longer than C's timeout. */
const timeoutFires = { script: [] };

/** The server may crash twice, each time at any point. Each restart happens before C gives up. */
const serverCrashes = {
  script: [
    at(0, crash('S')),
    at(0, crash('S')),
    when({ kind: 'crash' }, restart('S'), { times: 2 }),
  ],
  whenIdle: ['client/patience'],
};

function build(variant: string, parameters: Parameters, requests: number): Cluster {
  const config = lookUp(VARIANTS, variant);
  const slow = {
    chance: ratio(parameters['slow'] ?? 10, 100),
    takes: { low: seconds(3), high: seconds(4) },
  };
  const work = { takes: [{ low: ms(200), high: ms(400) }], slow };
  const [server, at] =
    config === 'threads'
      ? [rpcThreads('S', { work, remembers: true }), 'S/router']
      : [rpcServer('S', { work, remembers: config }), 'S/rep'];
  return {
    nodes: [rpcClient('C', { servers: [at], requests, think: { low: 0, high: ms(200) } }), server],
    network: reliableNetwork,
    script: config === 'threads' ? [] : crashes(),
    claims: selectClaims(lesson, variant, [
      noneExecutedTwice(),
      neverExecuted(),
      executedIfAcknowledged(),
      answeredOrGivenUp(ms(7500)),
      waitsForever(),
    ]),
    ends: seconds(30),
  };
}

/**
 * For each request, the server crashes with probability 1/10 just after the work, and with
 * probability 1/10 during it. It crashes during the work at most twice, so that C's third attempt
 * is served.
 */
function crashes(): readonly ScriptedFault[] {
  const chance = ratio(1, 10);
  return [
    when(begins, crash('S'), { chance, after: ms(100), times: 2 }),
    when(ends, crash('S'), { chance, times: 9 }),
    when({ kind: 'crash' }, restart('S'), { after: ms(300), times: 9 }),
  ];
}
