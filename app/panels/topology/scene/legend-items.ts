/** Legend items of the topology panel at one moment. */
import type { StatusInterval } from '../../../../sim-core/trace/spans.ts';
import { formatTimerName } from '../../../model/text/format-data.ts';
import { getQueueMarks } from './queues.ts';
import { computeTraffic, type Stage, type TimerMark } from './scene.ts';

export type LegendMark =
  | 'request'
  | 'reply'
  | 'held'
  | 'lost'
  | 'wall'
  | 'clogged'
  | 'broken'
  | 'timer'
  | 'second'
  | 'to be sent'
  | 'to be read';

export interface TopologyLegendItem {
  readonly mark: LegendMark;
  readonly words: string;
}

/** @param at in microseconds, or null during playback, when messages change too fast to list */
export function computeLegend(stage: Stage, at: number | null): TopologyLegendItem[] {
  const { trace, talk, moment, event } = stage;
  const { messages, losses, timers } = computeTraffic(stage, at ?? trace.at(Math.max(0, event)));
  const isPlaying = at === null;
  const has = (kind: StatusInterval['kind']) =>
    moment.intervals.some((interval) => interval.kind === kind);
  const queues = getQueueMarks(stage);
  const items: readonly (readonly [boolean, LegendMark, string])[] = [
    [isPlaying || messages.some(({ shape }) => shape === 'request'), 'request', 'message'],
    [isPlaying || messages.some(({ shape }) => shape === 'reply'), 'reply', 'reply'],
    [messages.some(({ held }) => held !== ''), 'held', 'delayed'],
    [isPlaying ? talk.lost.length > 0 : losses.length > 0, 'lost', 'lost'],
    [queues.some((queue) => queue.stage === 'to be sent'), 'to be sent', 'to be sent'],
    [queues.some((queue) => queue.stage === 'to be read'), 'to be read', 'to be read'],
    [moment.partitions.length > 0, 'wall', 'partition'],
    [has('clogged'), 'clogged', 'clogged'],
    [has('broken'), 'broken', 'broken connection'],
  ];
  const marks = items.flatMap(([shown, mark, words]) => (shown ? [{ mark, words }] : []));
  return [...marks, ...timerItems(timers, stage)];
}

/** Lists the running timers. Timers that are drawn alike share an item. */
function timerItems(timers: readonly TimerMark[], { trace }: Stage): TopologyLegendItem[] {
  const marks = ['timer', 'second'] as const;
  return marks.flatMap((mark, ring) => {
    const ringTimers = timers.filter((timer) => Math.min(1, timer.ring) === ring);
    const names = ringTimers.map(({ name }) => formatTimerName(name, trace.data.guide?.words));
    const words = [...new Set(names)].toSorted().join(', ');
    return words === '' ? [] : [{ mark, words }];
  });
}
