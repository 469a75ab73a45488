/**
 * Growing values in a run that never rests. A heartbeat may count its beats forever, but a slow job
 * counts towards its end, and no run can wait for every such end. This samples the steps of a run.
 * Steps are pure, so it can then repeat them with the values that they would have much later
 * (`later-steps.ts`). If one of them does something new, the run may still make progress.
 */
import { readState, type Stepper } from '../../kernel/stepper.ts';
import type { GrowthWatcher } from '../../lesson/scenario.ts';
import { NodeHistory, describeEffects, type SampledStep } from './node-history.ts';
import { listLaterSteps, type CodeLimits, type LaterStep } from './later-steps.ts';

/** The samples of one kind of step, as when one timer fires and one field changes. */
interface Samples {
  count: number;
  /** The count at which the next one joins `spread`. */
  due: number;
  /** Their distances grow, so that they are in step with no cycle. */
  spread: SampledStep[];
  /** Consecutive steps, which show each phase of a short cycle. */
  readonly latest: SampledStep[];
}

const SPREAD = 1.05;
const LATEST = 8;

/** The repeated steps may cost this many times as much as the run's own. */
const EFFORT = 2;

export class Growth implements GrowthWatcher {
  private readonly nodes = new Map<SampledStep['machine'], Map<string, Samples>>();
  private count = 0;

  constructor(private readonly readLimits: () => CodeLimits) {}

  watch(stepper: Stepper): Stepper {
    return {
      start: (machine, input) => stepper.start(machine, input),
      step: (machine, state, input) => {
        const result = stepper.step(machine, state, input);
        this.add({ index: this.count++, stepper, machine, state, input, result });
        return result;
      },
    };
  }

  /** Judges the second half of the steps. */
  mayProgress(): boolean {
    const queues: Iterable<LaterStep>[] = [];
    for (const kinds of this.nodes.values()) {
      const history = new NodeHistory([...kinds.values()].map((one) => this.listRecent(one)));
      if (history.hasShrinkingData) return true;
      if (history.growingFields.some((field) => this.readLimits().mayReadSize(field))) return true;
      const { counters, numericFields } = history;
      if (counters.size > 0 && this.readLimits().hasComputedLimit(counters, numericFields))
        return true;
      queues.push(...listLaterSteps(history, this.readLimits));
    }
    return queues.some((queue) => hasNewStep(queue, (EFFORT * this.count) / queues.length));
  }

  private add(step: SampledStep): void {
    const kinds = this.nodes.get(step.machine) ?? new Map<string, Samples>();
    this.nodes.set(step.machine, kinds);
    const kind = describeKind(step);
    const samples = kinds.get(kind) ?? { count: 0, due: 0, spread: [], latest: [] };
    kinds.set(kind, samples);
    if (samples.latest.push(step) > LATEST) samples.latest.shift();
    if (++samples.count < samples.due) return;
    samples.due = samples.count * SPREAD;
    samples.spread = [...samples.spread.filter((one) => this.isRecent(one)), step];
  }

  private listRecent({ spread, latest }: Samples): SampledStep[] {
    const older = spread.filter((one) => !latest.includes(one));
    return [...older, ...latest].filter((one) => this.isRecent(one));
  }

  private isRecent({ index }: SampledStep): boolean {
    return index >= this.count / 2;
  }
}

/** @param queue has its most promising steps first */
function hasNewStep(queue: Iterable<LaterStep>, budget: number): boolean {
  let spent = 0;
  for (const { isNew, cost } of queue) {
    if (isNew) return true;
    spent += cost;
    if (spent >= budget) break;
  }
  return false;
}

function describeKind({ state, input, result }: SampledStep): string {
  const before = readState(state).context;
  const after = readState(result.state).context;
  const changed = Object.keys(after).filter((field) => after[field] !== before[field]);
  return `${input.type} ${input.from} ${changed} ${describeEffects(result)}`;
}
