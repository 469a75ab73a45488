/**
 * Comparison of `longTimers` with the declared times. The code computes its durations, so timed
 * runs at the ends of their ranges show whether a long timer fires while something else is due.
 *
 * That contradicts the assumption if the other wait stems from the same start of a node, or is
 * itself as long as the timer. Any timer can meet an unrelated short wait or a repeating timer by
 * chance, so those are no error, and `check` searches timed runs for them.
 */
import { getItem } from '../../../base/checked.ts';
import { getFields } from '../../../base/fields.ts';
import { exactly, type Range } from '../../../base/integers.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { keyedRng } from '../../../base/rng.ts';
import { locateLine } from '../../../base/source-line.ts';
import { formatTime, type Micros } from '../../../base/time.ts';
import { formatTimer } from '../../../base/timer-names.ts';
import { getMessageKey } from '../../../run/event-choice.ts';
import { MAX_DRAW, playTimed, type DrawChooser } from '../../../run/timed/play.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Declaration } from '../../program/declaration.ts';
import { inLine } from '../../program/errors.ts';
import type { Build } from '../../program/program.ts';
import { createCluster } from '../cluster.ts';
import { drawFaults } from '../draw-faults.ts';
import { findLatency, type Declared } from './rules.ts';
import { TimerSettings, type TimerSetting } from './timer-settings.ts';
import { describeWait } from './wording.ts';

/** A message, a timer or a write that is not done yet. */
interface Pending extends Declared {
  readonly event: TraceEvent;
  /** The latest time at which it is due. */
  readonly due: Micros;
}

/** A long timer that fires before another wait is over. */
interface Overtaking {
  readonly long: Pending;
  readonly other: Pending;
  readonly isContradiction: boolean;
}

const RUNS = 32;
const MAX_EVENTS = { run: 2000, all: 16_000 };

const results = new WeakMap<Build, Result<boolean>>();

/** Returns true if the timed runs keep the assumption, and false if they break it by chance. */
export function checkLongTimers(build: Build): Result<boolean> {
  const { budgets } = build.declaration;
  if (budgets.longTimers.length === 0) return ok(true);
  const result = results.get(build) ?? judge(listOvertakings(build), budgets.line);
  results.set(build, result);
  return result;
}

function judge(overtakings: readonly Overtaking[], line: number): Result<boolean> {
  const getNeeded = ({ long, other }: Overtaking): Micros => other.due - long.event.at;
  const [worst] = overtakings
    .filter(({ isContradiction }) => isContradiction)
    .sort((a, b) => getNeeded(b) - getNeeded(a));
  if (!worst) return ok(overtakings.length === 0);
  const name = `“${formatTimer(worst.long.type ?? '')}”`;
  return err(
    `longTimers${inLine(line)} says that ${name} fires only when nothing else can happen, but ` +
      `${describeWait(worst.long)} can come before ${describeWait(worst.other)}. Make ${name} ` +
      `longer than ${formatTime(getNeeded(worst))}, or remove it from longTimers.`,
    line > 0 ? locateLine(line) : {},
  );
}

/** The runs have no pause, partition or clock jump. `gaps.ts` reports those. */
function listOvertakings(build: Build): Overtaking[] {
  const { declaration } = build;
  const timers = new TimerSettings();
  const faults = declaration.faults.filter(({ type }) => type === 'crash');
  const whole = createCluster(build, timers.tracer);
  const cluster: typeof whole = {
    ...whole,
    claims: [],
    bounds: { ...whole.bounds, events: MAX_EVENTS.run },
    drawFaults: (choices) => drawFaults({ ...declaration, faults }, choices),
  };
  const found: Overtaking[] = [];
  for (let seed = 1, total = 0; seed <= RUNS && total < MAX_EVENTS.all; seed++) {
    const { events, settings, recorder } = timers.record();
    const choose = createChooser(declaration, seed);
    playTimed(cluster, { seed, interventions: [] }, { choose, recorder });
    found.push(...new Waits(declaration, events, settings).listOvertakings());
    total += events.length;
  }
  return found;
}

