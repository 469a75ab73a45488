/** Mistakes in a protocol. Each gets a message with its line, and none throws out of the engine. */
import { describe, expect, it } from 'vitest';
import { getVerdict, loadBody, toSource } from '../../testing/authoring/user-protocol.ts';
import { loadTrustedScenario } from '../source/load-trusted.ts';

/** The mistake is on line 5. */
const inLine5 = (start: string, mistake: string, end: string) => `
  const client = sim.role('client', { state: { seen: [], x: null } }); let total = 0, all = [];
  const servers = sim.role('server', { count: 2 });
  servers.on('ping', (me) => me.reply('pong')); client.on('pong', () => {});
  ${start}
    ${mistake};
  ${end}`;

function expectFailure(body: string, message: string, claim = 'no-errors'): void {
  const protocol = loadBody(body);
  for (const result of [protocol.run(), protocol.replayCounterexample(claim)]) {
    const { outcome, sentence } = getVerdict(result, claim);
    expect(sentence).toContain(message);
    expect(outcome).toBe('violated');
  }
}

describe('a mistake in a handler is a verdict, in a run and in the search', () => {
  it.each([
    [`me.send(servers, 'pnig')`, 'Line 5: S1 has no handler for “pnig”. Did you mean “ping”?'],
    [`me.send('S3', 'ping')`, 'Line 5: There is no node “S3”. Did you mean “S1”?'],
    ['Math.random()', 'Line 5: Math.random would give a different run each time. Use me.choose,'],
    ['Date.now()', 'Line 5: Date.now would give a different run each time. Use me.now().'],
    ['new Promise(() => {})', 'Line 5: A protocol has no promises.'],
    ['Promise.resolve().then(() => {})', 'Line 5: A protocol has no promises.'],
    ['new Date()', 'Line 5: Date would give a different run each time.'],
    ['setTimeout(() => {}, 1)', 'Line 5: setTimeout waits in real time.'],
    ['me.state.seen.push({ done() {} })', 'Line 4: me.state.seen[0].done is a function.'],
    ['me.state.x = Symbol()', 'Line 4: me.state.x is a symbol.'],
    ['me.state.x = new WeakMap()', 'Line 4: me.state.x is an instance of WeakMap,'],
    ['me.state.seen.push(me.state.seen)', 'Line 4: me.state.seen[0][0][0]… contains itself'],
    ['me.state.x = Array(1e6).fill(0)', 'Line 4: me.state.x has over 100,000 items'],
    [`me.state.x = 'x'.repeat(1e7)`, 'Line 4: me.state.x has over 100,000 characters'],
    ['me.state.sene = 1', 'Line 4: The role’s state does not declare the field “sene”. Did you'],
    ['me.seen = 1', 'Line 5: TypeError'],
    ['me.state.x.y', "Line 5: TypeError: Cannot read properties of null (reading 'y')."],
    [`throw 'text'`, 'Line 4: text.'],
    ['throw { code: 1 }', 'Line 4: The code threw an object that is not an Error.'],
    ['const again = () => again(); again()', 'Line 5: RangeError'],
    ['while (true) {}', 'Line 5: This loop did not end after 1,000,000 iterations.'],
    [`for (;;) me.send('S1', 'ping')`, 'Line 5: One step has over 10,000 messages'],
    ['total++', 'Line 1: “total” is declared outside the nodes, and a handler changes it.'],
    ['all.push(1)', 'Line 1: “all” is declared outside the nodes'],
    ['servers.states', 'Line 5: Only a claim can read the states of nodes.'],
    ['sim.inFlight', 'Line 5: Only a claim can read sim.inFlight.'],
    ['sim.now', 'Line 5: Only a claim can read sim.now.'],
    [`sim.crash(client, { at: 1 })`, 'Line 5: sim.crash cannot be called during a run.'],
    [`me.receive('pong')`, 'Line 5: A handler cannot wait.'],
    [`me.reply('pong')`, 'Line 5: There is no single message to reply to here.'],
    [`me.send(servers, 'ping', 5)`, 'Line 5: The body of “ping” should be an object'],
    [`me.setTimer('tock', 1)`, 'Line 5: “client” has no onTimer for “tock”.'],
    ['me.choose([])', 'Line 5: me.choose takes an array of 1 to 1,000 options'],
    ['me.chance(25)', 'Line 5: The probability should be a number from 0 to 1, not 25.'],
    ['me.sync()', 'Line 5: “client” has no durable fields to write.'],
    ['me.ok()', 'Line 5: No operation is open.'],
    [`me.invoke('a'); me.invoke('b')`, 'Line 5: The operation “a” is still open.'],
  ])('%s', (mistake, message) => {
    const start = `client.onStart((me) => me.setTimer('go', 1)); client.onTimer('go', (me) => {`;
    expectFailure(inLine5(start, mistake, '});'), `client fails. ${message}`);
  });
});

