/**
 * Schemas for untrusted network rules, partitions and node faults. Every value is bounded. The
 * types are defined in `network/`.
 */
import * as z from 'zod/mini';
import { MAX_ARGUMENTS } from '../kernel/parts/command-spec.ts';
import { FROZEN_CLOCK_PPM, type Fault, type FaultOfType } from '../network/faults.ts';
import type { Latency, Rule } from '../network/rules.ts';
import type { RandomPartition, Partition } from '../network/partitions.ts';
import {
  MAX_MICROS,
  rangeChecks,
  listOf,
  longName,
  micros,
  name,
  node,
  nodes,
  oneOf,
  range,
  ratio,
  record,
  unknownKind,
  integer,
} from './field-schemas.ts';

const MAX_RULES = 32;
const MAX_GROUPS = 16;
const MAX_MESSAGES = 1_000_000;
const MAX_BYTES_PER_SECOND = 1_000_000_000_000;
/** Above this mean, the exponential lookup table would have to round. */
const MAX_MEAN = 4_294_967_295;
/** A clock may run up to 50% fast. In the other direction it may almost stop. */
const MAX_DRIFT = 500_000;

const between = (what: string) => ({
  from: z.exactOptional(node(`The sender in ${what}`)),
  to: z.exactOptional(node(`The receiver in ${what}`)),
});

const latency: z.ZodMiniType<Latency> = z.discriminatedUnion(
  'shape',
  [
    record('A fixed latency', { shape: z.literal('fixed'), micros: micros('A fixed latency') }),
    record('A uniform latency', {
      shape: z.literal('uniform'),
      low: micros('The “low” of a uniform latency'),
      high: micros('The “high” of a uniform latency'),
    }).check(...rangeChecks('A uniform latency')),
    record('An exponential latency', {
      shape: z.literal('exponential'),
      least: micros('The “least” of an exponential latency'),
      mean: integer('The mean of an exponential latency, in microseconds,', 0, MAX_MEAN),
    }),
    record('A bimodal latency', {
      shape: z.literal('bimodal'),
      usual: range('The “usual” range of a bimodal latency'),
      tail: range('The tail of a bimodal latency'),
      chance: ratio('The probability of a bimodal latency’s tail'),
    }),
  ],
  {
    error: unknownKind('A latency shape', 'shape', ['fixed', 'uniform', 'exponential', 'bimodal']),
  },
);

const RULES = [
  'latency',
  'offset',
  'loss',
  'duplication',
  'reordering',
  'bandwidth',
  'capacity',
  'connection',
];

const rule: z.ZodMiniType<Rule> = z.discriminatedUnion(
  'type',
  [
    record('A latency rule', { type: z.literal('latency'), latency, ...between('a latency rule') }),
    record('An offset rule', {
      type: z.literal('offset'),
      range: range('The range of an offset'),
      ...between('an offset rule'),
    }),
    record('A loss rule', {
      type: z.literal('loss'),
      chance: ratio('The probability of a loss'),
      ...between('a loss rule'),
    }),
    record('A duplication rule', {
      type: z.literal('duplication'),
      chance: ratio('The probability of a duplication'),
      ...between('a duplication rule'),
    }),
    record('A reordering rule', {
      type: z.literal('reordering'),
      chance: ratio('The probability of a reordering'),
      by: range('The “by” of a reordering'),
      ...between('a reordering rule'),
    }),
    record('A bandwidth rule', {
      type: z.literal('bandwidth'),
      bytesPerSecond: integer('The “bytesPerSecond” of a bandwidth rule', 1, MAX_BYTES_PER_SECOND),
      ...between('a bandwidth rule'),
    }),
    record('A capacity rule', {
      type: z.literal('capacity'),
      messages: integer('The “messages” of a capacity rule', 1, MAX_MESSAGES),
      whenFull: oneOf('The “whenFull” of a capacity rule', [
        'drop newest',
        'drop oldest',
        'block sender',
      ]),
      ...between('a capacity rule'),
    }),
    record('A connection rule', {
      type: z.literal('connection'),
      connect: range('The connect time of a connection'),
      patience: micros('The timeout (“patience”) of a connection'),
      ...between('a connection rule'),
    }),
  ],
  { error: unknownKind('A rule', 'type', RULES) },
);

const groups = z
  .array(nodes('A group of a partition'), {
    error: 'The groups of a partition should be a list of lists.',
  })
  .check(
    z.minLength(2, { error: 'A partition should have at least two groups.' }),
    z.maxLength(MAX_GROUPS, { error: `A partition should have at most ${MAX_GROUPS} groups.` }),
    z.refine(areDisjoint, { error: 'A node cannot be in two groups of a partition.' }),
  );

const sides = z
  .tuple([nodes('A side of a bridge'), nodes('A side of a bridge')], {
    error: 'A bridge should have two sides.',
  })
  .check(z.refine(areDisjoint, { error: 'A node cannot be on both sides of a bridge.' }));

