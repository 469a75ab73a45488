/**
 * Torn read scenario. A writes two related entries and B reads both. Each variant is a protocol.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { notify, notifier } from '../../../shared/program/index.ts';
import { storeIsLinearizable } from '../../protocol/claims/claims.ts';
import { storeClient, storeServer } from '../../protocol/index.ts';
import {
  mismatchNoticed,
  readerGetsAPair,
  readings,
  tornPairAccepted,
} from '../../protocol/claims/pair-claims.ts';
import { invoke } from '../../protocol/programs/calls.ts';
import { oneByOne } from '../../protocol/programs/one-by-one.ts';
import * as pairs from '../../protocol/programs/pairs.ts';
import { readPair } from '../../protocol/programs/read-pair.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, pairs.PairProtocol>> = {
  naive: pairs.naive,
  'until-they-match': pairs.untilTheyMatch,
  'version-last': pairs.versionLast,
  'version-before-and-after': pairs.versionBeforeAndAfter,
  'aliases-then-pointer': pairs.aliasesThenPointer,
  'one-entry': pairs.oneEntry,
  'once-told-so': pairs.afterNotification,
};

/** The value of both halves, initially and after each round. */
const CONTENTS = ['tourer', 'roadster', 'racer', 'cruiser'] as const;

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => build(variant, parameters, ['B']),
  minimalModel: (variant) => ({
    ...build(variant, { think: 0, rounds: 1 }, getMinimalReaders(variant)),
    disabled: ['store/timeout'],
    whenIdle: ['program/again'],
    eager: TWO_CALLS.includes(variant) ? [] : ['server>B'],
  }),
};

/**
 * Variants whose reader makes only two calls. Their state space is small enough to include delayed
 * replies.
 */
const TWO_CALLS: readonly string[] = ['naive', 'until-they-match', 'once-told-so'];

/** Adds a second reader where one reader would give too few interleavings. */
function getMinimalReaders(variant: string): readonly string[] {
  return variant === 'one-entry' || variant === 'once-told-so' ? ['B', 'C'] : ['B'];
}

function build(variant: string, parameters: Parameters, readers: readonly string[]): Cluster {
  const config = lookUp(VARIANTS, variant);
  const think = ms(parameters['think'] ?? 0);
  const [first, ...later] = CONTENTS;
  const contents = config.contents(first);
  const rounds = later.slice(0, parameters['rounds'] ?? 1);
  // A restarted writer must not reuse a version that a reader may have seen.
  const listCalls = (lives: number) =>
    rounds.flatMap((content, n) => [
      ...config.writes(content, lives * rounds.length + n + 1).map(invoke),
      ...(config.told ? [notify(readers)] : []),
    ]);
  // A write without a reply may not have happened, so it is retried before the next write.
  const options = { think, onSilence: 'call again', afterRestart: listCalls } as const;
  const writer = [oneByOne(listCalls(0), options), ...(config.told ? [notifier()] : [])];
  const times = { think, again: ms(20) };
  // With the default timeout, a reader waiting for matching halves could poll for a minute.
  const timeout = ms(200);
  return {
    nodes: [
      storeClient('A', 'server', writer, timeout),
      storeServer('server', contents),
      ...readers.map((reader) => storeClient(reader, 'server', [readPair(config, times)], timeout)),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      tornPairAccepted(),
      mismatchNoticed(),
      readerGetsAPair(readers),
      storeIsLinearizable(contents),
    ]),
    measures: [readings()],
  };
}
