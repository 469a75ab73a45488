import { describe, expect, test } from 'vitest';
import { run } from '../../../run/run.ts';
import { loadMachine, send, writeMachine } from '../../../testing/authoring/user-machine.ts';
import { getVerdict, listEvents } from '../../../testing/authoring/user-protocol.ts';
import { loadTrustedScenario } from '../../source/load-trusted.ts';

const NEVER = `x.fromPromise(() => { throw new Error('the real call'); })`;

/** Logs how its invocation ends. `stop` leaves the state first. */
function call(invoke = '', state = '') {
  return `x.setup({ actors: { ask: ${NEVER} } }).createMachine({ initial: 'asking', states: {
    asking: { on: { stop: 'idle' }, ${state} invoke: { src: 'ask', input: { n: 1 },
      onDone: { target: 'idle', actions: x.log(({ event }) => event.output, 'done') },
      onError: { target: 'idle', actions: x.log(({ event: { error } }) =>
        [error instanceof Error, error.message, error.n], 'error') }, ${invoke} } },
    idle: {} } })`;
}

const serve = (code) =>
  `const s = sim.role('s', { state: { calls: 0 } });
   s.on('ask', (me, body) => { me.state.calls++; ${code} });`;

describe('a request', () => {
  test.each([
    [`'s'`, `me.reply('done', body)`, 'done {n: 1}'],
    [`{ to: 's', reply: 'yes', output: ({ n }) => n + 1 }`, `me.reply('yes', body)`, 'done 2'],
    [`{ to: () => 's' }`, `me.reply('done', { type: 'a' })`, 'done {type: "a"}'],
    [`'s'`, `me.reply('error', { message: 'no', n: 3 })`, 'error [true, "no", 3]'],
    [`{ to: 's', errors: ['full'] }`, `me.reply('full', body)`, 'error [true, "full", 1]'],
  ])('bound to %s, with %s', (binding, reply, note) => {
    const protocol = loadMachine(call(), `actors: { ask: ${binding} }`, serve(reply));
    expect(protocol.listNotes()).toEqual([note]);
  });

  test('has { input } as its body if the input is no object', () => {
    const rest = serve(`me.reply('done', body)`);
    expect(loadMachine(call('input: 5'), `actors: { ask: 's' }`, rest).listNotes()).toEqual([
      'done {input: 5}',
    ]);
  });

  test('is ignored after its state is left, although the work happened', () => {
    const rest = `${send('stop')} const s = sim.role('s', { state: { calls: 0 } });
      s.serve('ask', (me) => { me.sleep(50); me.state.calls++; me.reply('done'); });
      sim.atEnd('worked', () => s.state.calls === 1);`;
    const protocol = loadMachine(call(), `actors: { ask: 's' }`, rest);
    expect(protocol.listNotes()).toEqual([expect.stringMatching(/^ignores done from s/)]);
    expect(getVerdict(protocol.run(), 'worked').outcome).toBe('holds');
  });

  test('can get events back, and pass events on, as a callback does', () => {
    const config = `{ invoke: { id: 'feed', src: x.fromCallback(() => {}) },
      on: { go: { actions: x.forwardTo('feed') },
        tick: { actions: x.log(({ event }) => event.n) } } }`;
    const rest = `${send('go')} const s = sim.role('s');
      s.on('feed', (me) => [1, 3].forEach((n) => me.reply('tick', { n })));
      s.on('go', (me, { n }) => me.note('got ' + n));`;
    const notes = loadMachine(config, `actors: { feed: { to: 's', events: 'tick' } }`, rest);
    expect(notes.listNotes().sort()).toEqual(['1', '3', 'got 2']);
  });

  test.each([
    [`me.reply('full')`, call(), /s replied with “full”.*errors: 'full'/],
    [`me.reply('error')`, call('onError: undefined'), /“ask” fails with .*Add onError/],
  ])('%s violates no-errors if nothing takes it', (reply, config, error) => {
    const protocol = loadMachine(config, `actors: { ask: 's' }`, serve(reply));
    expect(getVerdict(protocol.run(), 'no-errors').sentence).toMatch(error);
  });

  test('in an endless retry loop has few states', () => {
    const config = call(`onError: { target: 'asking', reenter: true }`);
    const rest = `sim.role('s').on('ask', (me) => me.reply('error')); sim.always('a', () => true);`;
    const report = loadMachine(config, `actors: { ask: 's' }`, rest).search({ maxStates: 100 });
    expect(report.states).toBeLessThan(5);
  });
});

