/**
 * Socket queue marks on links. Unsent messages are at the sender's end, and unread ones at the
 * receiver's. In-flight messages are drawn separately.
 */
import { count } from '../../../../sim-core/base/text/format.ts';
import type { Label, Point } from '../../../model/canvas/geometry.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { findLastQueueChange } from '../../../model/trace-index/socket-steps.ts';
import { isFilled, socketsAt, type Queue } from '../../../model/trace-index/sockets.ts';
import { getCurve } from './link-curves.ts';
import type { Stage } from './scene.ts';
import { pointOn } from './curve.ts';

export interface QueueMark {
  /** The queue's latest event. */
  readonly event: number;
  /** The node next to the mark. */
  readonly lane: number;
  readonly at: Point;
  readonly stage: 'to be sent' | 'to be read';
  /** Label on the side away from the node: "3", "6, full", or '' for one message. */
  readonly label: Label;
  /** "2 messages to be sent to S" */
  readonly words: string;
}

/** Positions along the link, as fractions of its length. */
const ENDS = { 'to be sent': 0.05, 'to be read': 0.95 } as const;

const cache = new WeakMap<Stage, readonly QueueMark[]>();

export function getQueueMarks(stage: Stage): readonly QueueMark[] {
  return memoize(cache, stage, () => computeQueueMarks(stage));
}

function computeQueueMarks(stage: Stage): readonly QueueMark[] {
  const { trace, moment } = stage;
  const queues = socketsAt(trace, moment).links.flatMap((link) => link.queues);
  return queues.flatMap((queue) => {
    return [...createMark(stage, queue, 'to be sent'), ...createMark(stage, queue, 'to be read')];
  });
}

function createMark(world: Stage, queue: Queue, stage: QueueMark['stage']): readonly QueueMark[] {
  const { trace, layout, moment } = world;
  const { from, to, messages } = queue;
  const curve = getCurve(layout, from.lane, to.lane);
  const held = messages.filter((message) => message.stage === stage).length;
  if (!curve || held === 0) return [];
  const [node, peer] = stage === 'to be sent' ? [from, `to ${to.node}`] : [to, `from ${from.node}`];
  const at = pointOn(curve, ENDS[stage]);
  const isFull = isFilled(queue);
  const text = [held === 1 ? '' : String(held), isFull ? 'full' : ''].filter(Boolean).join(', ');
  return [
    {
      event: findLastQueueChange(trace, queue, moment.event) ?? 0,
      lane: node.lane,
      at,
      stage,
      label: placeLabel(at, layout.at[node.lane] ?? at, text),
      words: `${count(held, 'message')} ${peer} ${stage}${isFull ? ', the queue is full' : ''}`,
    },
  ];
}

function placeLabel({ x, y }: Point, node: Point, text: string): Label {
  return node.x > x
    ? { text, x: x - 9, y: y + 1, align: 'right' }
    : { text, x: x + 9, y: y + 1, align: 'left' };
}