describe('a mistake in a script is a verdict', () => {
  it.each([
    ['me.state.x.y', 'Line 5: TypeError'],
    ['me.sleep(1); me.state.x.y', 'Line 5: TypeError'],
    [
      `me.send('S1', 'ping'); me.receive('pong', { where: (m) => m.body.x.y })`,
      'Line 5: TypeError',
    ],
    ['me.waitUntil(() => me.state.x.y)', 'Line 5: TypeError'],
    ['me.waitUntil(() => me.now() > 5, { timeout: 9 })', 'Line 5: A condition can only read'],
    [`me.receive('pong', { timeOut: 1 })`, 'Line 5: me.receive has no option “timeOut”. Did you'],
    ['me.sleep(-1)', 'Line 5: The time of me.sleep should be a number of milliseconds'],
    [`me.call('S1', 'ping', {})`, 'Line 5: A call needs the type of its reply'],
    [`me.call(servers, 'ping', {}, { reply: 'pong' })`, 'Line 5: me.call takes one node.'],
    [`me.gather(9, 'pong')`, 'Line 5: The number of senders should be an integer from 0 to 3'],
    ['me.receive([])', 'Line 5: The list of message types is empty'],
  ])('%s', (mistake, message) => {
    expectFailure(inLine5('client.run((me) => {', mistake, '});'), message);
  });

  it.each([
    ['client.repeat(() => {}, { until: (state) => {', 'state.x.y', '} });', 'Line 5: TypeError'],
    ['client.repeat(() => {', '', '});', 'Line 4: This script repeats without waiting.'],
    [
      `const other = sim.role('other'); other.run((me) =>`,
      `me.call('S1', 'ping', {}, { reply: 'png' }))`,
      '',
      'S1 replied with “pong”, but the call lists only “png”.',
    ],
  ])('%s %s', (start, mistake, end, message) => {
    expectFailure(inLine5(start, mistake, end), message);
  });
});

describe('a mistake in a claim is a verdict', () => {
  it.each([
    ['always', 'client.state.x.y', 'Line 5: TypeError'],
    ['atEnd', 'client.state.x.y', 'Line 5: TypeError'],
    ['always', 'for (;;) {}', 'Line 5: This loop did not end'],
    ['always', 'return 1', 'Line 4: A claim should return true or false, not 1.'],
    ['always', 'servers.state', 'Line 5: “server” has 2 nodes. Use states, not state.'],
    ['always', 'sim.happensBefore(1, 2)', 'Line 5: sim.happensBefore takes two marks'],
  ])('%s: %s', (kind, mistake, message) => {
    expectFailure(inLine5(`sim.${kind}('claim', () => {`, mistake, '});'), message, 'claim');
  });

  it('but no witness of a possibility', () => {
    const protocol = loadBody(inLine5(`sim.possible('claim', () => {`, 'client.state.x.y', '});'));
    const error = expect.stringContaining('Line 5: TypeError');
    expect(getVerdict(protocol.run(), 'claim')).toMatchObject({
      outcome: 'unknown',
      sentence: error,
    });
    expect(protocol.find('claim')).toMatchObject({ outcome: 'not judged', why: error });
  });
});

describe('a storm of messages', () => {
  it.each([
    ['that doubles', `me.send(a, 'more'); me.send(a, 'more')`],
    ['in one step', `for (let n = 0; n < 5000; n++) me.send(a, 'more')`],
  ])('%s cuts off the run and the search', (_, step) => {
    const protocol = loadBody(`
      const a = sim.role('a');
      a.onStart((me) => { ${step}; });
      a.on('more', (me) => { ${step}; });`);
    expect(getVerdict(protocol.run(1, { record: false }), 'run-is-bounded').outcome).toBe(
      'violated',
    );
    expect(protocol.find('no-errors').outcome).toBe('not judged');
  });
});