describe('listed outcomes', () => {
  const actors = `actors: { ask: { results: [1, 2], errors: [new Error('no')], after: 5 } }`;

  test('are drawn by seeds', () => {
    const protocol = loadMachine(call(), actors);
    const ends = Array.from({ length: 20 }, (_, seed) => protocol.listNotes(seed + 1).at(-1));
    expect(new Set(ends)).toEqual(new Set(['done 1', 'done 2', 'error [true, "no", undefined]']));
  });

  test.each(['1', '2', `'no'`, `'late'`])('the search finds the end %s, and replays it', (end) => {
    const keep = (value) => `{ actions: x.assign({ end: ({ event }) => ${value} }) }`;
    const config = `{ after: { 100: { guard: ({ context }) => !('end' in context),
      ...${keep(`'late'`)} } }, invoke: { src: 'ask', onDone: ${keep('event.output')},
      onError: ${keep('event.error.message')} } }`;
    const protocol = loadMachine(
      config,
      actors,
      `sim.always('a', () => m.state.context.end !== ${end});`,
    );
    expect(getVerdict(protocol.replayCounterexample('a'), 'a').outcome).toBe('violated');
  });

  test('need no budget, so a search follows every retry', () => {
    const config = `{ context: { n: 0 }, initial: 'a', states: { a: { invoke: { src: 'ask',
      onError: [{
      guard: ({ context }) => context.n < 4, target: 'a', reenter: true,
      actions: x.assign({ n: ({ context }) => context.n + 1 }) }, {}] } } } }`;
    const check = (most) =>
      loadMachine(config, actors, `sim.always('a', () => m.state.context.n <= ${most});`).find('a');
    expect([check(3).outcome, check(4).outcome]).toEqual(['violated', 'holds']);
  });

  test('are cancelled when the state is left', () => {
    const late = `actors: { ask: { results: [1], after: 50 } }`;
    const result = loadMachine(call(), late, send('stop')).run();
    expect(listEvents(result, 'timerCancelled', 'timerFired').map(({ kind }) => kind)).toEqual([
      'timerCancelled',
    ]);
  });
});

describe('a child machine', () => {
  test('is found by its systemId only while it runs', () => {
    const look = `x.log(({ system }) => system.get('it')?.id ?? 'none')`;
    const config = `{ initial: 'a', on: { look: { actions: ${look} } }, states: { b: {},
      a: { on: { stop: 'b' }, invoke: { id: 'kid', systemId: 'it',
        src: x.createMachine({}) } } } }`;
    expect(loadMachine(config, '', send('look', 'stop', 'look')).listNotes()).toEqual([
      'kid',
      'none',
    ]);
  });

  test('can answer a call that its parent forwards', () => {
    const child = `x.createMachine({ on: { ask: { actions:
      x.sendTo(({ event }) => event.from, { type: 'answer' }) } } })`;
    const config = `{ invoke: { id: 'kid', src: ${child} },
      on: { ask: { actions: x.forwardTo('kid') } } }`;
    const rest = `sim.role('c').run((me) => me.note(me.call(m, 'ask', {},
      { reply: 'answer' }).type));`;
    expect(loadMachine(config, '', rest).listNotes()).toEqual(['answer']);
  });

  test('loses the events in its mailbox when its parent stops it', () => {
    const child = `x.createMachine({ on: { late: { actions: x.log('late') } },
      after: { 5: { actions: [
      x.log('go'), x.sendTo(({ self }) => self, { type: 'late' }),
      x.sendParent({ type: 'stop' })] } } })`;
    const config = `{ initial: 'a', states: { b: {}, a: { invoke: { id: 'kid', src: ${child} },
      on: { stop: 'b' } } } }`;
    expect(loadMachine(config).listNotes()).toEqual(['go']);
  });

  describe('from outside', () => {
    const child = `x.createMachine({ on: { go: { actions: x.log(({ event }) => event) } } })`;
    const config = `{ initial: 'a', states: { b: {},
      a: { on: { stop: 'b' }, invoke: { id: 'kid', src: ${child} } } } }`;

    test('gets a message with its id while it runs', () => {
      expect(loadMachine(config, '', send('kid/go', 'stop', 'kid/go')).listNotes()).toEqual([
        '{from: "c", n: 2, type: "go"}',
        'ignores kid/go from c: that child machine is not running',
      ]);
    });

    test.each([
      [`children.kid?.matches('on') !== true`, /m.children = \{kid: "on"\}/],
      ['children.kid?.context.n !== 2', /m.children/],
      ['!children.kit', /no field “kit”. Did you mean “kid”/],
    ])('is seen by the claim %s', (claim, sentence) => {
      const inner = `x.createMachine({ initial: 'off', states: { on: {},
        off: { on: { go: { target: 'on', actions: x.assign({ n: 2 }) } } } } })`;
      const parent = `{ invoke: { id: 'kid', src: ${inner} } }`;
      const rest = `${send('kid/go')} sim.always('a', () => { const { children } = m.state;
        return ${claim}; });`;
      expect(getVerdict(loadMachine(parent, '', rest).run(), 'a').sentence).toMatch(sentence);
    });

    test('gets a command', () => {
      const { scenario, spec } = loadMachine(config, `events: { 'kid/go': { n: 1 } }`);
      const interventions = [{ do: 'command', at: 5, node: 'm', name: 'kid/go', args: ['4'] }];
      const result = run(scenario, { ...spec, interventions }, { record: true });
      expect(listEvents(result, 'note')[0].data).toBe('{from: "m", n: 4, type: "go"}');
    });

    test('a send that misses it says how to reach it', () => {
      const load = (to) =>
        loadMachine(config, '', `sim.role('c').onStart((me) => me.send(${to}, 'go'));`);
      expect(() => load(`'m/kid'`).listNotes()).toThrow(/“kid\/RETRY”/);
      expect(load('m').listNotes().join()).toContain('Did you mean “kid/go”?');
    });
  });

  test('can be bound like any actor', () => {
    const config = call().replace(NEVER, `x.createMachine({ entry: x.log('runs') })`);
    const protocol = loadMachine(config, `actors: { ask: { results: [1] } }`);
    expect(protocol.listNotes()).toEqual(['ask returns 1', 'done 1']);
  });

  test.each([
    [
      `{ invoke: { id: 'kid', src: x.createMachine({ entry: x.sendParent({ type: 'a' }),
        on: { a: { actions: x.sendParent({ type: 'a' }) } } }) },
          on: { a: { actions: x.forwardTo('kid') } } }`,
      /send each other events without end/,
    ],
    [
      `(() => { const actors = {};
        return (actors.again = x.createMachine({ invoke: { src: 'again' } }, { actors })); })()`,
      /invoke each other without end/,
    ],
    [
      `{ initial: 'a', entry: x.sendTo('kid', { type: 'a' }),
        states: { a: { invoke: { id: 'kid', src: x.createMachine({}) } } } }`,
      /Line 3: The machine sends to “m\/kid”, which it is not invoking now/,
    ],
    [
      `{ invoke: { src: x.createMachine({ entry: x.log(() => window.name) }), onError: {} } }`,
      /window/,
    ],
    [
      `{ invoke: { src: x.createMachine({}),
        onSnapshot: { actions: x.log(({ event }) => event.snapshot.tags) } } }`,
      /A snapshot has no field “tags”/,
    ],
  ])('a mistake violates no-errors (%#)', (config, error) => {
    expect(getVerdict(loadMachine(config).run(), 'no-errors').sentence).toMatch(error);
  });
});

