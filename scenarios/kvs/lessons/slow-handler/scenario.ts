/**
 * Scenario: one service, with a client that sends a long request and one that sends short ones.
 * Variants differ in how the service does the long work.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import {
  heartbeatHeardLate,
  longestSilence,
  longestShortWait,
  shortRequestsWait,
} from '../../protocol/flux/claims/busy-claims.ts';
import { ALL_IS_DONE } from '../../protocol/flux/claims/claim-words.ts';
import { allAnswered } from '../../protocol/flux/claims/claims.ts';
import {
  calls,
  fluxClient,
  fluxInstance,
  heartbeat,
  PULSE,
  workingService,
  type WorkingStyle,
} from '../../protocol/flux/index.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims } from '../../../shared/vocabulary.ts';
import { createTreeNetwork } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: readonly WorkingStyle[] = ['inline', 'slices', 'asynchronous'];

/** Heartbeat period. flux-core's two seconds are too long for this lesson. */
const PERIOD = ms(100);

/** Latest time at which A requests its report. */
const THINK = ms(200);

const report = { operation: 'report', key: 'jobs', topic: 'jobs.report', returns: 'report' };
const count = { operation: 'count', key: 'jobs', topic: 'jobs.count', returns: 'count' };

/** No minimal model, because this lesson is about waiting times and model checking ignores time. */
export const scenario: Scenario = { lesson, question, build };

function build(variant: string, parameters: Parameters): Cluster {
  const working = VARIANTS.find((style) => style === variant);
  assert(working !== undefined, `the variant ${variant} exists`);
  const work = ms(parameters['work'] ?? 0);
  const pause = ms(parameters['pause'] ?? 0);
  return {
    nodes: [
      fluxClient('A', { rank: 1, program: calls({ call: report, times: 1, think: THINK }) }),
      ...fluxInstance({
        size: 2,
        modules: (rank) => (rank === 0 ? [heartbeat(PERIOD)] : workingService(working, work)),
      }),
      fluxClient('B', { rank: 1, program: calls({ call: count, times: 2, think: pause }) }),
    ],
    network: createTreeNetwork(['A', 'B']),
    script: [],
    // The run ends one heartbeat period after the report and both short requests have completed.
    ends: THINK + 2 * work + 2 * pause + PERIOD,
    claims: selectClaims(lesson, variant, [
      shortRequestsWait('count', ms(50)),
      heartbeatHeardLate(PULSE, PERIOD),
      allAnswered(ALL_IS_DONE, { A: 1, B: 2 }),
    ]),
    measures: [longestShortWait('count'), longestSilence(PULSE)],
  };
}
