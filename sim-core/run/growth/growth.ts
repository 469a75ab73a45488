/**
 * Growing values in a run that never rests. A heartbeat may count its beats forever, but a slow job
 * counts towards its end, and no run can wait for every such end. This samples the steps of a run,
 * and finds the course of each number. The run may still make progress, unless every test in the
 * code has settled on those courses (`authoring/source/limits/`).
 */
import type { Course, Observations, TestReport, Trends } from '../../conventions/courses.ts';
import { getFields, type Fields } from '../../base/text/fields.ts';
import { getOrAdd } from '../../base/get-or-add.ts';
import type { Json } from '../../base/json.ts';
import { isOwnKey } from '../../conventions/packed.ts';
import type { Part } from '../../kernel/parts/part.ts';
import {
  readState,
  type Input,
  type StepResult,
  type Stepper,
} from '../../kernel/parts/stepper.ts';
import type { GrowthWatcher } from '../../lesson/scenario.ts';
import { findCourse, type Point } from './course.ts';
import { Extremes, mayMeetLater } from './extremes.ts';
import { FieldCourses } from './field-courses.ts';

interface Step {
  /** Its number among the steps of all nodes. */
  readonly index: number;
  readonly input: Input;
  readonly result: StepResult;
}

/** The samples of one kind of step, as when one timer fires and one field changes. */
interface Samples {
  count: number;
  /** The count at which the next one joins `spread`. */
  due: number;
  /** Their distances grow, so that they are in step with no cycle. */
  spread: Step[];
  /** Consecutive steps, which show each phase of a short cycle. */
  readonly latest: Step[];
}

interface Node {
  readonly kinds: Map<string, Samples>;
  readonly extremes: Extremes;
}

interface Choice {
  /** The last step that has made it. */
  index: number;
  readonly unpicked: Set<string>;
}

const SPREAD = 1.05;
const LATEST = 8;

/** An iteration of a script is taken to have at most this many waits and readings. */
const ENTRIES_PER_ITERATION = 4;

export class Growth implements GrowthWatcher {
  private readonly nodes = new Map<Part['machine'], Node>();
  private readonly choices = new Map<string, Choice>();
  /** The choice that the previous step has asked for. */
  private asked: Choice | null = null;
  private count = 0;

  /** @param judged the share of the latest steps that it judges. It is usually the second half. */
  constructor(
    private readonly readTests: (observations: Observations) => TestReport,
    private readonly judged = 1 / 2,
  ) {}

  /** The first step of the second half. */
  private get start(): number {
    return this.count * (1 - this.judged);
  }

  watch(stepper: Stepper): Stepper {
    return {
      start: (machine, input) => stepper.start(machine, input),
      step: (machine, state, input) => {
        const result = stepper.step(machine, state, input);
        const step = { index: this.count++, input, result };
        this.seeChoices(step);
        const before = readState(state).context;
        const after = readState(result.state).context;
        const changed = Object.keys(after).filter((field) => after[field] !== before[field]);
        const { kinds, extremes } = getOrAdd(this.nodes, machine, createNode);
        for (const field of changed.filter(isOwnKey))
          extremes.see(after[field] ?? null, step.index, field);
        this.add(kinds, `${describeInput(step)} ${changed} ${result.effects.length}`, step);
        return result;
      },
    };
  }

  /** Judges the second half of the steps. */
  mayProgress(): boolean {
    const isOpen = (choice: Choice) => this.isRecent(choice) && choice.unpicked.size > 0;
    if ([...this.choices.values()].some(isOpen)) return true;
    const nodes = [...this.nodes.values()];
    if (nodes.some(({ extremes }) => extremes.patterns.haveNewsSince(this.start))) return true;
    const cycles = nodes.flatMap(({ extremes }) => extremes.listCycles(this.start));
    if (mayMeetLater(cycles)) return true;
    const { hasTrend, ...observations } = this.observe();
    return hasTrend || !this.readTests(observations).hasSettled;
  }

  findTrends(): Trends {
    const observations = this.observe();
    const moving = new Set<string>();
    const still = new Set<string>();
    for (const [name, courses] of observations.fields) {
      const values = courses.filter(({ kind }) => kind === 'value');
      if (values.some(({ change }) => change === 0)) still.add(name);
      else if (values.length > 0) moving.add(name);
    }
    return { ...this.readTests({ ...observations, seeksCrossings: true }), moving, still };
  }

  /** `hasTrend` is true if a timer keeps changing its length, or a collection keeps shrinking. */
  private observe(): Observations & { readonly hasTrend: boolean } {
    let hasGrowingTimer = false;
    const fields = new FieldCourses();
    const clocks: Course[] = [];
    const seen = { clocks, iterations: Infinity, draws: Infinity, tries: Infinity };
    for (const { kinds, extremes } of this.nodes.values()) {
      const steps = [...kinds.values()].flatMap((one) => this.listRecent(one));
      steps.sort((a, b) => a.index - b.index);
      hasGrowingTimer ||= this.hasGrowingTimer(steps);
      const drawing = [...kinds.values()].filter((one) => this.listRecent(one).some(isRandom));
      const counts = [...kinds.values()].map((one) => one.count * this.judged);
      const loose = extremes.listLoose(this.start);
      const makesChoices = steps.some(({ input }) => 'choices' in readAnswers(input));
      const isLoose = (field: string) => makesChoices || loose.has(field);
      const changes = new Map<string, number>();
      const countChanges = (field: string) =>
        getOrAdd(changes, field, () => extremes.countChanges(field));
      const node = { cycle: Math.max(...counts), isLoose, countChanges };
      fields.add(['state', 'context'], this.sample(steps, readContext), node);
      fields.add([], this.sample(steps, readActors), node);
      for (const alike of Map.groupBy(steps, describeInput).values())
        fields.add(['body', 'event'], this.sample(alike, readBody), node);
      for (const points of this.follow(steps, readClocks))
        clocks.push({ ...findCourse(points, 0), steps: node.cycle });
      seen.tries = Math.min(seen.tries, countTries([...kinds.values()], this.start));
      seen.draws = Math.min(seen.draws, ...drawing.map(({ count }) => count * this.judged));
      for (const points of this.follow(steps, listJournals)) {
        const iterations = findCourse(points, Infinity).change / ENTRIES_PER_ITERATION;
        if (iterations > 0) seen.iterations = Math.min(seen.iterations, iterations);
      }
    }
    const hasTrend = hasGrowingTimer || fields.hasShrinkingData;
    return { ...seen, fields: fields.byName, hasTrend };
  }

