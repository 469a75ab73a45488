/** Scenario: two readers and two writers of one file. The variants differ in lock priority. */
import { ms } from '../../../../sim-core/base/time.ts';
import {
  everyThreadEnds,
  tornRead,
  readerStarves,
  writerAlone,
  writerStarves,
} from '../../protocol/claims/claims.ts';
import { lock, memory, process, reader, writer, type LockKind } from '../../protocol/index.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  within,
} from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const KINDS: Readonly<Record<string, LockKind | null>> = {
  none: null,
  'readers-first': 'readers first',
  'writers-first': 'RWLock',
  fair: 'fair',
};

const THREADS = { readers: ['R1', 'R2'], writers: ['W1', 'W2'] };

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, { rest = 0 }: Parameters) => build(variant, { ...THREADS, turns: 3, rest }),
  // With one turn per thread, a request is overtaken at most once. A fair lock allows no
  // overtaking.
  minimalModel: (variant) =>
    variant.endsWith('-first')
      ? minimalModel(build(variant, { ...THREADS, turns: 1, rest: 10, overtaken: 0 }), {
          but: [variant === 'readers-first' ? 'reader-starves' : 'writer-starves'],
          eager: ['call process'],
          keepsEager: true,
        })
      : {
          ...build(variant, { ...THREADS, turns: 1, rest: 10, overtaken: 0 }),
          disabled: [],
          eager: ['call process'],
          keepsEager: true,
        },
  whyNoModel:
    'The claim tolerates a few overtakes per request, and that many turns produce too many states.',
};

interface Threads {
  readonly readers: readonly string[];
  readonly writers: readonly string[];
  readonly turns: number;
  /** In milliseconds. */
  readonly rest: number;
  /** Maximum number of times a request may be overtaken. Defaults to the claim's limit. */
  readonly overtaken?: number;
}

function build(variant: string, { readers, writers, turns, rest, overtaken }: Threads): Cluster {
  const kind = lookUp(KINDS, variant);
  const sharing = { lock: kind && 'lock', file: 'file', turns };
  const timings = { rest: within(0, rest), line: { low: ms(8), high: ms(16) } };
  return {
    nodes: [
      process('process', [
        ...readers.map((name) => reader(name, sharing, timings)),
        ...writers.map((name) => writer(name, sharing, timings)),
        ...(kind ? [lock('lock', kind)] : []),
        memory('file', { first: 'W0', second: 'W0' }),
      ]),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      tornRead(),
      writerAlone(),
      writerStarves(overtaken),
      readerStarves(overtaken),
      everyThreadEnds(),
    ]),
  };
}
