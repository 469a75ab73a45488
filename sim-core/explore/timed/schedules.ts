/** The waits of the model checker's states, and the times at which they can be due. */
import { exactly, type Range } from '../../base/random/integers.ts';
import type { DeclaredTimes } from '../../lesson/derived-model.ts';
import { PRIORITY, type Move } from '../states/moves.ts';
import { getValue, type Row } from '../states/rows.ts';
import type { StateSpace, Step } from '../states/space.ts';
import { NOW, Zone, type Source } from './zone.ts';

export interface Schedule {
  /** The names of the waits. The oldest copy of a message comes first. */
  readonly waits: readonly string[];
  readonly zone: Zone;
}

interface Wait {
  readonly name: string;
  readonly node: string;
  /** Its length if it begins in this state. */
  readonly range: Range;
  /** True for the time of a declared crash, which may pass without one. */
  readonly isOptional?: boolean;
  /** The move that ends a node's wait. */
  readonly move?: Move;
}

type SetTimers = Pick<Step, 'timers' | 'durations'>;

export function includes(wider: Schedule, other: Schedule): boolean {
  return wider.zone.includes(other.zone) && haveSameWaits(wider, other);
}

/** Two schedules of one state can differ by a crash whose time is past. */
export function haveSameWaits({ waits }: Schedule, other: Schedule): boolean {
  return waits.length === other.waits.length && waits.every((name, n) => name === other.waits[n]);
}

export class Schedules {
  private readonly ofNodes = new Map<number, readonly Wait[]>();
  private readonly ofMessages = new Map<number, readonly Wait[]>();

  constructor(
    private readonly space: StateSpace,
    private readonly times: DeclaredTimes,
  ) {}

  begin(row: Row): Schedule {
    return this.advance(null, row, this.space.stage.first);
  }

  /** Returns the rest of the schedule at the time of this move, or null if it cannot come next. */
  take(schedule: Schedule, move: Move, row: Row, position: number): Schedule | null {
    const name = 'fate' in move.does ? String(getValue(row, position)) : nameWait(move);
    const due = isCrash(move) || !schedule.waits.includes(name) ? schedule : end(schedule, name);
    if (!due || !(isCrash(move) || move.decisions?.crashAt !== undefined)) return due;
    const node = this.getNodeName(getValue(row, move.node));
    return this.times.ofCrash(node) === null ? due : end(due, `crash ${node}`);
  }

  /** Returns the schedule of the state that a step leads to. */
  advance(before: Schedule | null, row: Row, { timers, durations }: SetTimers): Schedule {
    const { zone = Zone.EMPTY } = before ?? {};
    const old = (before?.waits ?? []).map((name) => (timers.includes(name) ? '' : name));
    const waits: string[] = [];
    const sources: Source[] = [];
    const deadlines: number[] = [];
    for (const { name, range, isOptional, node } of this.listWaits(row)) {
      const index = old.indexOf(name);
      if (isOptional && before && (index < 0 || zone.getBound(index + 1, NOW) < 0)) continue;
      const duration = timers.includes(name) && durations[timers.indexOf(name)];
      const length = duration ? this.times.ofTimer(node, duration) : range;
      const { low, high } = index < 0 ? length : NO_DELAY;
      sources.push({ variable: index < 0 ? NOW : index + 1, low, high });
      if (index >= 0) old[index] = '';
      waits.push(name);
      if (!isOptional) deadlines.push(waits.length);
    }
    return { waits, zone: zone.advance(sources, deadlines) };
  }

  /** As in the model checker, the run goes on without a timer that has spent its budget. */
  private listWaits(row: Row): Wait[] {
    const { space } = this;
    const { surroundings, messages } = space;
    const waits: Wait[] = [];
    for (let position = 0; position < row.length; position++) {
      const piece = getValue(row, position);
      if (position < surroundings) waits.push(...this.listOfNode(piece));
      if (position >= messages) waits.push(...this.listOfMessage(piece));
    }
    return waits.filter(({ move }) => !move || space.isWithinBudget(row, move));
  }

  private listOfMessage(piece: number): readonly Wait[] {
    const known = this.ofMessages.get(piece);
    if (known) return known;
    const { view, saved } = this.space.stage.messages.get(piece);
    const range = this.times.ofMessage(view.from, view.to);
    const waits = saved.held ? [] : [{ name: String(piece), node: view.to, range }];
    this.ofMessages.set(piece, waits);
    return waits;
  }

  /** A move without a wait can occur at any time. */
  private listOfNode(piece: number): readonly Wait[] {
    const known = this.ofNodes.get(piece);
    if (known) return known;
    const node = this.getNodeName(piece);
    const waits = this.space.stage.nodes.get(piece).moves.flatMap((move): Wait[] => {
      const range = this.findRange(move, node);
      return range ? [{ name: nameWait(move), node, range, move }] : [];
    });
    // The time of a crash also runs while the node has not started, or is down.
    const range = this.times.ofCrash(node);
    if (range) waits.push({ name: `crash ${node}`, node, range, isOptional: true });
    this.ofNodes.set(piece, waits);
    return waits;
  }

  private findRange(move: Move, node: string): Range | null {
    const { times } = this;
    if (move.duration) return times.ofTimer(node, move.duration);
    if ('fault' in move.does) return isCrash(move) ? null : times.ofDowntime(node);
    if (isWrite(move)) return times.write;
    return move.priority === PRIORITY.eager ? NO_DELAY : null;
  }

  private getNodeName(piece: number): string {
    return this.space.stage.nodes.get(piece).view.name;
  }
}

const NO_DELAY = exactly(0);

/** Returns null if the schedule lacks this wait, or if it cannot be due now. */
function end({ waits, zone }: Schedule, name: string): Schedule | null {
  const index = waits.indexOf(name);
  const due = index < 0 ? null : zone.whenDue(index + 1);
  return due && { waits: waits.with(index, ''), zone: due };
}

function isCrash({ does }: Move): boolean {
  return 'fault' in does && does.fault.type === 'crash';
}

function isWrite({ text }: Move): boolean {
  return text.startsWith('["synced"');
}

function nameWait({ does, text }: Move): string {
  if (!('fault' in does)) return text;
  return 'node' in does.fault ? `${does.fault.type} ${does.fault.node}` : does.fault.type;
}