/** Long timers are as short as they can be. The first run makes all other waits long. */
function createChooser({ budgets, link }: Declaration, seed: number): DrawChooser {
  const rng = keyedRng(seed);
  return (domain, key, n) => {
    const isLow = (oneIn: number): boolean => rng.u32('end', `${domain} ${key}`, n) % oneIn === 0;
    if (domain === 'timer' && budgets.longTimers.some((one) => key.includes(`:${one}@`))) return 0;
    // A tcp link repeats a lost message, after a time that the protocol does not declare.
    if (domain === 'loss') return seed > RUNS / 2 && link !== 'tcp' && isLow(4) ? 0 : MAX_DRAW;
    if (domain === 'duplication') return MAX_DRAW;
    if (domain === 'tail') return seed % 4 === 1 || isLow(2) ? 0 : MAX_DRAW;
    if (!['timer', 'latency', 'sync'].includes(domain)) return undefined;
    if (seed === 2 && domain === 'latency') return 0;
    return seed > 2 && isLow(domain === 'timer' ? 2 : 3) ? 0 : MAX_DRAW;
  };
}

/** The waits of one run. */
class Waits {
  private readonly open = new Map<string | number, Pending>();

  constructor(
    private readonly declaration: Declaration,
    private readonly events: readonly TraceEvent[],
    private readonly settings: ReadonlyMap<number, TimerSetting>,
  ) {}

  listOvertakings(): Overtaking[] {
    return this.events.flatMap((event) => {
      const long = event.kind === 'timerFired' && this.open.get(event.cause);
      this.see(event);
      if (!long || !this.isLong(long)) return [];
      return [...this.open.values()]
        .filter((other) => !this.isLong(other))
        .map((other) => ({ long, other, isContradiction: this.contradicts(long, other) }));
    });
  }

  private isLong({ kind, type = '' }: Pending): boolean {
    return kind === 'timer' && this.declaration.budgets.longTimers.includes(type);
  }

  private contradicts(long: Pending, other: Pending): boolean {
    const [own, others] = [this.listCauses(long.event), this.listCauses(other.event)];
    const timers = others
      .filter(({ kind }) => kind === 'timerSet')
      .map(({ node, type, index }) => `${node} ${type} ${this.settings.get(index)?.line}`);
    if (new Set(timers).size < timers.length) return false;
    const length = other.kind === 'timer' ? other.range.low : other.range.high;
    return own.at(-1) === others.at(-1) || length >= long.range.low;
  }

  /** Lists the event, the event that triggered it, and so on, back to a start or a fault. */
  private listCauses(event: TraceEvent): TraceEvent[] {
    const causes = [event];
    for (let { cause } = event; cause >= 0; { cause } = getItem(this.events, cause))
      causes.push(getItem(this.events, cause));
    return causes;
  }

  private see(event: TraceEvent): void {
    const { declaration, open } = this;
    const { kind, node, peer, type, index, at, cause } = event;
    const add = (key: string | number, declared: Declared, length = declared.range.high): void =>
      void open.set(key, { ...declared, event, due: at + length });
    if (kind === 'send') {
      const ends = { node: peer, peer: node };
      const latency = findLatency(declaration, node, peer);
      add(getMessageKey({ ...event, ...ends }), { kind: 'message', ...ends, type, ...latency });
    } else if (kind === 'timerSet') {
      const length = Number(getFields(event.data)['length']);
      const setting = this.settings.get(index) ?? { range: exactly(length), line: 0 };
      add(index, { kind: 'timer', node, type, ...setting }, length);
    } else if (kind === 'persist') {
      const range: Range = declaration.syncLatency ?? exactly(0);
      if (range.high > 0) add(index, { kind: 'write', node, range, line: 0 });
    } else if (kind === 'deliver' || kind === 'lose') open.delete(getMessageKey(event));
    else if (kind === 'timerFired' || kind === 'timerCancelled' || kind === 'synced')
      open.delete(cause);
    else if (kind === 'crash')
      for (const [key, one] of open)
        if (one.node === node && one.kind !== 'message') open.delete(key);
  }
}
