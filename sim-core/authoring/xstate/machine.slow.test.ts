import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import * as xstate from 'xstate';
import { searchAll } from '../../explore/exhaustive/search.ts';
import { buildStateDiagram, explainStep } from '../../kernel/parts/state-diagram.ts';
import { referenceStepper } from '../../kernel/parts/stepper.ts';
import type { Scenario } from '../../lesson/scenario.ts';
import { run, type RunOptions, type RunResult } from '../../run/run.ts';
import { withSteps } from '../../spec/steps.ts';
import type { RunSpec } from '../../spec/spec.ts';
import { send, writeMachine as write } from '../../testing/authoring/user-machine.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { protocol } from '../api/protocol.ts';
import { guards } from '../runtime/environment/guards.ts';
import { compileSource } from '../source/link.ts';
import { loadTrustedScenario } from '../source/load-trusted.ts';

const ELECTION = readFileSync(new URL('../../../examples/election.ts', import.meta.url), 'utf8');

const SPEC: RunSpec = { scenario: '', variant: 'main', parameters: {}, seed: 1, interventions: [] };

function load(source: string): Scenario {
  const scenario = loadTrustedScenario(source);
  if (!scenario.ok) throw new Error(scenario.error);
  return scenario.value;
}

/** Also checks that XState's public `transition` gives the same run. */
function record(scenario: Scenario, spec = SPEC): RunResult & { readonly all: TraceEvent[] } {
  const all: TraceEvent[] = [];
  const options: RunOptions = { recorder: { event: (event) => void all.push({ ...event }) } };
  const result = run(scenario, spec, options);
  expect(run(scenario, spec, { stepper: referenceStepper() }).fingerprint).toBe(result.fingerprint);
  return { ...result, all };
}

/** Returns the notes of a run in which every claim holds. */
function listNotes(source: string, withTimes = false): string[] {
  const { all, verdicts } = record(load(source));
  expect(verdicts.filter(({ outcome }) => outcome !== 'holds')).toEqual([]);
  return all
    .filter(({ kind }) => kind === 'note')
    .map(({ data, at }) => (withTimes ? `${data} at ${at / 1000}` : String(data)));
}

function search(scenario: Scenario, variant = 'main', symmetry = true) {
  const model = scenario.minimalModel?.(variant);
  if (!model) throw new Error('A protocol has a model.');
  return searchAll(model, { symmetry });
}

describe('structure', () => {
  test('nested, parallel and final states complete with onDone and an output', () => {
    const region = (type: string) => `{ initial: 'open', states: {
      open: { on: { ${type}: 'closed' } }, closed: { type: 'final', output: () => new Set([1]) } },
      onDone: { actions: x.log(({ event }) => event.output, '${type}') } }`;
    const config = `{ initial: { target: 'both', actions: x.log('initial') }, states: {
      both: { type: 'parallel', states: { a: ${region('a')}, b: ${region('b')} }, onDone: 'end' },
      end: { type: 'final', entry: x.log('done') } }, on: { late: { actions: x.log('late') } } }`;
    const claim = `sim.atEnd('ends', () => m.state.value === 'end');`;
    expect(listNotes(write(config, '', send('b', 'a', 'late') + claim))).toEqual([
      'initial',
      'b {1}',
      'a {1}',
      'done',
    ]);
  });

  test('a history state restores the last child', () => {
    const config = `{ initial: 'on', states: {
      on: { initial: 'one', on: { flip: '#off' }, states: {
        one: { on: { next: 'two' } }, two: { entry: x.log('two') }, last: { type: 'history' } } },
      off: { id: 'off', on: { flip: 'on.last' } } } }`;
    expect(listNotes(write(config, '', send('next', 'flip', 'flip')))).toEqual(['two', 'two']);
  });

  test('always, reenter and wildcards select transitions', () => {
    const config = `{ initial: 'a', states: { a: { always: 'b' }, b: { entry: x.log('enters'), on: {
      stay: 'b', again: { target: 'b', reenter: true }, 'key.*': { actions: x.log('key') },
      '*': { actions: x.log(({ event }) => event) } } } } }`;
    expect(listNotes(write(config, '', send('stay', 'again', 'key.up', 'other')))).toEqual([
      'enters',
      'enters',
      'key',
      '{from: "c", n: 2, type: "other"}',
    ]);
  });

  test.each([
    [
      'count: 2',
      ['{index: 0, name: "M1", peers: ["M2"]}', '{index: 1, name: "M2", peers: ["M1"]}'],
    ],
    ['input: { size: 3 }', ['{size: 3}']],
    ['count: 2, input: ({ index }) => ({ size: index })', ['{size: 0}', '{size: 1}']],
  ])('the input with %s', (options, notes) => {
    const config = `{ context: ({ input }) => input, entry: x.log(({ context }) => context) }`;
    expect(listNotes(write(config, options))).toEqual(notes);
  });

  test('provide replaces an action, and ignore leaves one out', () => {
    const machine = `x.createMachine({ entry: ['greet', 'paint'] }, { actions: {
      greet: x.log('old'),
      paint() { throw 1; } } }).provide({ actions: { greet: x.log('new') } })`;
    expect(listNotes(write(machine, `ignore: ['paint']`))).toEqual(['new']);
  });
});

