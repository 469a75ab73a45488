/**
 * The repaired ring under random faults. Any link can fail, and any node can crash and restart.
 * Every variant claims that each job gets exactly one result, and that the ring resumes.
 */
import { ratio, uniformBelow, uniformBetween } from '../../../sim-core/base/random/integers.ts';
import { ms } from '../../../sim-core/base/time.ts';
import {
  at,
  type FaultDrawer,
  type ScriptedFault,
} from '../../../sim-core/kernel/schedule/script.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import { crash, heal, partition, restart } from '../../../sim-core/network/faults.ts';
import type { Rule } from '../../../sim-core/network/rules.ts';
import { drawFaultProfile } from '../../../sim-core/network/random-faults.ts';
import {
  resumedMeetsUnsynchronised,
  stoppedBeforePhase2,
  twoMemberListsAtWork,
} from '../../ring/protocol/claims/claims.ts';
import { resultRecordedTwice } from '../../ring/protocol/claims/fault-claims.ts';
import {
  MASTER,
  ring,
  ringRecord,
  TWELVE_HOURS,
  type RingOptions,
} from '../../ring/protocol/index.ts';
import {
  jobSkipped,
  rerunWithoutFault,
  theRingFinishes,
} from '../../ring/protocol/claims/job-claims.ts';
import { datagrams } from '../../raft/lessons/cluster.ts';
import { CONNECTIONS, D_JOINS, FOUR, THREE } from '../../ring/lessons/four-members.ts';
import { within } from '../../shared/vocabulary.ts';
import type { Model } from '../define/model.ts';
import { randomFaults } from './random-faults.ts';
import { RING_SOURCE } from './ring.ts';
import { defineWideModel } from './wide-model.ts';

const WINDOW = ms(5000);
const WINDOWS = 3;
const JOBS = 60;
const FINAL_LIST = ['B', 'C', 'D'];

const LONG_DELAYS: Rule = { type: 'reordering', chance: ratio(1, 20), by: within(0, 2500) };
const LATE_RESULTS = FOUR.flatMap((member): Rule[] => [
  { ...LONG_DELAYS, chance: ratio(1, 3), from: member, to: 'Record' },
  { ...LONG_DELAYS, chance: ratio(1, 3), from: 'Record', to: member },
]);

interface Setup {
  readonly repairs?: RingOptions['repairs'];
  /** Adds the claims that leases stop a dropped member. They assume that no member pauses. */
  readonly checksLeases?: true;
  /** Replaces the random faults and the flapping links. */
  readonly drawFaults?: FaultDrawer;
  /** Defaults to `LONG_DELAYS`. */
  readonly delays?: readonly Rule[];
}

export const ringFaults: Model = defineWideModel(
  {
    id: 'models/ring-faults',
    about: 'The repaired ring resizes under random crashes, pauses, partitions, losses and delays.',
    source: RING_SOURCE,
    isSampled: true,
  },
  {
    leases: {
      about: 'A lease stops a dropped member in time. The Master and the record may also pause.',
      build: () => build({ checksLeases: true }),
    },
    standby: {
      about: 'The Master and a standby take over from each other. Members hold leases.',
      build: () => build({ repairs: { deputies: ['Deputy'] }, checksLeases: true }),
    },
    'no-leases': {
      about: 'A dropped member keeps working, so only the record protects the results.',
      build: () => build({ repairs: { lease: null } }),
    },
    'long-partitions': {
      about: 'Members without leases lose the Master until the record has rejected their results.',
      build: () => build({ repairs: { lease: null }, drawFaults: drawLongPartitions, delays: [] }),
    },
    reboots: {
      about: 'Nodes restart so quickly that messages from before the crash are still in flight.',
      build: () => build({ drawFaults: drawReboots }),
    },
    'late-results': {
      about: 'A result or its rejection is often still in flight when its member rejoins.',
      build: () => build({ delays: [LONG_DELAYS, ...LATE_RESULTS] }),
    },
    'on-raft': {
      about: 'Three Raft servers hold the record, the Master has a standby, and links are ordered.',
      build: () => ({
        ...build({ repairs: { deputies: ['Deputy'], record: ['R1', 'R2', 'R3'] } }),
        network: CONNECTIONS,
      }),
    },
  },
);

function build({ repairs, checksLeases, drawFaults, delays = [LONG_DELAYS] }: Setup): MinimalModel {
  const secondResize = { to: FINAL_LIST, after: ms(1500) };
  const options = { ...D_JOINS, jobs: JOBS, resize: within(300, 3000) };
  const nodes = ring({ ...options, repairs: { ...repairs, secondResize } });
  const names = nodes.map(({ name }) => name);
  const draw =
    drawFaults ?? randomFaults({ nodes: names, mortal: names, window: WINDOW, windows: WINDOWS });
  const pauses = { kinds: ['pause'], on: ratio(1, 2), until: WINDOW * WINDOWS } as const;
  const pausing = checksLeases ? names.filter((name) => !FOUR.includes(name)) : names;
  const clock = { ...TWELVE_HOURS, jobs: JOBS };
  const record = repairs?.record ? ringRecord({ clock, members: THREE, master: MASTER }) : null;
  return {
    nodes,
    network: datagrams(),
    script: [],
    drawFaults: (choices) => [
      ...addDelays(draw(choices), delays),
      ...drawFaultProfile(pauses, choices, pausing).faults,
    ],
    claims: [
      ...(checksLeases ? [twoMemberListsAtWork(), stoppedBeforePhase2()] : []),
      resumedMeetsUnsynchronised(),
      jobSkipped(JOBS, record),
      resultRecordedTwice(record),
      rerunWithoutFault(),
      theRingFinishes(JOBS, FINAL_LIST, record),
    ],
    // The ring needs a calm period to finish its jobs.
    ends: WINDOW * WINDOWS + ms(20_000),
    disabled: [],
  };
}

/** The delays end with the other faults, because they can cause a new round at any time. */
function addDelays(faults: readonly ScriptedFault[], delays: readonly Rule[]): ScriptedFault[] {
  const setRules = (time: number, rules: readonly Rule[]) => at(time, { type: 'weather', rules });
  return [
    setRules(0, delays),
    ...faults.map((one) =>
      'at' in one && one.fault.type === 'weather'
        ? setRules(one.at, [...one.fault.rules, ...delays])
        : one,
    ),
    setRules(WINDOW * WINDOWS, []),
  ];
}

/** Every half second, one node crashes and restarts within 50 ms. */
function drawReboots(choices: Parameters<FaultDrawer>[0]): ReturnType<FaultDrawer> {
  const nodes = [MASTER, 'Record', ...FOUR];
  return Array.from({ length: 20 }, (_, n) => n).flatMap((n) => {
    const draw = (key: string): number => choices.u32('swarm', `reboot ${key}`, n);
    const node = nodes[uniformBelow(nodes.length, draw('node'))] ?? MASTER;
    const start = n * ms(500) + uniformBetween(within(1, 449), draw('start'));
    const end = start + uniformBetween(within(1, 50), draw('length'));
    return [at(start, crash(node)), at(end, restart(node))];
  });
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