  /** A timeout that keeps growing may outlast a slow reply. */
  private hasGrowingTimer(steps: readonly Step[]): boolean {
    const timers = this.follow(steps, listTimers);
    return timers.some((points) => {
      const { change, noise } = findCourse(points, Infinity);
      return Math.abs(change) > noise;
    });
  }

  private seeChoices({ index, input, result }: Step): void {
    const earlier = readAnswers(input)['choices'];
    if (Array.isArray(earlier)) this.asked?.unpicked.delete(String(earlier.at(-1)));
    const [effect] = result.effects;
    this.asked = null;
    if (effect?.type !== 'request' || effect.params.for !== 'choice') return;
    const { options, weights, shared } = effect.params;
    if (shared !== undefined) return;
    this.asked = getOrAdd(this.choices, `${earlier} ${options} ${weights}`, () => ({
      index,
      unpicked: new Set(options),
    }));
    this.asked.index = index;
  }

  private add(kinds: Node['kinds'], kind: string, step: Step): void {
    const samples = getOrAdd(kinds, kind, () => ({ count: 0, due: 0, spread: [], latest: [] }));
    if (samples.latest.push(step) > LATEST) samples.latest.shift();
    if (++samples.count < samples.due) return;
    samples.due = samples.count * SPREAD;
    samples.spread = [...samples.spread.filter((one) => this.isRecent(one)), step];
  }

  private listRecent({ spread, latest }: Samples): Step[] {
    return [...new Set([...spread, ...latest])].filter((one) => this.isRecent(one));
  }

  private isRecent({ index }: { readonly index: number }): boolean {
    return index >= this.start;
  }

  private sample<Data>(
    steps: readonly Step[],
    read: (step: Step) => Data,
  ): { time: number; data: Data }[] {
    const { start, count } = this;
    return steps.map((step) => ({
      time: (step.index - start) / (count - start),
      data: read(step),
    }));
  }

  /** Returns the points of each named number. */
  private follow(steps: readonly Step[], list: (step: Step) => Named[]): Point[][] {
    const points = this.sample(steps, list).flatMap(({ time, data }) =>
      data.map(([name, value]) => ({ name, time, value })),
    );
    return [...Map.groupBy(points, ({ name }) => name).values()];
  }
}

type Named = readonly [name: string, value: number];

function createNode(): Node {
  return { kinds: new Map(), extremes: new Extremes() };
}

function describeInput({ input }: Step): string {
  return `${input.type} ${input.from} ${Object.keys(readAnswers(input))}`;
}

function readAnswers(input: Input): Fields {
  return getFields(input['$answers'] ?? null);
}

function isRandom({ input }: Step): boolean {
  return 'random' in readAnswers(input);
}

/** Returns the fewest steps with a draw or a choice that one input has had, in half of the run. */
function countTries(kinds: readonly Samples[], from: number): number {
  const tries = new Map<string, number>();
  for (const { count, latest } of kinds) {
    const step = latest.at(-1);
    if (!step || step.index < from) continue;
    if (!isRandom(step) && !('choices' in readAnswers(step.input))) continue;
    tries.set(step.input.type, (tries.get(step.input.type) ?? 0) + count / 2);
  }
  return Math.min(...tries.values());
}

function readContext({ result }: Step): Json {
  return readState(result.state).context;
}

function readRuntime(step: Step): Fields {
  return getFields(getFields(readContext(step))['$runtime'] ?? null);
}

/** Returns the contexts of a machine's children, and its delayed events. */
function readActors(step: Step): Json {
  const { invoked = null, delayed = null } = readRuntime(step);
  return { invoked, delayed };
}

/** A call's id is the kernel's, and the code only passes it on. */
function readBody({ input: { request: _, replyTo: __, ...body } }: Step): Json {
  // An input has no field that is undefined.
  return body as Json;
}

function readClocks({ input }: Step): Named[] {
  const answers = readAnswers(input);
  return ['clock', 'trueTime'].flatMap((name) => {
    const micros = answers[name];
    return typeof micros === 'number' ? [[name, micros / 1000] as const] : [];
  });
}

/** A script's own variables are in no state, but its journal grows while it loops. */
function listJournals(step: Step): Named[] {
  const { script = null, requests = null } = readRuntime(step);
  return Object.entries({ ...getFields(requests), script }).flatMap(([name, state]) => {
    const { journal } = getFields(state);
    return Array.isArray(journal) ? [[name, journal.length] as const] : [];
  });
}

function listTimers({ result }: Step): Named[] {
  const settings = result.effects.flatMap(({ type, params }) =>
    type === 'setTimer' && params.range ? [[params.name, params.range.high] as const] : [],
  );
  // A later setting of a timer replaces an earlier one.
  return [...new Map(settings)];
}
