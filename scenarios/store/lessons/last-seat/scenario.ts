/** Last seat scenario. Two clients want one seat. Variants differ in how they book it. */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { when } from '../../../../sim-core/kernel/schedule/script.ts';
import type { Fault } from '../../../../sim-core/network/faults.ts';
import { conflictRefused, storeIsLinearizable } from '../../protocol/claims/claims.ts';
import { storeClient, storeServer } from '../../protocol/index.ts';
import { lookAndTake, type LookAndTake } from '../../protocol/programs/look-and-take.ts';
import { everybodyIsAnswered } from '../../protocol/claims/reply-claims.ts';
import { bookedTwice, refusedByOwnBooking } from '../../protocol/claims/check-then-act-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { connectionBreaks } from '../broken-connections.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const SEAT = 'seat 14c';

/** In the `put` variants a free seat has no entry. */
const VARIANTS: Readonly<Record<string, Pick<LookAndTake, 'how' | 'wanted'>>> = {
  'look-think-update': { how: 'update', wanted: 'free' },
  'put-per-seat': { how: 'put', wanted: null },
  'compare-and-swap': { how: 'compare_and_swap', wanted: 'free' },
  'put-answer-lost': { how: 'put', wanted: null },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  /**
   * In the lossy variant, the reply to A's first booking is lost or arrives just before the reset.
   */
  minimalModel: (variant) => ({
    ...build(variant, { think: 0 }),
    script: isLossy(variant) ? [when(SECOND_REPLY, RESET)] : [],
    disabled: isLossy(variant) ? [] : ['store/timeout'],
    whenIdle: ['store/timeout'],
    eager: isLossy(variant) ? ['server>B'] : [],
  }),
};

const SECOND_REPLY: Pattern = { kind: 'send', node: 'server', peer: 'A', nth: 2 };
const RESET: Fault = { type: 'reset', between: ['A', 'server'] };

function isLossy(variant: string): boolean {
  return variant === 'put-answer-lost';
}

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const contents = config.wanted === null ? {} : { [SEAT]: config.wanted };
  const times = { start: ms(200), think: ms(parameters['think'] ?? 0) };
  const client = (name: string) => {
    const program = lookAndTake({ ...config, alias: SEAT, content: name }, times);
    return storeClient(name, 'server', [program], ms(100));
  };
  const resetRates = { answers: ratio(1, 5) };
  return {
    nodes: [client('A'), storeServer('server', contents), client('B')],
    network: reliableNetwork,
    script: isLossy(variant) ? ['A', 'B'].flatMap((who) => connectionBreaks(who, resetRates)) : [],
    claims: selectClaims(lesson, variant, [
      bookedTwice(),
      refusedByOwnBooking(),
      conflictRefused(),
      everybodyIsAnswered(['A', 'B']),
      storeIsLinearizable(contents),
    ]),
  };
}
