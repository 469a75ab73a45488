/**
 * State intervals: how long each node and each of its strands (threads or parts) was in each state.
 * The lanes show the intervals as bands. They are read once from the trace's change log, without
 * rebuilding any state.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import type { NodeInfo, TraceData } from '../../../sim-core/trace/columns.ts';
import type { Names } from '../../../sim-core/trace/guide.ts';
import { listMachineChanges, type MachineChange } from '../../../sim-core/trace/states.ts';
import { findStrand, getStrands } from './strands.ts';
import { findRoles, TERM_FIELDS, type ElectionRole } from './terms.ts';

export interface StateInterval {
  readonly lane: number;
  /** The strand, or null for the whole node. */
  readonly strand: string | null;
  readonly from: number;
  readonly until: number;
  /** The step that entered the state. */
  readonly step: number;
  /** The step that left it, or -1. */
  readonly endStep: number;
  /** States of the parts that are not resting: `voting`, `waiting`. */
  readonly states: readonly string[];
  /** The node's term, in protocols that elect a leader. `stance` is its role in that term. */
  readonly term: number | null;
  readonly stance: ElectionRole | null;
}

/** Resting states, in which a part does nothing worth showing unless it has an election term. */
const RESTING = new Set([
  'idle',
  'thinking',
  'pausing',
  'serving',
  'ready',
  'done',
  'over',
  'finished',
  'stopped',
  'follower',
]);

/**
 * Returns the intervals of all non-resting states, in time order on each lane.
 * @param carried each lane's role at the start of a window
 */
export function computeStateIntervals(
  data: TraceData,
  carried: ReadonlyMap<number, ElectionRole> | null = null,
): StateInterval[] {
  const stances = findRoles(data);
  const changes = listMachineChanges(data, stances || carried ? TERM_FIELDS : undefined);
  const keepsRole = data.guide?.words?.leadsAcrossTerms ?? false;
  const names = data.guide?.words?.states ?? {};
  // A state with a display name never counts as resting. For example, `stopped` matters in the
  // `ring` family.
  const resting = new Set([...RESTING].filter((state) => !names[state]));
  const lanes = data.nodes.map((node, lane) => new LaneTracker(node, lane, resting));
  for (let from = 0, next = 0; from < changes.length; from = next) {
    const { lane, step } = changes[from]!;
    while (changes[next]?.lane === lane && changes[next]?.step === step) next++;
    const stance = (step === 0 ? carried?.get(lane) : undefined) ?? stances?.get(step) ?? null;
    lanes[lane]?.change({
      at: data.at[step] ?? 0,
      changes: changes.slice(from, next),
      stance,
      keepsRole,
    });
  }
  const stateRanges = lanes.flatMap((lane) => lane.close(data.ends));
  return joinEqual(stateRanges.flatMap((interval) => withDisplayNames(interval, names)));
}

/** Joins neighbours that have the same display names. */
export function joinEqual(intervals: readonly StateInterval[]): StateInterval[] {
  const joined: StateInterval[] = [];
  for (const next of intervals) {
    const last = joined.at(-1);
    const follows =
      last?.lane === next.lane && last.strand === next.strand && last.until === next.from;
    if (follows && isSame(last, next))
      joined[joined.length - 1] = { ...last, until: next.until, endStep: next.endStep };
    else joined.push(next);
  }
  return joined;
}

/**
 * Applies display names and removes duplicates. Drops an interval whose names are all empty, unless
 * it has a term.
 */
function withDisplayNames(interval: StateInterval, names: Names): StateInterval[] {
  const displayed = interval.states
    .map((state) => names[state] ?? state)
    .filter((name) => name !== '');
  const states = [...new Set(displayed)];
  return states.length === 0 && interval.term === null ? [] : [{ ...interval, states }];
}

/** All changes that one step made on a lane. */
interface StepChanges {
  readonly at: number;
  readonly changes: readonly MachineChange[];
  /** True if a new term leaves the role as it is. */
  readonly keepsRole: boolean;
  /** The role that the step reported. */
  readonly stance: ElectionRole | null;
}

