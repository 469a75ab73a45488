/**
 * Heartbeat rounds that reads waited for (Ongaro's thesis, section 6.4). A round lasts from the
 * step that sends its heartbeats until a majority has acknowledged them or the leader gives up.
 */
import { listMachineChanges } from '../../../../sim-core/trace/states.ts';
import { hasField } from '../../../../sim-core/trace/columns.ts';
import type { Intervals } from '../../axis/intervals.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { read } from '../../shapes/shape.ts';
import { SERVER, type ServerState } from '../../shapes/raft.ts';
import { indexByTime } from '../resources.ts';
import type { TraceIndex } from '../trace-index.ts';

interface ReadRound {
  /** The step that started the round. */
  readonly event: number;
  readonly round: number;
  /** In microseconds. */
  readonly from: number;
  readonly until: number;
  /** True if a majority replied. False if the leader stepped down, crashed or is still waiting. */
  readonly isAcknowledged: boolean;
}

export interface ReadRounds {
  readonly rounds: readonly ReadRound[];
  readonly intervals: Intervals;
}

const cache = new WeakMap<TraceIndex, ReadRounds>();

export function getReadRounds(traceIndex: TraceIndex): ReadRounds {
  return memoize(cache, traceIndex, () => {
    const rounds = hasField(traceIndex.trace.data.states, 'reading')
      ? computeRounds(traceIndex)
      : [];
    return { rounds, intervals: indexByTime(rounds) };
  });
}

/** Returns the rounds that a leader's pending reads wait for. Round 0 means no round. */
export function getAwaitedRounds({ waiting }: ServerState['reading']): readonly number[] {
  return waiting.map(({ round }) => round).filter(Boolean);
}

/** Reports only the oldest round if a leader waits for several at once. */
function computeRounds({ trace }: TraceIndex): readonly ReadRound[] {
  const rounds: ReadRound[] = [];
  const open = new Map<number, ReadRound>();
  for (const { step, lane, field, value } of listMachineChanges(trace.data, new Set(['reading']))) {
    const isDown = field !== 'reading' && value === null;
    if (field !== 'reading' && !isDown) continue;
    const reading = read(SERVER.reading, value);
    const at = trace.at(step);
    const before = open.get(lane);
    const [round] = getAwaitedRounds(reading);
    if (before?.round === round) continue;
    // The round counter resets when a leader steps down.
    if (before) rounds.push({ ...before, until: at, isAcknowledged: reading.round > 0 });
    if (round === undefined) open.delete(lane);
    else open.set(lane, { event: step, round, from: at, until: trace.ends, isAcknowledged: false });
  }
  return [...rounds, ...open.values()];
}
