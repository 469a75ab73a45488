/** A node and XState's own `createActor` get the same events and replies, and must agree. */
import { beforeEach, expect, test, vi } from 'vitest';
import * as xstate from 'xstate';
import { standardStepper } from '../../../kernel/parts/stepper.ts';
import { byDepth, chooseShare } from '../../../testing/depth.ts';
import {
  createDraws,
  createRandomMachine,
  EVENTS,
  SHARES,
} from '../../../testing/authoring/random-machines.ts';
import { getVerdict, loadSource } from '../../../testing/authoring/user-protocol.ts';
import { XStateClock } from '../../../testing/authoring/xstate-clock.ts';

/** All times are in microseconds. Messages take none. */
const END = 400_000;

function createCase(seed) {
  const below = createDraws(seed);
  const machine = createRandomMachine(below, 30_000);
  const events = Array.from({ length: 10 }, (_, n) => {
    return { at: 1 + below(END), type: EVENTS[below(EVENTS.length)], n };
  });
  const crash = below(3) === 0 ? { at: 1 + below(END - 20_000), lasts: 1 + below(20_000) } : null;
  // XState's persisted snapshot loses a reference to a parent, and a node keeps it.
  // A disk holds copies, but this test does not serialise XState's snapshot.
  const source = crash
    ? machine.source
        .replaceAll('context.parent', `'#_parent'`)
        .replace(SHARES, '(item) => ({ ...item })')
    : machine.source;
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
        input: { n: 1 }, durable: true, mayWaitForever: true, actors: { ${bindings} } });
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

/** Returns what a log has before a time: each instant's last snapshot, messages and failures. */
function summarize({ snapshots, messages, failure }, end) {
  const before = (entries) => entries.filter(([at]) => at < Math.min(end, failure));
  const states = [...new Map(before(snapshots))];
  const isNew = ([, one], index) => JSON.stringify(one) !== JSON.stringify(states[index - 1]?.[1]);
  return { snapshots: states.filter(isNew), messages: before(messages), fails: failure < end };
}

/** The hash covers the fields that are objects. */
function describeActor(name, value, { parent: _, ...context }) {
  const fields = Object.entries(context).filter(
    ([field, one]) => !field.startsWith('$') && typeof one !== 'object',
  );
  return [name, value, Object.fromEntries(fields.sort())];
}

function runLightcone(one) {
  const log = { snapshots: [], messages: [], failure: Infinity, end: END };
  const inner = standardStepper();
  let now = 0;
  const recorder = { event: ({ at }) => void (now = at) };
  const watch = (machine, result) => {
    if (result.effects.some(({ type }) => type === 'exit'))
      log.failure = Math.min(log.failure, now);
    if (machine.id !== 'm' || log.failure <= now) return result;
    const { value, context } = result.state;
    const invoked = Object.entries(context.$runtime?.invoked ?? {}).map(([name, child]) =>
      child.context ? describeActor(name, child.value, child.context) : [name],
    );
    log.snapshots.push([now, [describeActor('m', value, context), ...invoked].sort()]);
    const sent = result.effects.flatMap(({ type, params }) => (type === 'send' ? params : []));
    log.messages.push(...sent.map(({ type, payload }) => [now, type, payload.n]));
    return result;
  };
  const stepper = {
    start: (machine, input) => watch(machine, inner.start(machine, input)),
    step: (machine, state, input) => watch(machine, inner.step(machine, state, input)),
  };
  const result = loadSource(writeProtocol(one)).run(1, { stepper, recorder, record: false });
  const { outcome, sentence } = getVerdict(result, 'no-errors');
  // A node refuses a change in place of a context that a waiting snapshot has.
  if (sentence.includes('changes an object in place')) return { ...log, end: log.failure };
  if (outcome !== 'holds') expect(sentence).toMatch(/no state handles|is not invoking/);
  return log;
}

function createLogic({ name, kind, fails, time }, clock, messages) {
  const ask = ({ n }, reply) => {
    if (kind === 'listed') return clock.after(time, () => reply({ n: 7 }));
    messages.push([clock.now, name, n]);
    return clock.after(time + n, () => reply({ n: n + 1 }));
  };
  if (kind !== 'callback')
    return xstate.fromPromise(({ input }) => new Promise((ok, no) => ask(input, fails ? no : ok)));
  return xstate.fromCallback(({ input, sendBack, receive }) => {
    ask(input, (body) => sendBack({ type: 'a', ...body }));
    receive(({ type, n }) => messages.push([clock.now, type, n]));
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
  const log = { snapshots: [], messages: [], failure: Infinity };
  const clock = new XStateClock(END);
  const logic = actors.map((one) => [one.name, createLogic(one, clock, log.messages)]);
  const machine = new Function('x', 'actors', `return ${source}`)(
    xstate,
    Object.fromEntries(logic),
  );
  let actor = null;
  const launch = (snapshot) => {
    actor = xstate.createActor(machine, { clock, snapshot, input: { n: 1 } });
    actor.subscribe({ error: () => (log.failure = clock.now) });
    actor.start();
  };
  for (const { at, type, n } of events) clock.after(at, () => actor?.send({ type, n }));
  if (crash) {
    clock.after(crash.at, () => {
      const snapshot = actor.getPersistedSnapshot();
      actor.stop();
      actor = null;
      clock.after(crash.lasts, () => launch(snapshot));
    });
  }
  launch();
  do {
    // A promise settles in a microtask.
    for (let turn = 0; turn < 5; turn++) await Promise.resolve();
    if (log.failure < Infinity) break;
    if (actor) log.snapshots.push([clock.now, listActors('m', actor).sort()]);
  } while (clock.fireNext());
  return { ...log, end: clock.end };
}

// XState warns of each event for an actor that has stopped.
beforeEach(() => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  return () => warn.mockRestore();
});

const BATCHES = Array.from({ length: 100 }, (_, batch) => batch);

/** CI runs two batches, which the commit chooses. */
const CHOSEN = byDepth(
  chooseShare('machines', BATCHES).filter((_, index) => index % 8 === 0),
  BATCHES,
);

test.each(CHOSEN)('batch %i has XState’s snapshots', async (batch) => {
  let snapshots = 0;
  for (let seed = 10 * batch; seed < 10 * (batch + 1); seed++) {
    const one = createCase(seed);
    const logs = [runLightcone(one), await runXState(one)];
    const end = Math.min(...logs.map((log) => log.end));
    const [actual, expected] = logs.map((log) => summarize(log, end));
    expect(actual, `seed ${seed}`).toEqual(expected);
    snapshots += expected.snapshots.length;
  }
  expect(snapshots).toBeGreaterThan(20);
});
