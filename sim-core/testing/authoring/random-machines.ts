/**
 * Random XState machines with invocations, as source text. Each action folds its event into a hash
 * in the context, so two runs have the same snapshots only if they have the same order of actions.
 * Each transition counts towards a limit, so no two actors can send to each other without end.
 */
import { Hash64 } from '../../base/hash.ts';

/** What a bound actor does. All times are in microseconds. */
interface RandomActor {
  readonly name: string;
  /** A `request` and a `callback` ask a server, and a `listed` actor has one listed outcome. */
  readonly kind: 'request' | 'callback' | 'listed';
  readonly fails: boolean;
  readonly time: number;
}

interface RandomMachine {
  /** An expression that uses `x` for XState, and `actors` for the logic of the bound actors. */
  readonly source: string;
  readonly actors: readonly RandomActor[];
}

export const EVENTS: readonly string[] = ['a', 'b', 'c'];

/** Draws an integer from 0 up to its argument. */
type Draw = (count: number) => number;

export function createDraws(seed: number): Draw {
  let draws = 0;
  return (count) => {
    const hash = new Hash64();
    hash.word(seed);
    hash.word(draws++);
    return Number.parseInt(hash.digest().slice(8), 16) % count;
  };
}

export function createRandomMachine(below: Draw, maxLength: number): RandomMachine {
  const generator = new Generator(below);
  const source = `(() => { ${PRELUDE} return ${generator.writeMachine(0)}; })()`;
  if (source.length > maxLength) return createRandomMachine(below, maxLength);
  return { source, actors: generator.actors };
}

/** The code by which one actor passes an object to another. A test may replace it by a copy. */
export const SHARES = '(item) => item';

/** No delayed event has its type as its id, except that of an `after`. */
const CANCELLED = [...EVENTS, 'xstate.after.20.(machine)', 'xstate.after.20.(machine).q'];

const PRELUDE = `
  const spell = (text) => [...text].reduce((sum, one) => (sum * 7 + one.charCodeAt(0)) % 997, 0);
  const read = ({ type, n, output, error, input, snapshot, actorId }) =>
    spell(type) + (n ?? 0) + (output === undefined ? 3 : output?.n ?? 0) +
    (error?.n ?? 0) + (input?.n ?? 0) + (snapshot?.context.hash ?? 0) + (actorId?.length ?? 0);
  const find = ({ items }, { item, output }) => items.indexOf(item ?? output?.item);
  const see = (context, event) => spell([Object.keys(context), [...context.tags], context.queue,
    context.marks, find(context, event), Object.keys(event.item ?? {})].join());
  const mix = (code) => x.assign({ hash: (args) =>
    (args.context.hash * 31 + code(args)) % 1000003 });
  const fold = (id) => mix(({ context, event }) => id + read(event) + see(context, event));
  const create = (n) => ({ z: n, gap: undefined, a: n });
  const pass = ${SHARES};
  const choose = ({ items, hash }) => pass(items[hash % items.length]);
  const keep = x.assign({ items: ({ context, event }) =>
    [pass(event.item ?? event.snapshot?.context.items[0] ?? create(0)),
      ...context.items.slice(0, 2)] });
  const tag = x.assign({ tags: ({ context }) => new Set([...context.tags, context.hash % 7]) });
  const count = x.assign({ steps: ({ context }) => context.steps + 1 });
  const data = (type) => ({ context }) => ({ type, n: context.hash % 100,
    item: choose(context) });
  const input = ({ context, self }) => ({ n: context.hash % 100, parent: self,
    item: choose(context) });
  const number = ({ context }) => ({ n: context.hash % 100 });
  const shift = ({ context }) => ({ n: context.queue.shift() ?? 0 });
  const result = ({ context }) => ({ n: context.hash % 100, item: choose(context) });
  const marking = (guard) => (args) => (args.context.marks++, guard(args));
  const later = (time) => ({ context }) => (time + context.hash % 20000) / 1000;
  const delays = { past: ({ context }) => -context.hash, none: () => undefined };
  const when = (one) => ({ context }) => context.steps < 20 && context.hash % one === 0;`;

/** What the actions of a state can refer to. */
interface Scope {
  readonly level: number;
  readonly depth: number;
  /** The ids of the machines and callbacks that are invoked here or above. */
  readonly children: readonly string[];
  readonly targets: readonly string[];
}

class Generator {
  readonly actors: RandomActor[] = [];
  private readonly systemIds: string[] = [];
  /** The ids of the current machine's states. Each has a route. */
  private stateIds: string[] = [];
  private ids = 0;

  constructor(private readonly below: Draw) {}

