/** The labels of a stream's nodes: how many messages each has published or received. */
import type { LiveReading } from '../../../sim-core/lesson/live.ts';
import { MAX_HISTORY } from '../../../sim-core/run/live/standing.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { readData, readPart } from '../../shared/live/captions/outcomes.ts';
import { isNumber } from './stream.ts';

export function readStreamRows(nodes: readonly NodeMoment[], window: Trace): Partial<LiveReading> {
  const rows = nodes.map((node, lane) => {
    const label = node.name === 'P' ? labelPublisher(node) : labelSubscriber(window, lane);
    return [node.name, { label }];
  });
  return { rows: Object.fromEntries(rows) };
}

/** The usual label says more while P waits. */
function labelPublisher({ state }: NodeMoment): string {
  const { said = 0 } = readPart<{ said: number }>(state?.parts, 'program');
  const isBlocked = state?.parts.some(({ value }) => value === 'sending');
  return said > 0 && !isBlocked ? `published ${said}` : '';
}

function labelSubscriber(window: Trace, lane: number): string {
  const ends = [...window.data.at.keys()]
    .filter((event) => event < window.length && window.lane(event) === lane)
    .filter((event) => window.kind(event) === 'end')
    .map((event) => window.event(event));
  const { size } = new Set(
    ends.filter(isNumber).map((end) => readData<{ value: number }>(end).value),
  );
  // A window may have left out the earlier calls.
  return size > 0 && ends.length < MAX_HISTORY - 1 ? `received ${size}` : '';
}
