/**
 * What a fault has started beside a heartbeat, such as a loop of retries: timers that keep firing
 * and fields that keep changing, although they do not in the run without faults. Also what
 * it has stopped (`rhythms.ts`).
 */
import type { Json } from '../../base/json.ts';
import type { Micros } from '../../base/time.ts';
import { viewNode } from '../../kernel/world/view-world.ts';
import type { NodeState, World } from '../../kernel/world/world.ts';
import type { NodeView } from '../../trace/event.ts';
import { MAX_PERIOD, type Rhythm } from './rhythms.ts';
import type { SlowWork } from './slow-work.ts';

/** What a run without faults does after its planned end. */
export interface Habits {
  /** The timers that fire and the fields that change, each with its role. */
  readonly activities: ReadonlySet<string>;
  readonly rhythms: readonly Rhythm[];
  /** The last state of each node. */
  readonly views: readonly NodeView[];
}

/** The states at one moment of a run. */
export class Sample {
  readonly views: readonly NodeView[];
  private readonly events: number;

  constructor(
    { nodes, events }: World,
    private readonly work: SlowWork,
  ) {
    this.views = nodes.map(viewNode);
    this.events = events;
  }

  /** Lists the fields that have changed since, and the timers that have fired. */
  listActivities(world: World): string[] {
    return [...this.listChanges(world), ...this.work.listFired(this.events)];
  }

  /** Lists what has gone on since, and is no habit. One lost message starts only retries. */
  listUnusual(world: World, { activities }: Habits): string[] {
    const changes = this.work.hasFault ? this.listChanges(world) : [];
    const all = new Set([...changes, ...this.work.listRepeating(world, this.events)]);
    return [...all].filter((one) => !activities.has(one)).sort();
  }

  /** Returns when a node in an unusual state next fires a timer that has not fired since. */
  findUnseenRound(world: World, now: Micros, { activities, views }: Habits): Micros | undefined {
    if (!this.work.hasFault) return undefined;
    const isUnusual = (node: NodeState): boolean =>
      listDifferences(node, views[node.index]).some((one) => !activities.has(one));
    return world.queue.pending().find(({ at, action }) => {
      if (action.happens !== 'timer' || action.set >= this.events) return false;
      const isNear = at <= now + MAX_PERIOD;
      return isNear && !this.work.isRestarted(action.set, now) && isUnusual(action.part.node);
    })?.at;
  }

  private listChanges({ nodes }: World): string[] {
    return nodes.flatMap((node) => listDifferences(node, this.views[node.index]));
  }
}

function listDifferences(node: NodeState, before: NodeView | undefined): string[] {
  const { status, value, fields } = viewNode(node);
  if (status !== 'up' || before?.status !== 'up') return [];
  const names = Object.keys(fields).filter(
    (name) => !name.startsWith('$') && differs(fields[name], before.fields[name]),
  );
  if (differs(value, before.value)) names.push('');
  return names.map((name) => `field ${node.parts[0]?.name} ${name}`);
}

function differs(one: Json | undefined, other: Json | undefined): boolean {
  return one !== other && JSON.stringify(one) !== JSON.stringify(other);
}
