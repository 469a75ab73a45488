/**
 * A dies while D joins, in whatever phase that is. The variants differ in what the Master makes of
 * silence, and how soon.
 */
import { ms, seconds } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/script.ts';
import { crash } from '../../../sim-core/network/faults.ts';
import { twoMemberListsAtWork } from '../../../sim-core/protocols/ring/claims.ts';
import {
  falseSuspicions,
  livingMemberDropped,
  timeToDetect,
} from '../../../sim-core/protocols/ring/fault-claims.ts';
import { ring, type RingOptions } from '../../../sim-core/protocols/ring/index.ts';
import {
  ringStoppedForEver,
  theResizeBegins,
  theRingResumes,
} from '../../../sim-core/protocols/ring/progress-claims.ts';
import type { Built, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { claimsOf, inStates, lookUp, within } from '../../vocabulary.ts';
import { CONNECTIONS, D_JOINS, D_JOINS_A, JOBS } from '../four-members.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const WAYS: Readonly<Record<string, Partial<RingOptions>>> = {
  nothing: {},
  'health-checks': { repairs: { check: seconds(1), checks: 3, lease: ms(1500) } },
  // Sooner than a member may take for a job: there is no lease that would end in time.
  pings: { repairs: { check: ms(100), checks: 5, lease: null } },
  repaired: { repairs: {} },
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: ms(2500), fault: crash('B') } },
  build,
  smallest,
  whyNoSmallest:
    'It rests on time: health checks tell the dead from the slow by how long they are silent.',
};

/** Some jobs take B longer than others. */
const work = { ...D_JOINS.work, B: within(250, 450) };

function build(variant: string): Built {
  const way = lookUp(WAYS, variant);
  return {
    nodes: ring({ ...D_JOINS, ...way, work, resize: within(400, 900) }),
    network: CONNECTIONS,
    script: [at(ms(900), crash('A'))],
    claims: claimsOf(lesson, variant, [
      ringStoppedForEver(),
      livingMemberDropped(),
      twoMemberListsAtWork(),
      theRingResumes(JOBS),
      theResizeBegins(),
    ]),
    measures: [timeToDetect('A'), falseSuspicions()],
    ends: ms(12_000),
  };
}

/** A dies at any moment. Only where the Master makes nothing of silence: that is time. */
function smallest(variant: string): Smallest | null {
  if (variant !== 'nothing') return null;
  return inStates(build(variant), { nodes: ring(D_JOINS_A) });
}