test.each([
  ['({ event }) => event.n === 2', true],
  ['({ context }) => context.n === 2', false],
  [`'yes'`, true],
  [`{ type: 'equals', params: { n: 2 } }`, true],
  [`{ type: 'equals', params: ({ context }) => context }`, false],
  [`x.and(['yes', x.not('yes')])`, false],
  [`x.or([x.not('yes'), 'yes'])`, true],
  [`x.stateIn({ a: 'inner' })`, true],
  [`x.stateIn('#inner')`, true],
  [`x.stateIn('b')`, false],
])('the guard %s is %s, in a transition and in enqueueActions', (guard, isTrue) => {
  const machine = `x.setup({ guards: { yes: () => true, equals: ({ event }, { n }) =>
    event.n === n } })
    .createMachine({ context: { n: 1 }, initial: 'a',
      states: { a: { initial: 'inner', states: { inner: { id: 'inner' } } }, b: {} },
      on: { go: { guard: ${guard}, actions: x.log('guard') }, ask: { actions: x.enqueueActions(
        ({ check, enqueue }) => check(${guard}) && enqueue(x.log('check'))) } } })`;
  expect(listNotes(write(machine, '', send('go', 'ask')))).toEqual(
    isTrue ? ['guard', 'check'] : [],
  );
});

describe('actions', () => {
  test('assign, raise, emit and log run in order, also when they are enqueued', () => {
    const machine = `x.setup({ actions: { add: x.assign({ n: ({ context }, by) =>
      context.n + by }) } })
      .createMachine({ context: { n: 0 }, on: { inner: { actions: x.log(({ event }) => event.n) } },
        entry: [{ type: 'add', params: 2 }, x.enqueueActions(({ enqueue }) => {
          enqueue.assign(({ context }) => ({ n: context.n * 10 }));
          enqueue.raise(({ context }) => ({ type: 'inner', n: context.n }));
          enqueue.emit({ type: 'ready' }); }), x.log(({ context }) => context)] })`;
    expect(listNotes(write(machine))).toEqual(['emits ready', '{n: 20}', '20']);
  });

  test.each([`'c'`, `({ system }) => system.get('c')`, `({ event }) => event.from`])(
    'sendTo(%s) reaches a handler',
    (to) => {
      const config = `{ on: { go: { actions: x.sendTo(${to}, ({ self }) => ({ type: 'hi',
        self })) } } }`;
      const rest = `${send('go')} c.on('hi', (me, body, { from }) => console.log(from, body));`;
      expect(listNotes(write(config, '', rest))).toEqual(['m {self: "m"}']);
    },
  );

  test.each([
    `ask: { actions: x.sendTo(({ event }) => event.from, { type: 'answer' }) }`,
    `ask: { actions: [x.assign({ id: ({ event }) => event.callId }), x.raise({ type: 'later' },
      { delay: 5 })] },
     later: { actions: x.sendTo('c', ({ context }) => ({ type: 'answer', callId: context.id })) }`,
  ])('a reply reaches the caller (%#)', (on) => {
    const rest = `sim.role('c').run((me) => me.note(me.call(m, 'ask', {}, {
      reply: 'answer' }).type));`;
    expect(listNotes(write(`{ context: { id: '' }, on: { ${on} } }`, '', rest))).toEqual([
      'answer',
    ]);
  });

  test('happens-before passes through a machine, even in a step without actions', () => {
    const config = `{ initial: 'a', states: { a: { on: { go: 'b' } },
      b: { after: { 5: { actions: x.sendTo('d', { type: 'go' }) } } } } }`;
    const rest = `sim.role('c').onStart((me) => { me.mark('first'); me.send(m, 'go'); });
      sim.role('d').on('go', (me) => me.mark('second'));
      sim.atEnd('ordered', ({ marks: [a, b] }) => sim.happensBefore(a, b));`;
    expect(listNotes(write(config, '', rest))).toEqual([]);
  });
});

