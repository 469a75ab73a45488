/**
 * Thread safety scenario. Threads that share a handle each increment a counter that starts at 10.
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import {
  callsAreExactlyOnce,
  conflictRefused,
  storeIsLinearizable,
} from '../../protocol/claims/claims.ts';
import { countingThreads, storeServer, type Increment } from '../../protocol/index.ts';
import { everyThreadAddsOne, incrementLost } from '../../protocol/claims/thread-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { excuseInterruptions } from '../interruptions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly how: Increment;
  readonly mutex: boolean;
  /** Processes that run the program, each on its own machine. */
  readonly processes: readonly string[];
}

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'two-calls': { how: 'update', mutex: false, processes: ['A'] },
  mutex: { how: 'update', mutex: true, processes: ['A'] },
  'second-process': { how: 'update', mutex: true, processes: ['A', 'B'] },
  'compare-and-swap': { how: 'compare_and_swap', mutex: false, processes: ['A', 'B'] },
};

const contents = { counter: '10' };

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, { think = 0 }: Parameters): Cluster {
  return buildCluster(variant, ['T1', 'T2'], ms(think));
}

/** With two processes, each has only one thread. More threads give too many interleavings. */
function buildMinimalModel(variant: string): MinimalModel {
  const { mutex, processes } = lookUp(VARIANTS, variant);
  const isAlone = processes.length === 1;
  return {
    ...buildCluster(variant, isAlone ? ['T1', 'T2'] : ['T1'], 0),
    disabled: ['handle/timeout'],
    // When threads share a mutex, the order in which they request it matters.
    ...(isAlone && mutex ? {} : { eager: ['call A', 'call B'] }),
  };
}

function buildCluster(variant: string, threads: readonly string[], think: Micros): Cluster {
  const { processes, ...counting } = lookUp(VARIANTS, variant);
  const program = { ...counting, threads, think, alias: 'counter' };
  const [a = '', ...others] = processes;
  return {
    nodes: [
      countingThreads(a, 'server', program),
      storeServer('server', contents),
      ...others.map((name) => countingThreads(name, 'server', program)),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      incrementLost(Number(contents.counter)),
      conflictRefused(),
      excuseInterruptions(everyThreadAddsOne(threads.length * processes.length, processes)),
      storeIsLinearizable(contents),
      callsAreExactlyOnce(),
    ]),
  };
}
