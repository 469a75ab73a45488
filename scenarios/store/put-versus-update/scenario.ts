/** Put versus update scenario. Two clients write one entry. Variants differ in the calls used. */
import { ms } from '../../../sim-core/base/time.ts';
import {
  bothClientsReadBack,
  conflictRefused,
  oneSuccessfulPutPerAlias,
  overwritesOnlyWhatItSaw,
  silentConflict,
  storeIsLinearizable,
  callsAreExactlyOnce,
  sessionsAreKept,
} from '../../../sim-core/protocols/store/claims.ts';
import { storeServer, writingClient, type Write } from '../../../sim-core/protocols/store/index.ts';
import type { Built, Parameters, Scenario } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, drop, lookUp } from '../../vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface Way {
  readonly a: Write;
  readonly b: Write;
  readonly contents: Readonly<Record<string, string>>;
}

const put: Write = { type: 'put' };
const update: Write = { type: 'update' };
const takeIfFree: Write = { type: 'compare_and_swap', comparand: 'free' };
const lookFirst: Write = { type: 'get, then compare_and_swap' };
const free = { car: 'free' };

const WAYS: Readonly<Record<string, Way>> = {
  'both-update': { a: update, b: update, contents: {} },
  'a-put-b-update': { a: put, b: update, contents: {} },
  'a-update-b-put': { a: update, b: put, contents: {} },
  'both-put': { a: put, b: put, contents: {} },
  'compare-and-swap': { a: takeIfFree, b: takeIfFree, contents: free },
  'get-then-compare-and-swap': { a: lookFirst, b: lookFirst, contents: free },
};

export const scenario = {
  lesson,
  question,
  solution: { seed: 1, change: drop('B', 'server', 'put') },
  build,
  smallest: (variant) => ({
    ...build(variant, { think: 0, pause: 0 }),
    disabled: ['store/timeout'],
  }),
} satisfies Scenario;

function build(variant: string, parameters: Parameters): Built {
  const way = lookUp(WAYS, variant);
  const pace = { think: ms(parameters['think'] ?? 0), pause: ms(parameters['pause'] ?? 0) };
  return {
    nodes: [
      writingClient('A', 'server', { ...pace, alias: 'car', content: 'roadster', write: way.a }),
      storeServer('server', way.contents),
      writingClient('B', 'server', { ...pace, alias: 'car', content: 'sedan', write: way.b }),
    ],
    network: calmConnections,
    script: [],
    claims: claimsOf(lesson, variant, [
      silentConflict(),
      storeIsLinearizable(way.contents),
      sessionsAreKept(),
      callsAreExactlyOnce(),
      oneSuccessfulPutPerAlias(),
      conflictRefused(),
      overwritesOnlyWhatItSaw(),
      bothClientsReadBack(['A', 'B']),
    ]),
  };
}
