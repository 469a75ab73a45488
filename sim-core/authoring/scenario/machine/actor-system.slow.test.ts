/** A node and XState's own `createActor` get the same events and replies, and must agree. */
import { expect, test } from 'vitest';
import * as xstate from 'xstate';
import { Hash64 } from '../../../base/hash.ts';
import { standardStepper } from '../../../kernel/stepper.ts';
import { chooseShare } from '../../../testing/depth.ts';
import { createRandomMachine, EVENTS } from '../../../testing/random-machines.ts';
import { getVerdict, loadSource } from '../../../testing/user-protocol.ts';
import { XStateClock } from '../../../testing/xstate-clock.ts';

/** All times are in microseconds. Messages take none. */
const END = 400_000;

function createCase(seed) {
  let draws = 0;
  const below = (count) => {
    const hash = new Hash64();
    hash.word(seed);
    hash.word(draws++);
    return Number.parseInt(hash.digest().slice(8), 16) % count;
  };
  let machine = createRandomMachine(below);
  while (machine.source.length > 30_000) machine = createRandomMachine(below);
  const events = Array.from({ length: 10 }, (_, n) => {
    return { at: 1 + below(END), type: EVENTS[below(EVENTS.length)], n };
  });
  const crash = below(3) === 0 ? { at: 1 + below(END - 20_000), lasts: 1 + below(20_000) } : null;
  // XState's persisted snapshot loses a reference to a parent, and a node keeps it.
  const source = crash ? machine.source.replaceAll('context.parent', `'#_parent'`) : machine.source;
  return { ...machine, source, events, crash };
}

function writeProtocol({ source, actors, events, crash }) {
  const bindings = actors.map(({ name, kind, fails, time }) => {
    const listed = `{ ${fails ? 'errors' : 'results'}: [{ n: 7 }], after: ${time / 1000} }`;
    return `${name}: ${kind === 'listed' ? listed : `{ to: 'server', events: 'a' }`}`;
  });
  const handlers = actors.map(({ name, kind, fails, time }) => {
    const reply = kind === 'callback' ? 'a' : fails ? 'error' : 'done';
    return `server.serve('${name}', (me, { n }) => {
      me.sleep((${time} + n) / 1000); me.reply('${reply}', { n: n + 1 }); });`;
  });
  return `import { protocol } from 'lightcone'; import * as x from 'xstate';
    export default protocol('Random', (sim) => {
      const actors = {};
      const m = sim.machine('m', ${source}, {
        input: { n: 1 }, durable: true, actors: { ${bindings} } });
      const server = sim.role('server');
      ${handlers.join('\n')}
      ${EVENTS.map((type) => `server.on('${type}', () => {});`).join('')}
      const client = sim.role('client');
      const events = ${JSON.stringify(events)};
      client.onStart((me) => events.forEach(({ at, n }) => me.setTimer('send', at / 1000, n)));
      client.onTimer('send', (me, n) => me.send(m, events[n].type, { n: Number(n) }));
      sim.network({ latency: 0 });
      ${crash ? `sim.crash(m, { at: ${crash.at / 1000}, for: ${crash.lasts / 1000} });` : ''}
      sim.duration(${END / 1000});
    });`;
}

/** Keeps each snapshot that differs from the last one, and each message to the server. */
function createLog() {
  const log = { snapshots: [], messages: [], hasFailed: false };
  const see = (snapshot) => {
    if (JSON.stringify(snapshot) !== JSON.stringify(log.snapshots.at(-1)))
      log.snapshots.push(snapshot);
  };
  return { log, see };
}

function describeActor(name, value, { parent: _, ...context }) {
  const fields = Object.entries(context).filter(([field]) => !field.startsWith('$'));
  return [name, value, Object.fromEntries(fields.sort())];
}

