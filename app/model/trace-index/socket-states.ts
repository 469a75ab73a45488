/** Socket state labels for lanes, such as "REQ waiting". Most runs have no sockets. */
import { listMachineChanges } from '../../../sim-core/trace/states.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { countUpTo } from '../axis/steps.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { getSockets, type Socket } from './socket-list.ts';

/** The steps that changed a lane's sockets, and the label after each step. */
interface LabelHistory {
  readonly steps: number[];
  readonly labels: string[];
}

const cache = new WeakMap<Trace, readonly LabelHistory[]>();

/** @param until the last event to include. The label is '' if the lane has no socket then. */
export function getSocketLabel(trace: Trace, lane: number, until: number): string {
  const history = memoize(cache, trace, () => computeHistories(trace))[lane];
  return history?.labels[countUpTo(history.steps, until) - 1] ?? '';
}

function computeHistories(trace: Trace): readonly LabelHistory[] {
  const sockets = new Map(getSockets(trace).map((one) => [`${one.lane} ${one.part}`, one]));
  if (sockets.size === 0) return [];
  const states = trace.nodes.map(() => new Map<Socket, string>());
  const histories = trace.nodes.map((): LabelHistory => ({ steps: [], labels: [] }));
  for (const { step, lane, part, value } of listMachineChanges(trace.data)) {
    const socket = sockets.get(`${lane} ${part}`);
    const now = states[lane];
    if (!socket || !now) continue;
    now.set(socket, typeof value === 'string' ? value : '');
    histories[lane]?.steps.push(step);
    histories[lane]?.labels.push(formatLabel(now));
  }
  return histories;
}

/** The label has room for one socket. Prefers one that is waiting, working or closing. */
function formatLabel(states: ReadonlyMap<Socket, string>): string {
  const open = [...states].filter(([, state]) => state !== '');
  const [first] = open.toSorted(([, a], [, b]) => getPriority(b) - getPriority(a));
  if (!first || (open.length > 1 && getPriority(first[1]) === 0)) return '';
  const [{ type }, state] = first;
  return state === 'open' ? type : `${type} ${state}`;
}

function getPriority(state: string): number {
  return ['waiting', 'working', 'closed', 'ending'].includes(state) ? 1 : 0;
}
