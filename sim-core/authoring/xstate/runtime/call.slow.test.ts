import { describe, expect, test } from 'vitest';
import { run } from '../../../run/run.ts';
import { loadMachine, send } from '../../../testing/authoring/user-machine.ts';
import { getVerdict, listEvents } from '../../../testing/authoring/user-protocol.ts';

describe('an optional field', () => {
  const claim = (text) => `${send('go')} sim.atEnd('a', () => ${text});`;

  test.each([
    `x.assign({ error: 'no' })`,
    `x.assign(() => ({ error: 'no' }))`,
    `x.enqueueActions(({ enqueue }) => enqueue.assign({ error: 'no' }))`,
  ])('of %s is undefined until it is set', (action) => {
    const config = `{ entry: x.log(({ context }) => context), on: { go: { actions: ${action} } } }`;
    const rest = `${claim(`m.state.context.error === 'no'`)}
      sim.possible('b', () => m.state.context.error === undefined);`;
    const protocol = loadMachine(config, `show: ['error']`, rest);
    expect(protocol.listNotes()).toEqual(['{}']);
    expect(protocol.run().verdicts.map(({ outcome }) => outcome)).toEqual([
      'holds',
      'holds',
      'violated',
    ]);
  });

  test('is told from a misspelt one', () => {
    const config = `{ on: { go: { actions: x.assign({ error: 'no' }) } } }`;
    const result = loadMachine(config, '', claim('!m.state.context.eror')).run();
    expect(getVerdict(result, 'a').sentence).toMatch(/no field “eror”. Did you mean “error”/);
  });

  test.each([
    [`['kept']`, '{kept: 1}'],
    ['[]', '{}'],
  ])('survives a crash with durable: %s', (durable, after) => {
    const config = `{ entry: x.log(({ context }) => context),
      on: { go: { actions: x.assign({ kept: 1, lost: 1 }) } } }`;
    const rest = `${send('go')} sim.crash(m, { at: 50, for: 1 });`;
    expect(loadMachine(config, `durable: ${durable}`, rest).listNotes()).toEqual(['{}', after]);
  });

  test('is a change for an everyStep claim', () => {
    const config = `{ on: { go: { actions: x.assign({ error: 'no' }) } } }`;
    const rest = `${send('go')} sim.everyStep('a', m, (_, after) => !after.context.error);`;
    expect(loadMachine(config, '', rest).find('a').outcome).toBe('violated');
  });
});

test.each([
  [`'a'`, /is true/],
  [`'a.b'`, /is true/],
  [`{ a: 'b' }`, /is true/],
  [`'a.c'`, /ends: m.value = \{a: "b"\}/],
  [`{ a: 'd' }`, /no state “a.d”/],
])('a claim can ask whether the state matches %s', (pattern, sentence) => {
  const config = `{ initial: 'z', states: { z: { on: { go: 'a' } },
    a: { initial: 'b', states: { b: {}, c: {} } } } }`;
  const rest = `${send('go')} sim.atEnd('a', () => m.state.matches(${pattern}));`;
  const protocol = loadMachine(config, '', rest);
  expect(getVerdict(protocol.run(), 'a').sentence).toMatch(sentence);
});

test('self is a name with an id, and other strings have none', () => {
  const log = `x.log(({ self }) => [self, self.id, 'text'.id])`;
  const config = `{ context: ({ self }) => ({ id: self.id }), entry: [${log},
    x.log(({ context }) => context)], invoke: { id: 'a/b',
      src: x.createMachine({ entry: ${log} }) } }`;
  expect(loadMachine(config).listNotes().sort()).toEqual([
    '["m", "m", undefined]',
    '["m/a%2Fb", "a/b", undefined]',
    '{id: "m"}',
  ]);
  expect('id' in String.prototype).toBe(false);
});

