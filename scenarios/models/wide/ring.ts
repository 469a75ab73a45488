/** Wide models of the ring: several rounds with stale messages, and recovery from a crash. */
import { ok } from '../../../sim-core/base/result.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { Claim } from '../../../sim-core/checkers/claims/claim.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import {
  resumedMeetsUnsynchronised,
  stoppedBeforePhase2,
  syncToBelowDone,
  twoMemberListsAtWork,
} from '../../ring/protocol/claims/claims.ts';
import { MASTER, ring, TWELVE_HOURS, type RingOptions } from '../../ring/protocol/index.ts';
import { resultRecordedTwice } from '../../ring/protocol/claims/fault-claims.ts';
import { jobSkipped, theRingFinishes } from '../../ring/protocol/claims/job-claims.ts';
import { executedTwice } from '../../ring/protocol/claims/progress-claims.ts';
import { datagrams } from '../../raft/lessons/cluster.ts';
import { CONNECTIONS, D_JOINS_A, NO_SUSPICION } from '../../ring/lessons/four-members.ts';
import type { Model } from '../define/model.ts';
import { defineWideModel } from './wide-model.ts';

export const RING_SOURCE = 'Summary of My Explorative Work on the RPC Library, MasterServer';

/** After D has joined, job 1 belongs to D and job 2 to A. */
const TWO_MEMBERS: RingOptions = {
  ...D_JOINS_A,
  clock: { ...TWELVE_HOURS, places: { A: 12, D: 6 } },
};

/** Without serial numbers, only the epoch shows that a message is stale. */
const TWO_ROUNDS: RingOptions = {
  ...TWO_MEMBERS,
  repairs: {
    serialNumbers: false,
    lease: null,
    checks: 11,
    secondResize: { to: ['A'], after: ms(50) },
  },
};

export const ringEpochs: Model = defineWideModel(
  {
    id: 'models/ring-epochs',
    about: 'The ring goes through two rounds, and messages of the first arrive in the second.',
    source: RING_SOURCE,
    // Only the Master’s periodic checks follow the second round.
    timedEnd: ms(500),
  },
  {
    'duplicate-from-a': {
      about: 'D joins and leaves again. One message between the Master and A is duplicated.',
      build: () => buildTwoRounds('D'),
    },
    'duplicate-from-d': {
      about: 'D joins and leaves again. One message between the Master and D is duplicated.',
      build: () => buildTwoRounds('A'),
    },
    'numbered-rounds': {
      about: 'The original Master numbers its rounds, times out once and starts again.',
      build: () => ({
        nodes: ring({
          ...TWO_MEMBERS,
          jobs: 4,
          numbersRounds: true,
          givesUp: { after: ms(15), again: ms(5) },
        }),
        network: CONNECTIONS,
        script: [],
        claims: [stoppedBeforePhase2()],
        onlyStates: true,
        disabled: [],
        budgets: { timeouts: { 'master/patience': 1 } },
      }),
    },
  },
);

export const ringRecovery: Model = defineWideModel(
  {
    id: 'models/ring-recovery',
    about:
      'The repaired ring resizes while one node crashes and restarts, and one message is lost.',
    source: RING_SOURCE,
    timedEnd: ms(500),
  },
  {
    join: {
      about: 'D joins A. Any node may crash, and any message may be lost.',
      build: () => buildRecovery(TWO_MEMBERS),
    },
    leave: {
      about: 'D leaves A. Any node may crash, and any message may be lost.',
      build: () => buildRecovery({ ...TWO_MEMBERS, members: ['A', 'D'], to: ['A'] }),
    },
  },
);

/**
 * Timers fire any number of times, but only when nothing else can happen. Without serial numbers,
 * the states are then finite. Health checks never end, so a lost job or a stall is a fair cycle,
 * which the liveness search finds. `join` has 151,475 states, and `leave` has 326,815. The Master
 * drops no member here; `ring/false-suspicion` and `models/ring-faults` cover that case.
 */
function buildRecovery(options: RingOptions): MinimalModel {
  const model: MinimalModel = {
    nodes: ring({ ...options, repairs: { serialNumbers: false, lease: null } }),
    network: { ...datagrams(), links: 'fifo' },
    script: [],
    claims: [resultRecordedTwice(null), twoMemberListsAtWork()],
    onlyStates: true,
    disabled: [],
    whenIdle: ['master/check', 'master/again', 'master/silence', 'client/patience'],
    eager: ['call A', 'call D', 'member/work'],
    keepsEager: true,
    budgets: { crashes: 1, losses: 1 },
  };
  const claims = [theRingFinishes(options.jobs, options.to)];
  return { ...model, forLiveness: () => ok({ ...model, claims }) };
}

/** @param prompt the member whose messages arrive at once */
function buildTwoRounds(prompt: string): MinimalModel {
  const links = [[MASTER, prompt], ...[MASTER, 'A', 'D'].map((node) => [node, 'Record'])];
  return {
    nodes: ring(TWO_ROUNDS),
    network: datagrams(),
    script: [],
    claims: [...listRoundClaims(), twoMemberListsAtWork(), executedTwice(), jobSkipped(2)],
    onlyStates: true,
    disabled: [...NO_SUSPICION, 'master/again'],
    budgets: { duplicates: 1 },
    eager: links.flatMap(([one, other]) => [`${one}>${other}`, `${other}>${one}`]),
    keepsEager: true,
  };
}

function listRoundClaims(): Claim[] {
  return [stoppedBeforePhase2(), resumedMeetsUnsynchronised(), syncToBelowDone()];
}