describe('a durable state value', () => {
  const rest = (claim) => `${serve(`me.reply('done')`)} sim.crash(m, { at: 100, for: 10 });
    sim.always('a', () => ${claim});`;
  const options = (durable) => `actors: { ask: 's' }, durable: ${durable}`;

  test.each([
    ['[]', ['done {}', 'done {}']],
    [`['value']`, ['done {}', 'restores idle']],
    ['true', ['done {}', 'restores idle']],
  ])('with durable: %s', (durable, notes) => {
    expect(loadMachine(call(), options(durable), rest('true')).listNotes()).toEqual(notes);
  });

  test('is what a claim sees of a crashed node', () => {
    const claim = `m.nodes[0].isUp || m.state.matches('idle')`;
    const check = (durable) =>
      getVerdict(loadMachine(call(), options(durable), rest(claim)).run(), 'a');
    expect([check('[]').outcome, check('true').outcome]).toEqual(['violated', 'holds']);
  });

  test('repeats a pending request after a crash, which the search finds', () => {
    const protocol = loadMachine(call(), options('true'), rest('s.state.calls < 2'));
    expect(getVerdict(protocol.replayCounterexample('a'), 'a').outcome).toBe('violated');
  });

  test('says that the timers are lost', () => {
    const config = call('', `after: { 500: 'idle' },`);
    const never = `actors: { ask: { results: [] } }, durable: true`;
    expect(loadMachine(config, never, `sim.crash(m, { at: 9, for: 1 });`).listNotes()).toEqual([
      'restores asking, but not its timers',
    ]);
  });

  test('is not meant if the context has a field “value”', () => {
    const config = `{ context: { value: 0 }, entry: x.log(({ context }) => context.value),
      on: { go: { actions: x.assign({ value: 1 }) } } }`;
    const crash = `${send('go')} sim.crash(m, { at: 50, for: 1 });`;
    expect(loadMachine(config, `durable: ['value']`, crash).listNotes()).toEqual(['0', '1']);
  });
});

