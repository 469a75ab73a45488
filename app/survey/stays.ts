/**
 * State intervals: how long each node and each of its strands was in each state. The lanes show
 * them as bands. They are read once from the trace's change log, without rebuilding any state.
 */
import type { Json } from '../../sim-core/base/json.ts';
import type { NodeInfo, TraceData } from '../../sim-core/trace/columns.ts';
import type { Names } from '../../sim-core/trace/guide.ts';
import { chartChanges, type ChartChange } from '../../sim-core/trace/states.ts';
import { strandOf, strandsOf } from './strands.ts';
import { stancesOf, TERM_FIELDS, type Stance } from './terms.ts';

export interface Stay {
  readonly lane: number;
  /** The strand, or null for the whole node. */
  readonly strand: string | null;
  readonly from: number;
  readonly until: number;
  /** The step that entered the state. */
  readonly step: number;
  /** States of the parts that are not resting: `thinking`, `waiting`. */
  readonly states: readonly string[];
  /** The node's term, in protocols that elect a leader. `stance` is its role in that term. */
  readonly term: number | null;
  readonly stance: Stance | null;
}

/** States in which a part does nothing worth showing, unless it has a term. */
const RESTING = new Set([
  'idle',
  'serving',
  'ready',
  'done',
  'over',
  'finished',
  'stopped',
  'follower',
]);

/** Returns the intervals of all non-resting states, in time order on each lane. */
export function staysOf(data: TraceData): Stay[] {
  const stances = stancesOf(data);
  const changes = chartChanges(data, stances ? TERM_FIELDS : undefined);
  const names = data.guide?.words?.states ?? {};
  // A state with a display name is never resting. For example, `stopped` matters in a ring.
  const resting = new Set([...RESTING].filter((state) => !names[state]));
  const lanes = data.nodes.map((node, lane) => new Lane(node, lane, resting));
  for (let from = 0, next = 0; from < changes.length; from = next) {
    const { lane, step } = changes[from]!;
    while (changes[next]?.lane === lane && changes[next]?.step === step) next++;
    const stance = stances?.get(step) ?? null;
    lanes[lane]?.change({ at: data.at[step] ?? 0, changes: changes.slice(from, next), stance });
  }
  const stays = lanes.flatMap((lane) => lane.close(data.ends));
  return stays.flatMap((stay) => inPlainWords(stay, names));
}

/**
 * Applies display names and removes duplicates. Drops an interval whose names are all empty, unless
 * it has a term.
 */
function inPlainWords(stay: Stay, names: Names): Stay[] {
  const called = stay.states.map((state) => names[state] ?? state).filter((name) => name !== '');
  const states = [...new Set(called)];
  return states.length === 0 && stay.term === null ? [] : [{ ...stay, states }];
}

/** All changes that one step made on a lane. */
interface Changed {
  readonly at: number;
  readonly changes: readonly ChartChange[];
  /** The role that the step reported. */
  readonly stance: Stance | null;
}

/** Tracks a whole node, and each of its strands if it has several. */
class Lane {
  private readonly whole: Open;
  private readonly strands = new Map<string, Open>();

  constructor(
    private readonly node: NodeInfo,
    lane: number,
    resting: ReadonlySet<string>,
  ) {
    this.whole = new Open(lane, null, resting);
    for (const strand of strandsOf(node)) this.strands.set(strand, new Open(lane, strand, resting));
  }

  change(changed: Changed): void {
    this.whole.change(changed);
    for (const [strand, open] of this.strands) {
      const changes = changed.changes.filter(({ part }) => strandOf(this.node, part) === strand);
      if (changes.length > 0) open.change({ ...changed, changes });
    }
  }

  close(ends: number): Stay[] {
    const opens = [this.whole, ...this.strands.values()];
    for (const open of opens) open.close(ends);
    return opens.flatMap(({ stays }) => stays);
  }
}

type Look = Pick<Stay, 'states' | 'term' | 'stance'>;

const NOTHING: Look = { states: [], term: null, stance: null };

/** Tracks the current states of some parts and the start of their current interval. */
class Open {
  readonly stays: Stay[] = [];
  private readonly parts = new Map<string, PartLook>();
  private look: Look = NOTHING;
  private from = 0;
  private step = -1;

  constructor(
    private readonly lane: number,
    private readonly strand: string | null,
    private readonly resting: ReadonlySet<string>,
  ) {}

  change({ at, changes, stance }: Changed): void {
    for (const change of changes) this.partOf(change.part).change(change);
    if (stance) for (const { part } of changes) this.partOf(part).stance = stance;
    const look = lookOf([...this.parts.values()], this.resting);
    if (isSame(look, this.look)) return;
    this.close(at);
    this.look = look;
    this.from = at;
    this.step = changes[0]?.step ?? -1;
  }

  close(until: number): void {
    const { lane, strand, from, step, look } = this;
    if (look.states.length === 0 || until <= from) return;
    this.stays.push({ lane, strand, from, until, step, ...look });
  }

  private partOf(name: string): PartLook {
    const known = this.parts.get(name) ?? new PartLook();
    this.parts.set(name, known);
    return known;
  }
}

class PartLook {
  state = '';
  term: number | null = null;
  stance: Stance = 'follows';

  change({ field, value }: ChartChange): void {
    if (field !== '') this.enter(typeof value === 'number' ? value : null);
    else if (this.state !== stateName(value)) {
      this.state = stateName(value);
      if (this.stance === 'stands' || this.state === '') this.stance = 'follows';
    }
  }

  private enter(term: number | null): void {
    if (this.term !== term) this.stance = 'follows';
    this.term = term;
  }
}

function lookOf(parts: readonly PartLook[], resting: ReadonlySet<string>): Look {
  const seen = parts.filter(({ state, term }) => {
    return state !== '' && (term !== null || !resting.has(state));
  });
  const elector = seen.find(({ term }) => term !== null);
  const { term = null, stance = null } = elector ?? {};
  return { states: seen.map(({ state }) => state), term, stance };
}

function isSame(a: Look, b: Look): boolean {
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
