/** Scenario in which a process loses its database connection once while it runs the query. */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { errorForAResult, isAccepted } from '../../protocol/claims/claims.ts';
import { clientHasTheResult } from '../../protocol/claims/http-claims.ts';
import { flowApi, query } from '../../protocol/index.ts';
import { neverRunAgain } from '../../protocol/claims/state-claims.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, prose, within } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { DATABASE, flowKit, forSeconds, LAN } from '../flowkit.ts';
import { API, client } from '../http.ts';

const RETRIES_FAILED: Readonly<Record<string, boolean>> = {
  'as-built': false,
  'like-cancelled': true,
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  whyNoModel: prose`This claim depends on elapsed time: the database connection must be restored
    before the client’s third attempt.`,
};

function build(variant: string): Cluster {
  const retriesFailed = lookUp(RETRIES_FAILED, variant);
  const queries = { Q: query(forSeconds(2, 3)) };
  return {
    nodes: [
      client('C', within(0, 200), 'Q', 3),
      flowApi(API, { flowmachines: ['A'] }),
      ...flowKit({ A: { queries, users: {}, serves: true, retriesFailed } }),
    ],
    network: LAN,
    script: [at(ms(1500), { type: 'reset', between: ['A', DATABASE] })],
    claims: selectClaims(lesson, variant, [
      neverRunAgain(),
      errorForAResult(),
      isAccepted('run'),
      clientHasTheResult(),
    ]),
    ends: seconds(20),
  };
}
