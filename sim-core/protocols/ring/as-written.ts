/**
 * The ring resize as the document describes it, with the variants that its author thinks of or that
 * others would: the parts of its Master and its members.
 */
import type { Range } from '../../base/integers.ts';
import type { NodeId } from '../../base/names.ts';
import { ms, type Micros } from '../../base/time.ts';
import { defineNode, definePart, type NodeSpec, type Part } from '../../kernel/part.ts';
import type { Clock } from './clock.ts';
import { masterChart } from './master.machine.ts';
import type { MasterSettings, MasterStart } from './master-rules.ts';
import { memberChart } from './member.machine.ts';
import type { MemberStart } from './member-rules.ts';
import { MASTER } from './messages.ts';
import { recordChart } from './record.machine.ts';
import { ringRecord } from './record.ts';

/** What can differ from the document; each is off unless asked for. */
export interface AsWritten {
  /** Phases in which the Master waits for all answers. Usual, as written: 1, 2 and 3. */
  readonly waitsIn?: MasterSettings['waitsIn'];
  /** Between phases, where it does not wait. Usual: no time. */
  readonly pause?: Range;
  /** Usual: names. */
  readonly counts?: MasterSettings['counts'];
  /** Each round has a number, in every message of both directions. Usual: false. */
  readonly numbersRounds?: boolean;
  /** Usual: at the most. */
  readonly cut?: MasterSettings['cut'];
  /** Usual: all. */
  readonly stops?: MasterSettings['stops'];
  /** So long it waits for all answers, and so long until it begins again. Usual: for ever. */
  readonly givesUp?: { readonly after: Micros; readonly again: Micros };
  /** It begins when all new members have subscribed. Usual: false. */
  readonly gathers?: boolean;
  /** The Master's one thread takes nothing else while it resizes the ring. Usual: false. */
  readonly hasOneThread?: boolean;
  /** A plain standby: another Master, that takes over after some silence. Usual: none. */
  readonly standby?: NodeId;
  /** A job that is handed in twice under one key is one job. Usual: true. */
  readonly keys?: boolean;
}

/** What every ring has. */
export interface Ring {
  readonly clock: Clock;
  /** In force at the start. */
  readonly members: readonly NodeId[];
  readonly to: readonly NodeId[];
  readonly resize: Range;
  readonly subscribers: readonly NodeId[];
}

/** Between two words of a Master to its standby, and how long the standby waits for one. */
const ALIVE = ms(200);
const SILENCE = ms(300);

const NO_TIME: Range = { low: 0, high: 0 };

const member = definePart({
  name: 'member',
  machine: memberChart,
  timers: { work: NO_TIME, subscribe: NO_TIME },
  durable: [],
});

export function writtenMember(start: MemberStart): readonly Part[] {
  return [{ ...member, options: start }];
}

export function writtenMasters(ring: Ring, options: AsWritten): readonly NodeSpec[] {
  const { clock, members, subscribers } = ring;
  const { standby = null } = options;
  const start = { clock, members, subscribers };
  const master = masterNode(MASTER, { ...start, other: standby, standsBy: false }, ring, options);
  if (standby === null) return [master];
  const other = { ...start, other: MASTER, standsBy: true };
  return [master, masterNode(standby, other, ring, options)];
}

function masterNode(name: NodeId, start: MasterStart, ring: Ring, options: AsWritten): NodeSpec {
  const { pause = NO_TIME, givesUp, keys = true } = options;
  const { after = 0, again = 0 } = givesUp ?? {};
  const part = definePart({
    name: 'master',
    machine: masterChart(settingsOf(ring, options), start),
    timers: {
      resize: ring.resize,
      pause,
      patience: exactly(after),
      again: exactly(again),
      alive: exactly(ALIVE),
      silence: exactly(SILENCE),
    },
    durable: [],
  });
  const { clock, members } = start;
  const record = ringRecord({ clock, members, master: MASTER, refuses: false });
  const machine = recordChart(record, { keys, announces: true });
  return defineNode(name, 'master', [
    part,
    definePart({ name: 'record', machine, timers: {}, durable: [] }),
  ]);
}

/** What the options come to: the one place that knows what is usual. */
function settingsOf({ to }: Ring, options: AsWritten): MasterSettings {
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

function exactly(time: Micros): Range {
  return { low: time, high: time };
}
