/**
 * Timers that keep firing and messages that keep arriving, such as a heartbeat. A rhythm of the run
 * without faults has *lapsed* if fewer nodes of a role keep it after a fault. Another node of the
 * role may take it over, as a new leader does.
 */
import { ms, type Micros } from '../../base/time.ts';
import { armedTimers } from '../../kernel/world/timers.ts';
import type { World } from '../../kernel/world/world.ts';
import type { TraceEvent } from '../../trace/event.ts';

/** One node's timer, or one type of message from one node to another. */
export interface Rhythm {
  /** The timer or the type, with the role. */
  readonly activity: string;
  /** The timer's owner, or the message's recipient. */
  readonly node: string;
  readonly timer: string | null;
  beats: number;
  last: Micros;
  /** The longest time between two beats. */
  period: Micros;
}

/** A run does not wait for longer than this for the next round of something periodic. */
export const MAX_PERIOD = ms(10_000);

const MIN_BEATS = 3;

/** A rhythm has stopped after this many periods without a beat. */
const PATIENCE = 2;

export class Rhythms {
  private readonly all = new Map<string, Rhythm>();
  private latest: Micros = 0;

  /** Takes a timer that fires, or a message that arrives or that only chance has lost. */
  beat({ kind, at, node, part, peer, type }: TraceEvent): void {
    const isTimer = kind === 'timerFired';
    const key = `${node} ${isTimer ? '' : peer} ${type}`;
    let rhythm = this.all.get(key);
    if (!rhythm) {
      const activity = `no ${isTimer ? 'timer' : 'message'} ${part} ${type}`;
      rhythm = { activity, node, timer: isTimer ? type : null, beats: 0, last: at, period: 0 };
      this.all.set(key, rhythm);
    }
    rhythm.beats++;
    rhythm.period = Math.max(rhythm.period, at - rhythm.last);
    rhythm.last = this.latest = at;
  }

  /** Lists the rhythms that still go on. */
  listLasting(): Rhythm[] {
    return [...this.all.values()].filter(
      ({ beats, last, period }) => beats >= MIN_BEATS && this.latest - last <= PATIENCE * period,
    );
  }

  /** Lists the usual activities that have lapsed, or have not shown themselves since a fault. */
  listLapsed(world: World, usual: readonly Rhythm[], faultAt: Micros): string[] {
    const isUp = ({ node }: Rhythm): boolean => world.byName.get(node)?.running === true;
    const expected = groupByActivity(usual.filter(isUp));
    const actual = groupByActivity([...this.all.values()].filter(isUp));
    return [...expected].flatMap(([activity, rhythms]) => {
      const period = Math.max(...rhythms.map((one) => one.period));
      const recently = world.now - PATIENCE * period;
      const isRare = period > MAX_PERIOD && rhythms[0]?.timer === null;
      if (isRare && recently < 0) return [];
      const since = isRare ? recently : Math.max(recently, faultAt);
      const kept = actual.get(activity)?.filter((one) => one.last >= since || isSet(world, one));
      return (kept?.length ?? 0) < rhythms.length ? activity : [];
    });
  }
}

function isSet({ byName }: World, { node, timer }: Rhythm): boolean {
  const parts = byName.get(node)?.parts ?? [];
  return parts.flatMap(armedTimers).some(({ name }) => name === timer);
}

function groupByActivity(rhythms: readonly Rhythm[]): Map<string, Rhythm[]> {
  const groups = new Map<string, Rhythm[]>();
  for (const one of rhythms) {
    const group = groups.get(one.activity);
    if (group) group.push(one);
    else groups.set(one.activity, [one]);
  }
  return groups;
}