describe('time', () => {
  test('after takes a number, a name or a function, and leaving the state cancels it', () => {
    const machine = `x.setup({ delays: { fixed: 20, computed: ({ context }) => context.n,
      replaced: Math.random } })
      .createMachine({ context: { n: 30 }, initial: 'a', states: { b: {}, a: { after: {
        0.5: { actions: x.log('number') }, fixed: { actions: x.log('name') },
        computed: { actions: x.log('function') }, replaced: { target: 'b',
          actions: x.log('option') },
        50: { actions: x.log('cancelled') } } } } })`;
    expect(listNotes(write(machine, 'delays: { replaced: 40 }'), true)).toEqual([
      'number at 0.5',
      'name at 20',
      'function at 30',
      'option at 40',
    ]);
  });

  test('a run draws a delay from its range', () => {
    const config = `{ after: { wait: { actions: x.log('') } } }`;
    const scenario = load(write(config, 'delays: { wait: [10, 20] }'));
    const times = [1, 2, 3].map((seed) => record(scenario, { ...SPEC, seed }).all.at(-1)?.at ?? 0);
    expect(new Set(times).size).toBe(3);
    expect(times.filter((time) => time < 10_000 || time > 20_000)).toEqual([]);
  });

  test('a delayed raise fires unless it is cancelled', () => {
    const machine = `x.setup({ delays: { slow: 30 } }).createMachine({
      entry: [x.raise({ type: 'a' }, { delay: 10 }), x.raise({ type: 'b' }, { delay: 20,
        id: 'it' }),
        x.enqueueActions(({ enqueue }) => enqueue.raise({ type: 'c' }, { delay: 'slow' }))],
      on: { '*': { actions: [x.log(({ event }) => event), x.cancel('it')] } } })`;
    expect(listNotes(write(machine), true)).toEqual(['{type: "a"} at 10', '{type: "c"} at 30']);
  });

  test('budgets and longTimers name a delay', () => {
    const config = `{ context: { n: 0 }, initial: 'a', on: { go: '.b' }, states: { b: {}, a: {
      after: {
      5: { target: 'a', reenter: true, actions: x.assign({ n: ({ context }) =>
        context.n + 1 }) } } } } }`;
    const check = (budgets: string) => {
      const rest = `${send('go')} sim.explore({ ${budgets} }); sim.always('few', () =>
        m.state.context.n < 3);`;
      return search(load(write(config, '', rest))).findings[1]?.outcome;
    };
    expect(check(`maxTimeouts: { '5ms': 2 }`)).toBe('holds');
    expect(check(`maxTimeouts: { '5ms': 3 }`)).toBe('violated');
    expect(check(`maxTimeouts: 3, longTimers: ['5ms']`)).toBe('holds');
  });
});