const randomPartition = record('A random partition', {
  type: z.literal('drawn'),
  shape: oneOf('The shape of a random partition', [
    ...(['isolate', 'halves', 'bridge', 'majorityRing', 'reaches'] as const),
  ]),
  of: nodes('The nodes of a random partition', 2),
  node: z.exactOptional(node('The node of a random partition')),
}).check(
  z.refine(({ shape, node }) => (shape === 'reaches') === (node !== undefined), {
    error:
      'A random partition needs a “node” if its shape is “reaches”, and cannot have one otherwise.',
  }),
);

const PARTITION_TYPES = ['groups', 'oneWay', 'isolate', 'bridge', 'majorityRing', 'drawn'];

const partition: z.ZodMiniType<Partition | RandomPartition> = z.discriminatedUnion(
  'type',
  [
    record('A partition into groups', { type: z.literal('groups'), groups }),
    record('A one-way partition', {
      type: z.literal('oneWay'),
      from: nodes('The senders in a one-way partition'),
      to: nodes('The receivers in a one-way partition'),
    }),
    record('A partition that isolates a node', {
      type: z.literal('isolate'),
      node: node('The isolated node of a partition'),
    }),
    record('A bridge', {
      type: z.literal('bridge'),
      node: node('The node of a bridge'),
      sides,
    }).check(
      z.refine(({ node, sides }) => !sides.flat().includes(node), {
        error: 'The node of a bridge should be on neither side.',
      }),
    ),
    record('A majority ring', {
      type: z.literal('majorityRing'),
      ring: nodes('The nodes of a majority ring', 3),
    }),
    randomPartition,
  ],
  { error: unknownKind('A partition', 'type', PARTITION_TYPES) },
);

/** The effect of a crash on writes that have not been synced to disk. */
export const unsynced = oneOf('The “unsynced” of a crash', ['lost', 'torn']);

const onNode = <const Type extends Fault['type']>(type: Type, what: string) =>
  record(`A ${what}`, { type: z.literal(type), node: node(`The node of a ${what}`) });

export const commandFields = {
  node: node('The node of a command'),
  name: longName('The name of a command'),
  args: listOf('The arguments of a command', name('An argument of a command'), MAX_ARGUMENTS),
};

const FAULTS = {
  partition: record('A partition fault', { type: z.literal('partition'), wall: partition }),
  heal: record('A heal', { type: z.literal('heal') }),
  clog: record('A clog', { type: z.literal('clog'), ...between('a clog') }),
  unclog: record('An unclog', { type: z.literal('unclog'), ...between('an unclog') }),
  swizzle: record('A swizzle', {
    type: z.literal('swizzle'),
    nodes: nodes('The nodes of a swizzle'),
    over: micros('The duration of a swizzle'),
  }),
  reset: record('A reset', {
    type: z.literal('reset'),
    between: z
      .tuple([node('An endpoint of a reset'), node('An endpoint of a reset')], {
        error: 'A reset needs two different nodes.',
      })
      .check(z.refine(([a, b]) => a !== b, { error: 'A reset needs two different nodes.' })),
  }),
  weather: record('A change of network conditions', {
    type: z.literal('weather'),
    rules: listOf('The rules of a change of network conditions', rule, MAX_RULES),
  }),
  crash: record('A crash', {
    type: z.literal('crash'),
    node: node('The node of a crash'),
    unsynced: z.exactOptional(unsynced),
  }),
  restart: record('A restart', {
    type: z.literal('restart'),
    node: node('The node of a restart'),
    disk: z.exactOptional(oneOf('The disk of a restart', ['empty'])),
  }),
  pause: onNode('pause', 'pause'),
  resume: onNode('resume', 'resume'),
  clockStep: record('A clock step', {
    type: z.literal('clockStep'),
    node: node('The node of a clock step'),
    by: integer('The “by” of a clock step, in microseconds,', -MAX_MICROS, MAX_MICROS),
    timers: z.exactOptional(z.literal(true, 'The “timers” of a clock step must be true.')),
  }),
  clockDrift: record('A clock drift', {
    type: z.literal('clockDrift'),
    node: node('The node of a clock drift'),
    ppm: integer('The “ppm” of a clock drift', FROZEN_CLOCK_PPM, MAX_DRIFT),
  }),
  slowSync: record('A slow sync', {
    type: z.literal('slowSync'),
    node: node('The node of a slow sync'),
    range: range('The range of a slow sync'),
  }),
  liveness: record('A liveness fault', {
    type: z.literal('liveness'),
    core: nodes('The core of a liveness fault'),
  }),
  command: record('A command', { type: z.literal('command'), ...commandFields }),
} satisfies { readonly [Type in Fault['type']]: z.ZodMiniType<FaultOfType<Type>> };

type FaultSchema = (typeof FAULTS)[Fault['type']];

export const fault: z.ZodMiniType<Fault> = z.discriminatedUnion(
  'type',
  // Zod needs to know that the list is not empty.
  Object.values(FAULTS) as [FaultSchema, ...FaultSchema[]],
  { error: unknownKind('A fault', 'type', Object.keys(FAULTS)) },
);

/** True if no node is in two of the lists. */
function areDisjoint(lists: readonly (readonly string[])[]): boolean {
  return new Set(lists.flat()).size === lists.flat().length;
}