test('an event keeps its own “from”, also when it is forwarded to a node', () => {
  const config = `{ on: { move: { actions: [x.log(({ event }) => event), x.forwardTo('d')] } } }`;
  const rest = `sim.role('c').onStart((me) => me.send(m, 'move', { from: 'e2' }));
    sim.role('d').on('move', (me, body, { from }) => console.log(from, body));`;
  expect(loadMachine(config, '', rest).listNotes()).toEqual([
    '{from: "e2", type: "move"}',
    'm {from: "e2"}',
  ]);
});

test('each draw of a step differs, and Date reads the node’s clock', () => {
  const draw = 'x.log(() => Math.random())';
  const config = `{ entry: [${draw}, ${draw}],
    after: { 7: { actions: x.log(() => Date.now()) } } }`;
  const [first, second, now] = loadMachine(config).listNotes();
  expect(first).not.toBe(second);
  expect(now).toBe('7');
});

describe('a plain function as an action', () => {
  const machine = `x.setup({ actions: { track() { throw 1; } } }).createMachine({ initial: 'a',
    entry: ['track', 'later'], states: { a: { entry: [() => { throw 2; },
      x.enqueueActions(({ enqueue }) => enqueue(function paint() { throw 3; }))] } } })`;
  const load = (ignore) => loadMachine(machine, `ignore: ${JSON.stringify(ignore)}`);

  test('stops the file from loading, and the error has the line to add', () => {
    expect(() => load(['later'])).toThrow(/Line 6: .*ignore: \['later', 'track', 'a.entry'\]/);
  });

  test('violates no-errors if only a step shows it', () => {
    expect(() => load(['later', 'track', 'a.entry']).listNotes()).toThrow(
      /Line 5: .*ignore: \['later', 'track', 'a.entry', 'paint'\]/,
    );
  });

  test('is left out if “ignore” lists it', () => {
    expect(load(['track', 'later', 'a.entry', 'paint']).listNotes()).toEqual([]);
  });
});

describe('a command', () => {
  const config = `{ on: { 'add item': { actions: x.log(({ event }) => [event.n, event.tags]) } } }`;
  const give = (options, args) => {
    const { scenario, spec } = loadMachine(config, options);
    const interventions = [{ do: 'command', at: 5, node: 'm', name: 'add-item', args }];
    const result = run(scenario, { ...spec, interventions }, { record: true });
    const { outcome, sentence } = getVerdict(result, 'no-errors');
    return outcome === 'holds' ? listEvents(result, 'note').map(({ data }) => data) : sentence;
  };

  test('is an event with its arguments, and the rest of its example', () => {
    expect(give(`events: { 'add item': { n: 1, tags: ['a'] } }`, ['4'])).toEqual(['[4, ["a"]]']);
  });

  test('says which fields it lacks', () => {
    expect(give(`events: { 'add item': { n: 1 } }`, ['4'])).toContain(
      `events: { 'add item': { tags: … } }`,
    );
  });
});

test.each([
  ['input.id', '', true],
  ['input.id > 1', 'input: { other: 1 }', true],
  ['read(input)', '', true],
  ['input.id', 'input: { id: 1 }', false],
  ['input.id', 'input: { id: undefined }', false],
  ['input.id ?? 1', '', false],
  ['read(input) ?? 1', '', false],
])('a context with %s and { %s } is refused: %s', (field, options, isRefused) => {
  const config = `((read) => x.createMachine({ context: ({ input }) => ({ it: ${field} }) }))(
    ({ id }) => id)`;
  const load = () => loadMachine(config, options);
  if (isRefused) expect(load).toThrow(/reads input.id, .* input: \{ id: … \}/);
  else expect(load).not.toThrow();
});