describe('crashes', () => {
  const config = `{ context: { kept: 0, lost: 0 }, initial: 'a',
    entry: x.log(({ context }) => context), states: { b: {}, a: { on: { go: { target: 'b',
    actions: [x.sendTo('c', { type: 'one' }),
      x.sendTo('c', { type: 'two' }), x.assign({ kept: 1, lost: 1 })] } } } } }`;
  const peer = `${send('go')} c.on('one', () => {}); c.on('two', () => {});`;
  const create = (rest: string) => write(config, `durable: ['kept']`, peer + rest);

  test('a machine restarts in its initial state with its durable fields', () => {
    const rest = `sim.crash(m, { at: 50, for: 10 }); sim.always('down', () => m.nodes.every(
      ({ isUp, state: { value, context } }) =>
        isUp || (value === 'a' && context.kept > context.lost)));`;
    expect(listNotes(create(rest))).toEqual(['{kept: 0, lost: 0}', '{kept: 1, lost: 0}']);
  });

  test('a step writes first, and a crash can fall between two messages', () => {
    const { all } = record(load(create(`sim.crash(m, { afterSending: 'one' });`)));
    const outputs = all.filter(({ node, kind }) => node === 'm' && /persist|send|crash/.test(kind));
    expect(outputs.map(({ kind }) => kind)).toEqual(['persist', 'send', 'crash']);
  });

  test('everyStep sees a crash, and its verdict names the fields', () => {
    const scenario = load(
      create(`sim.crash(m, { at: 50 }); sim.everyStep('keeps', m,
        (before, after) => before.value === 'a' || before.context.lost === after.context.lost);`),
    );
    expect(record(scenario).verdicts[1]?.sentence).toBe(
      '“keeps” is false: m.value goes from "b" to "a", m.lost goes from 1 to 0.',
    );
    expect(search(scenario).findings[1]?.outcome).toBe('violated');
  });

  test('a message has the line of its action', () => {
    const scenario = load(create(''));
    const lines = scenario.findSourceLines?.(SPEC) ?? [];
    const sends = record(scenario).all.filter(({ node, kind }) => node === 'm' && kind === 'send');
    expect(sends.map(({ index }) => lines[index])).toEqual([5, 6]);
  });
});

test.each([
  [`{ context: ({ spawn }) => ({ a: spawn('b') }) }`, '', /^Line 3: The machine spawns/],
  [`{ on: { a: { guard: 'b' } } }`, '', /^Line 4: The machine has no guard “b”/],
  [`{ context: { a: /b/ } }`, '', /^Line 4: context.a is an instance of RegExp/],
  [`{ after: { soon: {} } }`, '', /^Line 4: The delay “soon” has no length/],
  [`{ after: { soon: {} } }`, 'delays: { soon: 1, son: 1 }', /^Line 4: .*Did you mean “soon”/],
  [`{ after: { soon: {} } }`, 'delays: { soon: -1 }', /^Line 4: The delay “soon” should be/],
  [`{ context: { a: 1 } }`, `durable: ['b']`, /^Line 4: The state has no field “b”/],
  [`({ states: {} })`, '', /^Line 4: sim.machine takes the result of createMachine/],
])('%s is rejected when it is declared', (config, options, error) => {
  expect(loadTrustedScenario(write(config, options))).toMatchObject({
    ok: false,
    error: expect.stringMatching(error),
  });
});

const LOOP = `initial: 'a', states: { a: { always: 'b' }, b: { always: 'a' } }`;

test.each([
  [`on: { go: { guard: ({ event }) => event.a.b } }`, /Line 3: TypeError/],
  [`on: { go: { actions: x.assign(() => { throw new Error('no'); }) } }`, /Line 3: Error: no\./],
  [`on: { go: { actions: x.assign({ n: () => () => 1 }) } }`, /Line 3: context.n is a function/],
  [`entry: x.assign({ n: ({ spawn }) => spawn('a') })`, /Line 3: The machine spawns/],
  [
    `entry: ((it) => x.enqueueActions(({ enqueue }) => enqueue.raise({ type: 'a' }, it)))(
      { delay: 1 })`,
    /named/,
  ],
  [`entry: x.spawnChild('a')`, /Line 3: .* spawns or stops an actor/],
  [`entry: x.stopChild('a')`, /Line 3: .* spawns or stops an actor/],
  [`entry: x.sendParent({ type: 'a' })`, /Line 3: The machine sends to its parent/],
  [`entry: x.sendTo('c', { type: 'a' }, { delay: 1 })`, /Line 3: .* sends with a delay/],
  [`entry: x.log(({ self }) => self.getSnapshot())`, /Line 3: “m” has no snapshot/],
  [`entry: x.log(({ self }) => self.send)`, /Line 3: .* has an id, but no “send”/],
  [`entry: x.sendTo('c', { type: 'hi' })`, /Line 3: c has no handler for “hi”/],
  [`entry: x.sendTo('d', { type: 'hi' })`, /Line 3: There is no node “d”/],
  [`entry: x.raise({ type: 'a' }, { delay: () => Math.random() })`, /Line 3: Math.random.*delays/],
  [`after: { random: {} }`, /Line 3: Math.random.*delays/],
  [`after: { text: {} }`, /Line 4: A delay should be a number/],
  [`on: { go: { guard: () => ++outer } }`, /Line 2: “outer” is declared outside the nodes/],
  [`on: { go: { guard: () => { for (;;); } } }`, /Line 3: This loop did not end/],
  [LOOP, /Line 4: XState reports: Infinite loop/],
  [`on: { go: { actions: x.raise({ type: 'go' }) } }`, /Line 4: XState reports: Infinite loop/],
])('%s violates no-errors', (fields, error) => {
  const config = `{ context: { n: 0 }, on: { go: {} }, ...{ ${fields} } }`;
  const delays = '{ random: () => Math.random(), text: "1" }';
  const machine = `x.createMachine(${config}, { delays: ${delays} })`;
  const scenario = load(write(machine, '', send('go')));
  expect(record(scenario).verdicts[0]?.sentence).toMatch(error);
  expect(search(scenario).findings[0]?.outcome).toBe('violated');
});