  writeMachine(level: number): string {
    const outer = this.stateIds;
    this.stateIds = [];
    const fields = this.writeFields({ level, depth: 0, children: [], targets: [] });
    this.stateIds = outer;
    const parent = level === 0 ? '' : ', parent: input.parent';
    const context = `({ input }) => ({ hash: input.n, steps: 0, marks: 0, queue: [9, 8, 7],
      tags: new Set(), items: [input.item ?? create(1), create(2)]${parent} })`;
    return `x.createMachine({ context: ${context}, output: result, ${fields} },
      { actors, delays })`;
  }

  private pick<Item>(items: readonly Item[]): Item {
    // Every list has an item.
    return items[this.below(items.length)] as Item;
  }

  private repeat<Item>(most: number, create: () => Item): Item[] {
    return Array.from({ length: this.below(most + 1) }, create);
  }

  private drawTime(): number {
    return 1000 + this.below(60_000);
  }

  private writeFields(outer: Scope): string {
    const invokes = this.below(outer.depth === 0 ? 3 : 2) === 0 ? [1, 2].slice(this.below(2)) : [];
    const invoked = invokes.map(() => this.declareInvoke(outer));
    const receivers = invoked.flatMap(({ id, receives }) => (receives ? [id] : []));
    const own = { ...outer, children: [...outer.children, ...receivers] };
    // A transition's actions run after its source has been left.
    const leave = (): string => this.writeTransition(outer, own);
    const invoke = invoked.map(({ fields, hasSnapshots }) => {
      const onError = this.below(12) === 0 ? '' : `onError: [${leave()}, { actions: fold(0) }],`;
      const onSnapshot = hasSnapshots ? `onSnapshot: ${leave()},` : '';
      return `{ ${fields}, onDone: ${leave()}, ${onError} ${onSnapshot} }`;
    });
    const on = EVENTS.filter(() => outer.depth === 0 || this.below(3) > 0).map(
      (type) => `${type}: ${leave()}`,
    );
    const after = this.repeat(1, () => `${this.writeDelay()}: ${leave()}`);
    const always = this.below(5) === 0 ? `always: ${this.writeTransition(outer, own, 3)},` : '';
    return `entry: [${this.writeActions(own)}], exit: [${this.writeActions(own)}],
      invoke: [${invoke}], on: { ${on} }, after: { ${after} }, ${always}
      ${this.writeChildren(own, leave)}`;
  }

  private writeChildren(outer: Scope, leave: () => string): string {
    if (outer.depth > 0 && (outer.depth + outer.level > 1 || this.below(2) === 0)) return '';
    const keys = ['p', 'q', 'r'].slice(this.below(2));
    const inner = { ...outer, depth: outer.depth + 1 };
    if (this.below(3) === 0) {
      const regions = keys.map((key) => `${key}: { ${this.writeCompound(inner, ['s', 't'])} }`);
      return `type: 'parallel', states: { ${regions} }`;
    }
    return this.writeCompound(inner, keys) + (outer.depth > 0 ? `, onDone: ${leave()}` : '');
  }

  private writeCompound(scope: Scope, keys: readonly string[]): string {
    const hasEnd = this.below(scope.level === 0 && scope.depth === 1 ? 5 : 2) === 0;
    const targets = [...keys, ...keys, ...(hasEnd ? ['end'] : [])];
    const states = keys.map(
      (key) => `${key}: { ${this.writeId()} ${this.writeFields({ ...scope, targets })} }`,
    );
    const output = this.pick(['', 'output: result,', 'output: () => undefined,']);
    const end = hasEnd
      ? `, end: { type: 'final', ${output} entry: [${this.writeActions(scope)}] }`
      : '';
    // Entering the parent by its history restores the last child, with its invocations.
    const first = scope.depth > 1 && this.below(2) === 0 ? 'last' : keys[0];
    const history = `last: { type: 'history', target: '${keys[0]}' }`;
    return `initial: '${first}', states: { ${states}, ${history}${end} }`;
  }

  private writeId(): string {
    if (this.below(3) > 0) return '';
    const id = `t${++this.ids}`;
    this.stateIds.push(id);
    return `id: '${id}', route: { guard: when(${1 + this.below(2)}), actions: [count, fold(1)] },`;
  }

  /** Returns a key of `after`. Some are equal, so that their timers tie. */
  private writeDelay(): string {
    const time = String(this.drawTime() / 1000);
    return this.below(4) > 0 ? time : this.pick(['past', 'none', '20', '20']);
  }