describe('a mistake in a declaration is an error when the file loads', () => {
  it.each([
    ['const x = (1 +', 'Syntax error'],
    [`client.on('x', async () => {})`, 'A protocol has no async functions'],
    [`'a'.localeCompare('b')`, 'localeCompare depends on the computer’s language'],
    [`require('node:fs')`, 'A protocol cannot import Node’s module “node:fs”.'],
    [`client.on('pong', () => {})`, '“client” already has a handler for “pong”, in line 3.'],
    [`sim.role('client')`, 'There are two roles called “client”.'],
    [`sim.role('x', { names: ['S1'] })`, '“server” already has a node called S1.'],
    [`sim.role('a/b')`, 'A role’s name should be up to 40 letters'],
    [`sim.role('constructor')`, 'A role’s name cannot be “constructor”'],
    [`client.onTimer('toString', () => {})`, 'A timer’s name cannot be “toString”'],
    [`sim.role('x', { state: new Map() })`, '“state” should be an object with named fields'],
    [`sim.role('x', { state: { term: 0 }, durable: ['trem'] })`, 'The state has no field “trem”.'],
    [`sim.role('x', { state: { term: Symbol() } })`, 'state.term is a symbol.'],
    [`sim.network({ loss: 0.1 })`, 'sim.network has no option “loss”.'],
    [`sim.network({ link: 'tcp', lossRate: 0.1 })`, 'A tcp link does not lose single messages.'],
    [`sim.network({ link: 'tcp', duplicationRate: 0.9 })`, 'A tcp link never duplicates.'],
    [`sim.network({ link: 'fifo', duplicationRate: 0.9 })`, 'A fifo link never duplicates.'],
    [`sim.network({ link: 'fifo' }); sim.explore({ maxDuplicates: 1 })`, 'A fifo link never'],
    [`sim.network({ latency: [9, 1] })`, '“latency” should be a number of milliseconds'],
    [`sim.crash(client, {})`, 'sim.crash needs exactly one of'],
    [`sim.crash([], { at: 1 })`, 'The list of nodes is empty'],
    [
      `sim.crash(client, { afterSending: 'pingg' })`,
      'No role receives “pingg”. Did you mean “ping”?',
    ],
    [`sim.crash(client, { at: 1 }); sim.crash(client, { at: 5 })`, 'The crash in line 5 may come'],
    [`sim.crash(client, { at: 90 }); sim.duration(50)`, 'This crash may not fit'],
    [`sim.crash(client, { at: 3e6, for: 3e6 }); sim.duration(4e6)`, 'This crash may not fit'],
    [`sim.crash(client, { midStep: true }); sim.pause(client, { at: 1, for: 1 })`, 'A node that'],
    [`sim.pause(client, { at: 1, for: 0 })`, 'A pause for 0 ms has no effect.'],
    [`sim.partition([client, servers], { at: 1 })`, 'This partition may leave no node'],
    [`sim.skew(client, 1); sim.skew(client, 2)`, 'Line 5 already sets the skew'],
    [`sim.drift(client, 5)`, 'A drift should be a rate from -0.5 to 0.5'],
    [`sim.explore({ maxTimeouts: { tick: 1 } })`, 'There is no timer, role or node “tick”.'],
    [`sim.variant('bug', { breaks: 'safety' })`, 'The variant “bug” has no claim “safety”'],
    [`sim.parameter('seed', 1, { min: 1, max: 2 })`, 'Links use the name “seed”.'],
    [`sim.parameter('n', 5, { min: 1, max: 2 })`, 'The default value should be an integer from 1'],
    [`sim.always('x', true)`, 'The condition of a claim should be a function, not true.'],
    [`sim.linearizable('regster')`, 'There is no model “regster”. Did you mean “register”?'],
  ])('%s', (mistake, message) => {
    expect(loadTrustedScenario(toSource(inLine5('', mistake, '')))).toEqual({
      code: expect.any(String),
      line: 5,
      ok: false,
      error: expect.stringContaining(`Line 5: ${message}`),
    });
  });

  it.each([
    ['', 'The file should have “export default protocol'],
    [toSource(''), 'The protocol has no nodes.'],
    [`//${'x'.repeat(100_000)}`, 'at most 100 kB'],
  ])('without a line: %#', (source, message) => {
    expect(loadTrustedScenario(source)).toMatchObject({
      ok: false,
      error: expect.stringContaining(message),
    });
  });
});

describe('a counter outside the nodes', () => {
  const withCounter = (declaration) => `
    ${declaration}
    const a = sim.role('a', { state: { id: 0 } });
    a.onStart((me) => me.send(a, 'hello', { id: next() }));
    a.on('hello', (me, { id }) => { me.state.id = id; });
    sim.always('claim', () => a.state.id === 0);`;

  it.each([
    ['n', 'const next = ((n) => () => ++n)(0);'],
    ['n', 'function from(n) { return () => (n += 1); } const next = from(0);'],
    ['Ids', 'class Ids { static last = 0 } const next = () => ++Ids.last;'],
    ['next', 'function next() { return ++next.last; } next.last = 0;'],
  ])('is named: %s in %s', (name, declaration) => {
    expectFailure(withCounter(declaration), `Line 1: “${name}” is declared outside the nodes`);
  });

  it('is no internal error if a bound function hides it', () => {
    const body = withCounter('const next = function () { return ++this.n; }.bind({ n: 0 });');
    expect(loadBody(body).find('claim').why).toContain('keeps data outside me.state');
  });
});

it('gives the line of an error from deep inside XState', () => {
  const body = `const { createMachine } = require('xstate');
    sim.machine('m', createMachine({ initial: 'z', states: { x: {} } }));`;
  expect(() => loadBody(body)).toThrow(/^Line 2: .*Initial state/);
});