test('a message to a machine cannot have a field “type”', () => {
  const code = `me.send(m, 'go', { type: 'a' })`;
  const error = /Line 4: .* has its own “type”/;
  const source = write('{ on: { go: {} } }', '', `sim.role('c').onStart((me) => ${code});`);
  expect(record(load(source)).verdicts[0]?.sentence).toMatch(error);
});

test('the inspector explains a start that fails', () => {
  const machine = load(write(`{ ${LOOP} }`)).build('main', {}, {}).nodes[0]?.parts[0]?.machine;
  const self = { node: 'm', part: 'm' };
  const partInput = { self, peers: ['m'], restored: null, key: '', opened: {} };
  expect(machine && explainStep({ machine, partInput, before: null, input: null })).toEqual([]);
});

describe('the election example', () => {
  const scenario = load(ELECTION);

  test('has the same fingerprints with the reference stepper', () => {
    for (const { id: variant } of scenario.lesson.variants)
      for (const seed of [1, 2, 3]) record(scenario, { ...SPEC, variant, seed });
  });

  test('has a shortest counterexample that replays, only if it counts old votes', () => {
    expect(search(scenario).findings[1]?.outcome).toBe('holds');
    const variant = 'counts-old-votes';
    const finding = search(scenario, variant).findings[1];
    const steps = finding?.outcome === 'violated' ? finding.steps : [];
    expect(steps).toHaveLength(7);
    const { verdicts } = record(
      scenario,
      withSteps({ ...SPEC, variant }, steps, { smallest: true }),
    );
    expect(verdicts[1]?.sentence).toMatch(/S1.won = \[2\], S2.won = \[2\]/);
  });

  test('is symmetric, although each context has its node’s name and peers', () => {
    const reduced = search(scenario);
    const full = search(scenario, 'main', false);
    expect(reduced.states).toBeLessThan(0.51 * full.states);
  });

  test('is drawn with the user’s states and names', () => {
    const part = scenario.build('main', {}, {}).nodes[0]?.parts[0];
    const diagram = part && buildStateDiagram(part);
    expect(diagram?.root.states.map(({ name }) => name)).toEqual([
      'follower',
      'candidate',
      'leader',
    ]);
    expect(diagram?.transitions[0]).toMatchObject({
      guard: 'hasNewerTerm',
      actions: [{ rule: 'joinTerm' }, { rule: 'vote' }],
    });
    expect(scenario.lesson.picture?.holds).toEqual([
      { name: '', part: 'server', path: [] },
      { name: 'term', part: 'server', path: ['term'] },
    ]);
  });

  test('elects a leader in a plain XState actor system', () => {
    const compiled = compileSource(ELECTION);
    const exported: { server?: xstate.AnyStateMachine } = {};
    const main = new Function(`return ${compiled.ok ? compiled.value.script : ''}`)();
    const require = (name: string) => (name === 'xstate' ? xstate : { protocol });
    let draws = 0;
    main(require, exported, guards, { random: () => (++draws * 0.618) % 1 });
    const names = ['S1', 'S2', 'S3'];
    const invoke = names.map((name) => {
      const input = { name, peers: names.filter((one) => one !== name) };
      return { src: exported.server ?? 'missing', systemId: name, input };
    });
    const clock = new xstate.SimulatedClock();
    const { system } = xstate.createActor(xstate.createMachine({ invoke }), { clock }).start();
    for (let time = 0; time < 200; time++) clock.increment(1);
    const values = names.map((name) => system.get(name).getSnapshot().value);
    expect(values.sort()).toEqual(['follower', 'follower', 'leader']);
  });
});
