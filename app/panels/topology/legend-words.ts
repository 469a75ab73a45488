/** Legend items of the topology panel at one moment. */
import type { Stretch } from '../../../sim-core/trace/spans.ts';
import { timerName } from '../../words/words.ts';
import { queuesOn } from './queues.ts';
import { trafficAt, type Stage, type TimerMark } from './scene.ts';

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
export function legendAt(stage: Stage, at: number | null): TopologyLegendItem[] {
  const { trace, talk, moment, event } = stage;
  const { messages, losses, timers } = trafficAt(stage, at ?? trace.at(Math.max(0, event)));
  const runs = at === null;
  const has = (kind: Stretch['kind']) => moment.intervals.some((stretch) => stretch.kind === kind);
  const queues = queuesOn(stage);
  const items: readonly (readonly [boolean, LegendMark, string])[] = [
    [runs || messages.some(({ shape }) => shape === 'request'), 'request', 'message'],
    [runs || messages.some(({ shape }) => shape === 'reply'), 'reply', 'reply'],
    [messages.some(({ held }) => held !== ''), 'held', 'delayed'],
    [runs ? talk.lost.length > 0 : losses.length > 0, 'lost', 'lost'],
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
    const own = timers.filter((timer) => Math.min(1, timer.ring) === ring);
    const names = own.map(({ name }) => timerName(name, trace.data.guide?.words));
    const words = [...new Set(names)].toSorted().join(', ');
    return words === '' ? [] : [{ mark, words }];
  });
}
