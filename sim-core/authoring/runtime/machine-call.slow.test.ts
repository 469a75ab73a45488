import { describe, expect, test } from 'vitest';
import { run } from '../../run/run.ts';
import { loadMachine, send } from '../../testing/user-machine.ts';
import { getVerdict, listEvents } from '../../testing/user-protocol.ts';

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
  const config = `{ initial: 'a', states: { a: { initial: 'b', states: { b: {}, c: {} } } } }`;
  const protocol = loadMachine(config, '', `sim.atEnd('a', () => m.state.matches(${pattern}));`);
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
  expect('m'.id).toBeUndefined();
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
  const observe = (ignore) => {
    const protocol = loadMachine(machine, `ignore: ${JSON.stringify(ignore)}`);
    return [
      protocol.listNotes(),
      protocol.scenario.findWarnings('main', 1).map(({ sentence }) => sentence),
    ];
  };

  test('becomes a note and a warning', () => {
    expect(observe(['later'])).toEqual([
      ['skips track', 'skips a.entry', 'skips paint'],
      [expect.stringMatching(/ignore: \['track', 'a.entry', 'paint'\]/)],
    ]);
  });

  test('is left out silently if “ignore” lists it', () => {
    expect(observe(['track', 'later', 'a.entry', 'paint'])).toEqual([[], []]);
  });
});

describe('a command', () => {
  const config = `{ on: { 'add item': { actions: x.log(({ event }) => [event.n, event.tags]) } } }`;
  const give = (options, args) => {
    const { scenario, spec } = loadMachine(config, options);
    const interventions = [{ do: 'command', at: 5, node: 'm', name: 'add-item', args }];
    const result = run(scenario, { ...spec, interventions }, { record: true });
    return listEvents(result, 'note').map(({ data }) => data);
  };

  test('is an event with its arguments, and the rest of its example', () => {
    expect(give(`events: { 'add item': { n: 1, tags: ['a'] } }`, ['4'])).toEqual(['[4, ["a"]]']);
  });

  test('says which fields it lacks', () => {
    expect(give(`events: { 'add item': { n: 1 } }`, ['4'])).toEqual([
      expect.stringMatching(/^event.tags is undefined/),
      '[4, undefined]',
    ]);
  });
});

test.each([
  ['input.id', '', [expect.stringMatching(/undefined for input.id. Add input: \{ id: … \}/)]],
  ['input.id', 'input: { id: 1 }', []],
  ['input.id ?? 1', '', []],
])('a context with %s and { %s } has its warnings', (field, options, warnings) => {
  const { scenario } = loadMachine(`{ context: ({ input }) => ({ id: ${field} }) }`, options);
  expect(scenario.findWarnings('main', 1).map(({ sentence }) => sentence)).toEqual(warnings);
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
])('%s gets a warning although no seed reaches it', (code, name) => {
  const config = `{ entry: x.enqueueActions(({ enqueue, context }) => context.no && ${code}) }`;
  expect(
    loadMachine(config)
      .scenario.findWarnings('main', 1)
      .map(({ sentence }) => sentence),
  ).toEqual([expect.stringContaining(`ignore: ['${name}']`)]);
});

test.each([
  ['event.m + 1', 'event.output', [/m reads event.m, which “go” lacks/]],
  ['event.m ?? 1', 'event.output.id', [/m reads event.output.id, .* the actor’s result/]],
  ['event.n', 'event.output.id ?? null', []],
])('storing %s and %s has its warnings', (ofMessage, ofResult, warnings) => {
  const keep = (value) => `{ actions: x.assign({ it: ({ event }) => ${value} }) }`;
  const config = `{ on: { go: ${keep(ofMessage)} },
    invoke: { src: 'ask', onDone: ${keep(ofResult)} } }`;
  const { scenario } = loadMachine(config, `actors: { ask: { results: [{}] } }`, send('go'));
  expect(scenario.findWarnings('main', 1).map(({ sentence }) => sentence)).toEqual(
    warnings.map((one) => expect.stringMatching(one)),
  );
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
  expect(loadMachine(`{ entry: x.log(() => ${format}) }`).listNotes()).toEqual([
    '["1970-01-01", "00:01:01"]',
  ]);
});
