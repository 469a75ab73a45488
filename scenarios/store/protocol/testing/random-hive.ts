/**
 * Random hive runs. Founders and new nodes get random positions, clients make random calls, and
 * crashes and partitions occur. Then the faults stop, and the hive must converge.
 */
import { uniformBelow, type Range } from '../../../../sim-core/base/random/integers.ts';
import { keyedRng } from '../../../../sim-core/base/random/rng.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, heal, partition, restart } from '../../../../sim-core/network/faults.ts';
import type { Cluster } from '../../../../sim-core/lesson/scenario.ts';
import { hiveClient, hiveNode, type HiveOptions } from '../nodes/hive.ts';
import type { StoreRequest } from '../nodes/messages.ts';
import { scriptedCalls, type ScriptedCall } from '../programs/scripted-calls.ts';

export interface RandomHiveConfig {
  readonly seed: number;
  readonly options: Partial<HiveOptions>;
  readonly faults?: 'one leaves' | 'one crash' | 'crashes' | 'partitions';
  readonly founders?: number;
  readonly newcomers?: number;
  /** Start time of the new nodes. */
  readonly joins?: Range;
}

/** `constructor` tests an alias that is also a property of every object. */
const ALIASES = [
  'bike',
  'boat',
  'constructor',
  'bus',
  'cab',
  'car',
  'lock',
  'tram',
  'truck',
  'van',
];
export const CONTENTS = Object.fromEntries(ALIASES.slice(0, 6).map((alias) => [alias, 'first']));

/** All faults end by this time, in milliseconds. Only neighbour checks run afterwards. */
const BUSY = 900;
const END = 1700;

type Draw = (count: number) => number;

export function buildRandomHive(config: RandomHiveConfig, claims: readonly Claim[]): Cluster {
  const { seed, options, faults, joins = { low: ms(30), high: ms(500) } } = config;
  const rng = keyedRng(seed);
  let draws = 0;
  const draw: Draw = (count) => uniformBelow(count, rng.u32('life', '', draws++));
  const founders = named('N', config.founders ?? 1 + draw(4));
  const newcomers = named('M', config.newcomers ?? draw(4));
  const all = [...founders, ...newcomers];
  // New nodes only know N1, so N1 must not be lost permanently if there are any.
  const removable = newcomers.length === 0 ? all : all.slice(1);
  const hive: HiveOptions = {
    founders,
    ids: Object.fromEntries(all.map((name) => [name, draw(65_536)])),
    contents: CONTENTS,
    stabilization: { least: ms(30), most: ms(120) },
    leaves: faults === 'one leaves' ? pickLeaver(removable, draw) : {},
    ...options,
  };
  const script =
    faults === undefined ? [] : FAULTS[faults](faults === 'one crash' ? removable : all, draw);
  return {
    nodes: [
      ...founders.map((name) => hiveNode(name, hive)),
      ...newcomers.map((name) => hiveNode(name, hive, { contact: 'N1', joins })),
      ...['A', 'B'].map((name) => busyClient(name, founders, draw)),
    ],
    network: {
      links: 'ordered',
      rules: [{ type: 'latency', latency: { shape: 'uniform', low: ms(1), high: ms(10) } }],
    },
    script,
    claims,
    ends: ms(END),
  };
}

function named(letter: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);
}

function busyClient(name: string, nodes: readonly string[], draw: Draw): NodeSpec {
  const list = Array.from({ length: 12 }, (_, n): ScriptedCall => {
    const request = drawRequest(`${name}${n}`, draw);
    return { after: { low: 0, high: ms(40) }, request };
  });
  const retries = { timeout: ms(300), attempts: 40, backoff: { low: ms(5), high: ms(15) } };
  return hiveClient(name, scriptedCalls(list), { nodes, ...retries });
}

/** Every write has a unique value, so that a read identifies its write. */
function drawRequest(content: string, draw: Draw): StoreRequest {
  const alias = ALIASES[draw(ALIASES.length)] ?? '';
  const requests: readonly StoreRequest[] = [
    { type: 'put', alias, content },
    { type: 'get', alias },
    { type: 'get', alias },
    { type: 'update', alias, content },
    { type: 'get_update', alias, content },
    { type: 'compare_and_swap', alias, content, comparand: 'first' },
    { type: 'remove', alias },
    { type: 'get_remove', alias },
  ];
  return requests[draw(requests.length)] ?? { type: 'get', alias };
}

/** Leaving is not a scripted fault. Its time is one of the hive's options. */
const FAULTS = {
  'one leaves': () => [],
  'one crash': oneCrash,
  crashes: crashesAndRestarts,
  partitions,
};

function pickLeaver(all: readonly string[], draw: Draw): Readonly<Record<string, Range>> {
  const moment = ms(100 + draw(400));
  return { [all[draw(all.length)] ?? '']: { low: moment, high: moment } };
}

function oneCrash(all: readonly string[], draw: Draw): readonly ScriptedFault[] {
  return [at(ms(100 + draw(400)), crash(all[draw(all.length)] ?? ''))];
}

/** Each crashed node restarts before the next crash. */
function crashesAndRestarts(all: readonly string[], draw: Draw): readonly ScriptedFault[] {
  return [100, 400, 700].flatMap((moment) => {
    const victim = all[draw(all.length)] ?? '';
    const crashAt = moment + draw(100);
    return [at(ms(crashAt), crash(victim)), at(ms(crashAt + 10 + draw(190)), restart(victim))];
  });
}

/** Partitions the nodes into two groups for a while. Clients can reach all of them. */
function partitions(all: readonly string[], draw: Draw): readonly ScriptedFault[] {
  return [100, 500].flatMap((moment) => {
    const [some, others] = [0, 1].map(() => new Array<string>());
    for (const node of all) (draw(2) === 0 ? some : others)?.push(node);
    const startsAt = moment + draw(100);
    return [
      at(ms(startsAt), partition(some ?? [], others ?? [])),
      at(ms(startsAt + 20 + draw(BUSY - 600)), heal()),
    ];
  });
}