test.each([
  ['', /invokes “ask”.* actors: \{ ask: \{ results: \[\{\}\], errors: \[\] \} \}/],
  [`actors: { aks: 's' }`, /invokes no actor “aks”. Did you mean “ask”/],
  [`actors: { ask: ${NEVER} }`, /Bind the actor “ask” to a role or to a list/],
  [`actors: { ask: { result: [1] } }`, /no option “result”. Did you mean “results”/],
  [`actors: { ask: { results: 1 } }`, /The results of “ask” should be a list/],
  [`actors: { ask: { results: [/a/] } }`, /ask.results\[0\] is an instance of RegExp/],
  [`actors: { ask: { to: 's', results: [] } }`, /no option “results”/],
  [`actors: ['ask']`, /“actors” should be an object/],
])('{ %s } is rejected when it is declared', (options, error) => {
  expect(loadTrustedScenario(writeMachine(call(), options)).error).toMatch(error);
});

test('an inline actor has the name of its id, or else of its state', () => {
  const config = `{ initial: 'a', invoke: { id: 'top', src: ${NEVER} },
    states: { a: { initial: 'b', states: { b: { invoke: { src: ${NEVER} } } } } } }`;
  expect(loadTrustedScenario(writeMachine(config)).error).toMatch(/\{ top: .*, 'a.b': \{ results/);
});

/** `p` and `q` give one state value in either order, but the older region goes first. */
const RACE = `{ type: 'parallel', context: { isOn: false, log: '' },
  on: { go: { actions: x.assign({ isOn: true }) } },
  states: Object.fromEntries(['p', 'q'].map((name) => [name, { initial: 'a', states: { c: {},
    a: { on: { [name]: 'b' } },
    b: { always: { guard: ({ context }) => context.isOn, target: 'c',
      actions: x.sendTo('s', { type: 'log', name }) } } } }])) }`;

test.each([
  ['own', RACE, ''],
  ['child', `{ invoke: { id: 'kid', src: x.createMachine(${RACE}) } }`, 'kid/'],
])('the search tells apart the ages of the %s machine’s regions', (_, config, prefix) => {
  const rest = `sim.network({ link: 'fifo' }); const s = sim.role('s', { state: { log: '' } });
    s.on('log', (me, { name }) => { me.state.log += name; });
    sim.role('c').onStart((me) => [...me.choose(['pq', 'qp']), 'go'].forEach((type) =>
      me.send(m, '${prefix}' + type)));
    for (const log of ['pq', 'qp']) sim.always(log, () => s.state.log !== log);`;
  const { findings } = loadMachine(config, '', rest).search();
  expect(findings.map(({ outcome }) => outcome)).toEqual(['holds', 'violated', 'violated']);
});

test.each([
  [`{ invoke: { src: 'ask', onDone: KEEP } }`, `actors: { ask: { results: [{ z: 1, a: 2 }] } }`],
  [`{ invoke: { src: 'ask', onDone: KEEP } }`, `actors: { ask: 's' }`],
  [
    `{ invoke: { src: x.createMachine({ type: 'final', output: { z: 1, a: 2 } }), onDone: KEEP } }`,
    '',
  ],
])('an output keeps the order of its keys (%#)', (config, options) => {
  const keep = `{ actions: x.assign({ first: ({ event }) => Object.keys(event.output)[0] }) }`;
  const rest = `${serve(`me.reply('done', { z: 1, a: 2 })`)}
    sim.always('a', () => m.state.context.first !== 'z');`;
  const [, row] = loadMachine(config.replace('KEEP', keep), options, rest).check();
  expect(row.search.outcome).toBe('violated');
});

test('each timer of a child machine has its own budget', () => {
  const child = `x.createMachine({ initial: 'a', states: { a: { after: { 5: 'b' } },
    b: { after: { 5: 'c' } }, c: { type: 'final' } } })`;
  const config = `{ initial: 'a', states: { b: {},
    a: { invoke: { src: ${child}, onDone: 'b' } } } }`;
  const protocol = loadMachine(config, '', `sim.always('a', () => m.state.matches('a'));`);
  expect(getVerdict(protocol.replayCounterexample('a'), 'a').outcome).toBe('violated');
});

test.each([
  [`{ snapshots: [4] }`, ['undefined', 'ask emits 4', '4']],
  [`{ to: 's', snapshots: 'next', output: ({ n }) => n }`, ['undefined', '1', '2']],
])('an observable that is bound to %s has snapshots', (binding, notes) => {
  const config = `{ invoke: { src: 'ask',
    onSnapshot: { actions: x.log(({ event }) => event.snapshot.context) } } }`;
  const rest = `${serve(`[1, 2].forEach((n) => me.reply('next', { n }))`)}
    sim.network({ link: 'fifo' });`;
  expect(loadMachine(config, `actors: { ask: ${binding} }`, rest).listNotes()).toEqual(notes);
});
