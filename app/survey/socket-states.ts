/** Socket state labels for lanes, such as "REQ waiting". Most runs have no sockets. */
import { chartChanges } from '../../sim-core/trace/states.ts';
import type { Trace } from '../../sim-core/trace/trace.ts';
import { countUpTo } from '../axis/steps.ts';
import { once } from '../page/once.ts';
import { socketsOf, type Socket } from './sockets.ts';

/** The steps that changed a lane's sockets, and the label after each step. */
interface Course {
  readonly steps: number[];
  readonly labels: string[];
}

const known = new WeakMap<Trace, readonly Course[]>();

/** @param until the last event to include. The label is '' if the lane has no socket then. */
export function socketWords(trace: Trace, lane: number, until: number): string {
  const course = once(known, trace, () => coursesOf(trace))[lane];
  return course?.labels[countUpTo(course.steps, until) - 1] ?? '';
}

function coursesOf(trace: Trace): readonly Course[] {
  const sockets = new Map(socketsOf(trace).map((one) => [`${one.lane} ${one.part}`, one]));
  if (sockets.size === 0) return [];
  const states = trace.nodes.map(() => new Map<Socket, string>());
  const courses = trace.nodes.map((): Course => ({ steps: [], labels: [] }));
  for (const { step, lane, part, value } of chartChanges(trace.data)) {
    const socket = sockets.get(`${lane} ${part}`);
    const now = states[lane];
    if (!socket || !now) continue;
    now.set(socket, typeof value === 'string' ? value : '');
    courses[lane]?.steps.push(step);
    courses[lane]?.labels.push(wordsOf(now));
  }
  return courses;
}

/** The label has room for one socket. Prefers one that is waiting, working or closing. */
function wordsOf(states: ReadonlyMap<Socket, string>): string {
  const open = [...states].filter(([, state]) => state !== '');
  const [first] = open.toSorted(([, a], [, b]) => weightOf(b) - weightOf(a));
  if (!first || (open.length > 1 && weightOf(first[1]) === 0)) return '';
  const [{ type }, state] = first;
  return state === 'open' ? type : `${type} ${state}`;
}

function weightOf(state: string): number {
  return ['waiting', 'working', 'closed', 'ending'].includes(state) ? 1 : 0;
}