function runLightcone(one, end) {
  const { log, see } = createLog();
  const inner = standardStepper();
  let now = 0;
  const recorder = { event: ({ at }) => void (now = at) };
  const watch = (machine, result, isRestart = false) => {
    if (now >= end) return result;
    log.hasFailed ||= result.effects.some(({ type }) => type === 'exit');
    if (machine.id !== 'm' || log.hasFailed) return result;
    const { value, context } = result.state;
    const invoked = Object.entries(context.$runtime?.invoked ?? {}).map(([name, child]) =>
      child.context ? describeActor(name, child.value, child.context) : [name],
    );
    see([describeActor('m', value, context), ...invoked].sort());
    const sent = result.effects.flatMap(({ type, params }) => (type === 'send' ? params : []));
    const messages = sent.map(({ type, payload }) => [type, payload.n]);
    log.messages.push(...(isRestart ? messages.sort() : messages));
    return result;
  };
  const stepper = {
    start: (machine, input) => watch(machine, inner.start(machine, input), input.lives > 0),
    step: (machine, state, input) => watch(machine, inner.step(machine, state, input)),
  };
  const result = loadSource(writeProtocol(one)).run(1, { stepper, recorder, record: false });
  const { outcome, sentence } = getVerdict(result, 'no-errors');
  if (outcome !== 'holds') expect(sentence).toMatch(/no state handles|is not invoking/);
  return log;
}

function createLogic({ name, kind, fails, time }, clock, messages) {
  const ask = ({ n }, reply) => {
    if (kind === 'listed') return clock.after(time, () => reply({ n: 7 }));
    messages.push([name, n]);
    return clock.after(time + n, () => reply({ n: n + 1 }));
  };
  if (kind !== 'callback')
    return xstate.fromPromise(({ input }) => new Promise((ok, no) => ask(input, fails ? no : ok)));
  return xstate.fromCallback(({ input, sendBack, receive }) => {
    ask(input, (body) => sendBack({ type: 'a', ...body }));
    receive(({ type, n }) => messages.push([type, n]));
  });
}

function listActors(name, actor) {
  const { status, value, context, children = {} } = actor.getSnapshot();
  if (status !== 'active' && name !== 'm') return [];
  const below = Object.entries(status === 'active' ? children : {}).flatMap(([id, child]) =>
    listActors(`${name}/${id}`, child),
  );
  return [value ? describeActor(name, value, context) : [name], ...below];
}

async function runXState({ source, actors, events, crash }) {
  const [{ log, see }, clock] = [createLog(), new XStateClock(END)];
  const logic = actors.map((one) => [one.name, createLogic(one, clock, log.messages)]);
  const machine = new Function('x', 'actors', `return ${source}`)(
    xstate,
    Object.fromEntries(logic),
  );
  let actor = null;
  const launch = (snapshot) => {
    actor = xstate.createActor(machine, { clock, snapshot, input: { n: 1 } });
    actor.subscribe({ error: () => (log.hasFailed = true) });
    actor.start();
  };
  for (const { at, type, n } of events) clock.after(at, () => actor?.send({ type, n }));
  if (crash) {
    clock.after(crash.at, () => {
      const snapshot = actor.getPersistedSnapshot();
      actor.stop();
      actor = null;
      clock.after(crash.lasts, () => {
        // XState restarts actors by age, and a node in the order of its states.
        const { length } = log.messages;
        launch(snapshot);
        log.messages.push(...log.messages.splice(length).sort());
      });
    });
  }
  let sent = 0;
  launch();
  do {
    // A promise settles in a microtask.
    for (let turn = 0; turn < 5; turn++) await Promise.resolve();
    if (log.hasFailed) break;
    sent = log.messages.length;
    if (actor) see(listActors('m', actor).sort());
  } while (clock.fireNext());
  // A step that fails sends nothing.
  return { expected: { ...log, messages: log.messages.slice(0, sent) }, end: clock.end };
}

const BATCHES = Array.from({ length: 100 }, (_, batch) => batch);

test.each(chooseShare('machines', BATCHES))('batch %i has XState’s snapshots', async (batch) => {
  let snapshots = 0;
  for (let seed = 10 * batch; seed < 10 * (batch + 1); seed++) {
    const one = createCase(seed);
    const { expected, end } = await runXState(one);
    expect(runLightcone(one, end), `seed ${seed}`).toEqual(expected);
    snapshots += expected.snapshots.length;
  }
  expect(snapshots).toBeGreaterThan(20);
});
