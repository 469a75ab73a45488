/**
 * The repaired ring under random faults. The ring has known bugs (docs/detection.md), which the
 * last two variants show. Each other variant has only the claims that hold under its faults.
 */
import { ratio, uniformBelow, uniformBetween } from '../../../sim-core/base/integers.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { Claim } from '../../../sim-core/checkers/claim.ts';
import { at, type FaultDrawer } from '../../../sim-core/kernel/script.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { heal, partition } from '../../../sim-core/network/faults.ts';
import type { Rule } from '../../../sim-core/network/rules.ts';
import {
  stoppedBeforePhase2,
  twoMemberListsAtWork,
} from '../../../sim-core/protocols/ring/claims.ts';
import { resultRecordedTwice } from '../../../sim-core/protocols/ring/fault-claims.ts';
import { MASTER, ring, type RingOptions } from '../../../sim-core/protocols/ring/index.ts';
import { jobSkipped, rerunWithoutFault } from '../../../sim-core/protocols/ring/job-claims.ts';
import { datagrams } from '../../raft/cluster.ts';
import { D_JOINS, FOUR } from '../../ring/four-members.ts';
import { within } from '../../vocabulary.ts';
import type { Model } from '../model.ts';
import { onFailingLinks, randomFaults, type FaultPlan } from './random-faults.ts';
import { RING_SOURCE } from './ring.ts';
import { defineWideModel } from './wide-model.ts';

const WINDOW = ms(5000);
const WINDOWS = 3;
const JOBS = 60;

interface Setup {
  readonly repairs?: RingOptions['repairs'];
  /** In addition to the claims that no result is recorded twice and no job is rerun needlessly. */
  readonly claims: readonly Claim[];
  readonly hasCrashes?: false;
  /** If true, the links between the members and the record fail like all others. */
  readonly areResultsLate?: true;
}

export const ringFaults: Model = defineWideModel(
  {
    id: 'models/ring-faults',
    about: 'The repaired ring resizes under random crashes, partitions, losses and long delays.',
    source: RING_SOURCE,
    isSampled: true,
  },
  {
    leases: {
      about: 'Members hold leases, and may crash.',
      build: () => build({ claims: listLeaseClaims() }),
    },
    standby: {
      about: 'A standby takes over from the Master. Members hold leases, and do not crash.',
      build: () =>
        build({
          repairs: { deputies: ['Deputy'] },
          hasCrashes: false,
          claims: [...listLeaseClaims(), jobSkipped(JOBS)],
        }),
    },
    'no-leases': {
      about: 'A dropped member keeps working, so only the record protects the results.',
      build: () => build({ repairs: { lease: null }, claims: [] }),
    },
    'long-partitions': {
      about: 'Members without leases lose the Master until the record has rejected their results.',
      build: () => ({
        ...build({ repairs: { lease: null }, claims: [jobSkipped(JOBS)] }),
        network: datagrams(),
        drawFaults: drawLongPartitions,
      }),
    },
    reboots: {
      about: 'A known bug: a member restarts within phase 1, and its remaining jobs are lost.',
      violates: 'job-skipped',
      build: () => build({ claims: [jobSkipped(JOBS)] }),
    },
    'late-results': {
      about: 'Known bugs: a result or its rejection is still in flight when the member rejoins.',
      violates: 'result-recorded-twice',
      alsoViolates: 'job-skipped',
      build: () => build({ areResultsLate: true, claims: [jobSkipped(JOBS)] }),
    },
  },
);

function listLeaseClaims(): Claim[] {
  return [twoMemberListsAtWork(), stoppedBeforePhase2()];
}

function build({ repairs, claims, hasCrashes, areResultsLate }: Setup): MinimalModel {
  const secondResize = { to: ['B', 'C', 'D'], after: ms(1500) };
  const options = { ...D_JOINS, jobs: JOBS, resize: within(300, 3000) };
  const nodes = ring({ ...options, repairs: { ...repairs, secondResize } });
  const plan: FaultPlan = {
    nodes: nodes.map(({ name }) => name),
    mortal: hasCrashes === false ? [] : FOUR,
    ...(!areResultsLate && { reliable: FOUR.map((member) => [member, 'Record'] as const) }),
    window: WINDOW,
    windows: WINDOWS,
  };
  const delays: Rule = { type: 'reordering', chance: ratio(1, 20), by: within(0, 2500) };
  return {
    nodes,
    network: datagrams(onFailingLinks(plan, delays)),
    script: [],
    drawFaults: randomFaults(plan),
    claims: [...claims, resultRecordedTwice(null), rerunWithoutFault()],
    // The ring needs a calm period to finish its jobs.
    ends: WINDOW * WINDOWS + ms(12_000),
    disabled: [],
  };
}

/** In each of four periods, one or two members cannot reach the Master for about two seconds. */
function drawLongPartitions(choices: Parameters<FaultDrawer>[0]): ReturnType<FaultDrawer> {
  return [0, 1, 2, 3].flatMap((n) => {
    const draw = (key: string): number => choices.u32('swarm', key, n);
    const members = ['one', 'other'].map((key) => FOUR[uniformBelow(FOUR.length, draw(key))] ?? '');
    const start = n * ms(3000) + uniformBetween(within(0, 1000), draw('start'));
    return [at(start, partition([MASTER], [...new Set(members)])), at(start + ms(1900), heal())];
  });
}