test('a context that draws is computed at each start, so no search proves a claim', () => {
  const config = `{ context: () => ({ key: crypto.randomUUID(), tell: () => 1 }),
    entry: x.log(({ context }) => context.key) }`;
  const rest = `sim.crash(m, { at: 5, for: 1 }); sim.always('a', () => true);`;
  const countKeys = (options) => new Set(loadMachine(config, options, rest).listNotes()).size;
  expect([countKeys(''), countKeys(`durable: ['key']`)]).toEqual([2, 1]);
  expect(loadMachine(config, '', rest).check().at(-1).search.outcome).toBe('not judged');
});

test.each([
  [`enqueue('refund')`, 'refund'],
  [`enqueue({ type: 'refund' })`, 'refund'],
  [`enqueue(({ event }) => event)`, 'entry.enqueued'],
])('%s is refused although no seed reaches it', (code, name) => {
  const config = `{ entry: x.enqueueActions(({ enqueue, context }) => context.no && ${code}) }`;
  expect(() => loadMachine(config)).toThrow(`ignore: ['${name}']`);
});

describe('a field that an event lacks', () => {
  const keep = (value) => `{ actions: x.assign({ it: ({ event }) => ${value} }) }`;
  const judge = (config, options = '') =>
    getVerdict(loadMachine(config, options, send('go')).run(), 'no-errors').sentence;

  test.each([
    keep('event.m + 1'),
    keep('[event.m]'),
    `{ guard: ({ event }) => event.m > 1 && true }`,
    `{ guard: x.not(({ event: { m } }) => 2 === m || false) }`,
    `{ actions: [x.assign({ n: 1 }), x.log(({ event }) => event.m)] }`,
  ])('is an error in %s, unless “ignore” lists it', (transition) => {
    const config = `{ on: { go: ${transition} } }`;
    expect(judge(config)).toMatch(/reads event.m, which “go” lacks. Add \{ m: … \}.*'event.m'/);
    expect(judge(config, `ignore: ['event.m']`)).toMatch(/without an error/);
  });

  test.each([
    'event.n',
    'event.m ?? 1',
    'event.m?.id',
    'event.m || 1',
    'event.m ? event.m + 1 : 0',
    '!event.m',
    'event.m !== undefined',
    `typeof event.m === 'string'`,
    `'m' in event`,
    '(({ m = 1 }) => m)(event)',
    '{ if (event.m) return 1; }',
  ])('is no error in %s', (value) => {
    expect(judge(`{ on: { go: ${keep(value)} } }`)).toMatch(/without an error/);
  });

  test.each([
    ['event.output.id', /reads event.output.id, which the actor’s output lacks/],
    ['event.output.id ?? null', /without an error/],
  ])('of a result, in %s', (value, sentence) => {
    const config = `{ on: { go: {} }, invoke: { src: 'ask', onDone: ${keep(value)} } }`;
    expect(judge(config, `actors: { ask: { results: [{}] } }`)).toMatch(sentence);
  });

  test('is undefined if the machine has raised the event itself', () => {
    const config = `{ on: { go: { actions: x.raise({ type: 'a' }) }, a: ${keep('event.m')} } }`;
    expect(judge(config)).toMatch(/without an error/);
  });
});

test('an event can get data from the context, as from a screen', () => {
  const config = `{ context: { id: 7 }, on: { go: { actions: x.log(({ event }) => event) } } }`;
  const events = 'events: { go: ({ context }) => ({ id: context.id, n: 0 }) }';
  expect(loadMachine(config, events, send('go')).listNotes()).toEqual([
    '{from: "c", id: 7, n: 2, type: "go"}',
  ]);
});

test('a date has one format in any language', () => {
  const format = `[new Date().toLocaleDateString('de'), new Date(61000).toLocaleTimeString()]`;
  const load = (options) => loadMachine(`{ entry: x.log(() => ${format}) }`, options);
  const ignore = `ignore: ['toLocaleDateString', 'toLocaleTimeString']`;
  expect(() => load('').listNotes()).toThrow(ignore);
  expect(load(ignore).listNotes()).toEqual(['["1970-01-01", "00:01:01"]']);
});