  private declareInvoke({ level, depth }: Scope) {
    const id = `i${++this.ids}`;
    if (level < 2 && this.below(3 + 2 * level) === 0) {
      // XState refuses a `systemId` in a state that a machine enters twice while it starts.
      const systemId = level + depth === 0 ? `, systemId: 's${id}'` : '';
      if (systemId) this.systemIds.push(`s${id}`);
      const fields = `id: '${id}', input, src: ${this.writeMachine(level + 1)}${systemId}`;
      return { id, fields, receives: true, hasSnapshots: this.below(4) === 0 };
    }
    const kind = this.pick(['request', 'request', 'callback', 'listed'] as const);
    const fails = kind !== 'callback' && this.below(3) === 0;
    this.actors.push({ name: `actor${id}`, kind, fails, time: this.drawTime() });
    const fields = `id: '${id}', input: ${this.pick(['number', 'shift'])}, src: 'actor${id}'`;
    return { id, fields, receives: kind === 'callback', hasSnapshots: false };
  }

  private writeTransition(outer: Scope, own: Scope, rarity = 1): string {
    const hasTarget = outer.targets.length > 0 && this.below(3) > 0;
    const target = hasTarget ? `target: '${this.pick(outer.targets)}',` : '';
    const reenter = hasTarget && this.below(2) === 0;
    const test = `when(${rarity + this.below(2) * this.below(2)})`;
    const guard = this.below(6) === 0 ? `marking(${test})` : test;
    const actions = `count, ${this.writeActions(hasTarget ? outer : own, true)}`;
    return `{ ${target} reenter: ${reenter}, guard: ${guard}, actions: [${actions}] }`;
  }

  private writeActions(scope: Scope, mayForward = false): string {
    const plain = this.repeat(2, () => this.writeAction(scope, mayForward)).join();
    const fold = `fold(${++this.ids})`;
    const first = this.below(5) === 0 ? `${fold}, ${this.writeDelayed(scope)}` : fold;
    if (this.below(4) > 0) return `${first}, ${plain}`;
    return `${first}, x.enqueueActions(({ enqueue }) => [${plain}].forEach((one) => enqueue(one)))`;
  }

  private writeDelayed({ level, children }: Scope): string {
    const id = this.below(2) === 0 ? `, id: 'd${this.below(2)}'` : '';
    const type = this.pick(EVENTS);
    const event = this.pick([`data('${type}')`, `{ type: '${type}' }`]);
    const delay = this.pick([`later(${this.drawTime()})`, `later(${this.drawTime()})`, '20', '-1']);
    const rest = `${event}, { delay: ${delay}${id} })`;
    if (this.below(5) === 0) return `x.enqueueActions(({ enqueue }) => enqueue.raise(${rest})`;
    const targets = [...children, ...(level > 0 ? ['#_parent'] : [])];
    const isRaised = targets.length === 0 || this.below(2) === 0;
    return isRaised ? `x.raise(${rest}` : `x.sendTo('${this.pick(targets)}', ${rest}`;
  }

  private writeAction({ level, children }: Scope, mayForward: boolean): string {
    const event = `data('${this.pick(EVENTS)}')`;
    const child = children.length > 0 ? this.pick(children) : null;
    const systemId = this.systemIds.length > 0 ? this.pick(this.systemIds) : null;
    const stateId = this.stateIds.length > 0 ? this.pick(this.stateIds) : null;
    const options = [
      `x.raise(${event})`,
      `x.cancel('d${this.below(2)}')`,
      `x.cancel('${this.pick(CANCELLED)}')`,
      'keep',
      'tag',
      `mix(({ system }) =>
        spell([system.get('absent')?.id, ...Object.keys(system.getAll())].join()))`,
      stateId && `x.raise({ type: 'xstate.route', to: '#${stateId}' })`,
      stateId &&
        `x.enqueueActions(({ enqueue, check }) => enqueue(fold(+check(x.stateIn('#${stateId}')))))`,
      `x.assign({ optional${this.below(2)}: ({ context }) => context.hash })`,
      child && `x.sendTo('${child}', ${event})`,
      child && `x.sendTo('${child}', ${event})`,
      child &&
        mayForward &&
        `x.enqueueActions(({ enqueue, event }) =>
        event.type.length === 1 && enqueue(x.forwardTo('${child}')))`,
      systemId &&
        `x.enqueueActions(({ enqueue, system, context }) => system.get('${systemId}') &&
        context.steps < 20 && enqueue.sendTo(system.get('${systemId}'), ${event}))`,
      level === 0 &&
        systemId &&
        `x.assign({ seen: ({ system }) =>
        system.get('${systemId}')?.getSnapshot().context.hash ?? 0 })`,
      level > 0 && `x.sendParent(${event})`,
      level > 0 && `x.sendTo(({ context }) => context.parent, ${event})`,
      `x.sendTo(({ self }) => self, ${event})`,
      level > 0 && `x.assign({ id: ({ self }) => self.id })`,
      level === 2 && `x.assign(({ context }) => { if (context.hash % 4 === 0) throw { n: 5 }; })`,
    ];
    return this.pick(options.filter((one) => typeof one === 'string'));
  }
}