/** Tracks a whole node, and each of its strands if it has several. */
class LaneTracker {
  private readonly whole: IntervalTracker;
  private readonly strands = new Map<string, IntervalTracker>();

  constructor(
    private readonly node: NodeInfo,
    lane: number,
    resting: ReadonlySet<string>,
  ) {
    this.whole = new IntervalTracker(lane, null, resting);
    for (const strand of getStrands(node))
      this.strands.set(strand, new IntervalTracker(lane, strand, resting));
  }

  change(changed: StepChanges): void {
    this.whole.change(changed);
    for (const [strand, tracker] of this.strands) {
      const changes = changed.changes.filter(({ part }) => findStrand(this.node, part) === strand);
      if (changes.length > 0) tracker.change({ ...changed, changes });
    }
  }

  close(ends: number): StateInterval[] {
    const trackers = [this.whole, ...this.strands.values()];
    for (const tracker of trackers) tracker.close(ends);
    return trackers.flatMap(({ stays }) => stays);
  }
}

type Appearance = Pick<StateInterval, 'states' | 'term' | 'stance'>;

const BLANK: Appearance = { states: [], term: null, stance: null };

/** Tracks the current states of some parts and the start of their current interval. */
class IntervalTracker {
  readonly stays: StateInterval[] = [];
  private readonly parts = new Map<string, PartTracker>();
  private look: Appearance = BLANK;
  private from = 0;
  private step = -1;

  constructor(
    private readonly lane: number,
    private readonly strand: string | null,
    private readonly resting: ReadonlySet<string>,
  ) {}

  change({ at, changes, stance, keepsRole }: StepChanges): void {
    for (const change of changes) this.partOf(change.part).change(change, keepsRole);
    if (stance) for (const { part } of changes) this.partOf(part).stance = stance;
    const look = getAppearance([...this.parts.values()], this.resting);
    if (isSame(look, this.look)) return;
    const step = changes[0]?.step ?? -1;
    this.close(at, step);
    this.look = look;
    this.from = at;
    this.step = step;
  }

  close(until: number, endStep = -1): void {
    const { lane, strand, from, step, look } = this;
    if (look.states.length === 0 || until <= from) return;
    this.stays.push({ lane, strand, from, until, step, endStep, ...look });
  }

  private partOf(name: string): PartTracker {
    const tracker = this.parts.get(name) ?? new PartTracker();
    this.parts.set(name, tracker);
    return tracker;
  }
}

class PartTracker {
  state = '';
  term: number | null = null;
  stance: ElectionRole = 'follows';

  change({ field, value }: MachineChange, keepsRole: boolean): void {
    if (field !== '') this.enter(typeof value === 'number' ? value : null, keepsRole);
    else if (this.state !== stateName(value)) {
      this.state = stateName(value);
      if (this.stance === 'stands' || this.state === '') this.stance = 'follows';
    }
  }

  private enter(term: number | null, keepsRole: boolean): void {
    if (this.term !== term && !keepsRole) this.stance = 'follows';
    this.term = term;
  }
}

function getAppearance(parts: readonly PartTracker[], resting: ReadonlySet<string>): Appearance {
  const active = parts.filter(({ state, term }) => {
    return state !== '' && (term !== null || !resting.has(state));
  });
  const elector = active.find(({ term }) => term !== null);
  const { term = null, stance = null } = elector ?? {};
  // The states of a node's other parts would cut its role into pieces.
  return { states: (elector ? [elector] : active).map(({ state }) => state), term, stance };
}

function isSame(a: Appearance, b: Appearance): boolean {
  return a.term === b.term && a.stance === b.stance && a.states.join() === b.states.join();
}

/** Formats `{asking: 'first'}` as "asking.first". Parallel regions are joined by commas. */
function stateName(value: Json): string {
  if (typeof value === 'string') return value;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return '';
  return Object.entries(value)
    .map(([outer, inner]) => [outer, stateName(inner as Json)].filter(Boolean).join('.'))
    .join(', ');
}
