/**
 * The ring resize as the source document (`DOCUMENT` in `claim-words.ts`) describes it: the parts
 * of the Master and the members. Options add the variants that its author suggests and other common
 * variants.
 */
import { exactly, type Range } from '../../../../sim-core/base/random/integers.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import {
  defineNode,
  definePart,
  type NodeSpec,
  type Part,
} from '../../../../sim-core/kernel/parts/part.ts';
import type { Clock } from './clock.ts';
import { createMasterMachine } from './master.machine.ts';
import type { MasterSettings, MasterStart } from './master-rules.ts';
import { memberMachine } from './member.machine.ts';
import type { MemberStart } from './member-rules.ts';
import { MASTER } from './messages.ts';
import { createRecordMachine } from './record.machine.ts';
import { ringRecord } from './record.ts';

/** Deviations from the document. Each is off by default. */
export interface OriginalRingOptions {
  /** Phases in which the Master waits for all replies. Defaults to 1, 2 and 3, as written. */
  readonly waitsIn?: MasterSettings['waitsIn'];
  /** Delay between phases if the Master does not wait for replies. Defaults to 0. */
  readonly pause?: Range;
  /** Rule for counting replies. Defaults to `names`. */
  readonly counts?: MasterSettings['counts'];
  /** True if every request and reply carries a round number. Defaults to false. */
  readonly numbersRounds?: boolean;
  /** Position of the cut. Defaults to `most`. */
  readonly cut?: MasterSettings['cut'];
  /** Members that must stop. Defaults to `all`. */
  readonly stops?: MasterSettings['stops'];
  /** Timeout for all replies, and the delay before a retry. By default the Master waits forever. */
  readonly givesUp?: { readonly after: Micros; readonly again: Micros };
  /** True if the resize starts only when all new members have subscribed. Defaults to false. */
  readonly gathers?: boolean;
  /** True if the Master's single thread handles nothing else during a resize. Defaults to false. */
  readonly hasOneThread?: boolean;
  /** A simple standby: a second Master that takes over after a timeout. Defaults to none. */
  readonly standby?: NodeId;
  /** True if a job submitted twice with the same key is one job. Defaults to true. */
  readonly keys?: boolean;
}

/** Configuration common to all rings. */
export interface RingConfig {
  readonly clock: Clock;
  /** The initial member list. */
  readonly members: readonly NodeId[];
  readonly to: readonly NodeId[];
  readonly resize: Range;
  readonly subscribers: readonly NodeId[];
}

/** The Master's heartbeat interval, and the standby's timeout. */
const HEARTBEAT_INTERVAL = ms(200);
const FAILOVER_TIMEOUT = ms(300);

const NO_TIME: Range = { low: 0, high: 0 };

const member = definePart({
  name: 'member',
  machine: memberMachine,
  timers: { work: NO_TIME, subscribe: NO_TIME },
  durable: [],
});

export function originalMember(start: MemberStart): readonly Part[] {
  return [{ ...member, options: start }];
}

export function originalMasters(
  ring: RingConfig,
  options: OriginalRingOptions,
): readonly NodeSpec[] {
  const { clock, members, subscribers } = ring;
  const { standby = null } = options;
  const start = { clock, members, subscribers };
  const master = masterNode(MASTER, { ...start, other: standby, standsBy: false }, ring, options);
  if (standby === null) return [master];
  const other = { ...start, other: MASTER, standsBy: true };
  return [master, masterNode(standby, other, ring, options)];
}

function masterNode(
  name: NodeId,
  start: MasterStart,
  ring: RingConfig,
  options: OriginalRingOptions,
): NodeSpec {
  const { pause = NO_TIME, givesUp, keys = true } = options;
  const { after = 0, again = 0 } = givesUp ?? {};
  const part = definePart({
    name: 'master',
    machine: createMasterMachine(resolveSettings(ring, options), start),
    timers: {
      resize: ring.resize,
      pause,
      patience: exactly(after),
      again: exactly(again),
      alive: exactly(HEARTBEAT_INTERVAL),
      silence: exactly(FAILOVER_TIMEOUT),
    },
    durable: [],
  });
  const { clock, members } = start;
  const record = ringRecord({ clock, members, master: MASTER, refuses: false });
  const machine = createRecordMachine(record, { keys, announces: true });
  return defineNode(name, 'master', [
    part,
    definePart({ name: 'record', machine, timers: {}, durable: [] }),
  ]);
}

/** Resolves the options. All defaults of the settings are defined here. */
function resolveSettings({ to }: RingConfig, options: OriginalRingOptions): MasterSettings {
  return {
    to,
    waitsIn: options.waitsIn ?? [1, 2, 3],
    counts: options.counts ?? 'names',
    numbersRounds: options.numbersRounds ?? false,
    cut: options.cut ?? 'most',
    stops: options.stops ?? 'all',
    givesUp: options.givesUp !== undefined,
    gathers: options.gathers ?? false,
    hasOneThread: options.hasOneThread ?? false,
    standby: options.standby !== undefined,
  };
}
