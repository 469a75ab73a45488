/** A machine whose request gets no reply. */
import { expect, it } from 'vitest';
import { loadMachine } from '../../../testing/authoring/user-machine.ts';
import { getVerdict, replayLink, toLink } from '../../../testing/authoring/user-protocol.ts';

const toMachine = (fields = '') => `{ initial: 'a',
  states: { a: { invoke: { src: 'get', onDone: 'b' }, ${fields} }, b: {} } }`;
const ASKS = toMachine();
const BOUND = `actors: { get: 's' }`;
const serve = (isAnswered) =>
  `sim.role('s').on('get', (me) => { if (${isAnswered}) me.reply('done'); });`;
const HEARTBEAT = `const h = sim.role('h'), beat = (me) => { me.setTimer('t', 100); };
  h.onStart(beat); h.onTimer('t', beat);`;
const OWN_BEAT = `{ type: 'parallel', states: { work: ${ASKS},
  beat: { initial: 'z', states: { z: { after: { 100: { target: 'z', reenter: true } } } } } } }`;
const toStream = (kind) => `actors: { get: { to: 's', ${kind}: 'news' } }`;
const NAMES_EVENT = `{ initial: 'a', states: { b: {},
  a: { invoke: { id: 'get', src: 'get' }, on: { 'xstate.done.actor.get': 'b' } } } }`;
const GROWTH = { states: 1000, fixed: [] };

function judge(machine) {
  const { code, outcome } = getVerdict(machine.run(), 'no-errors');
  const { findings } = machine.runJob('explore', { options: {}, growth: GROWTH }).report;
  return [code ?? outcome, findings[0].outcome];
}

it.each([
  ['alone', ASKS, ''],
  ['without the key onDone', NAMES_EVENT, ''],
  ['in a child', `{ invoke: { src: x.createMachine(${ASKS}) } }`, ''],
  ['after a timer that changes nothing', toMachine('after: { 50: {} }'), ''],
  ['beside a heartbeat', ASKS, HEARTBEAT],
  ['beside its own heartbeat', OWN_BEAT, ''],
])('is a deadlock %s', (_, config, rest) => {
  const [broken, correct] = [false, true].map((one) =>
    loadMachine(config, BOUND, serve(one) + rest),
  );
  expect(judge(broken)).toEqual(['deadlock', 'violated']);
  expect(judge(correct)).toEqual(['holds', 'holds']);
});

it.each(['events', 'snapshots'])('is unknown for a stream of %s that does not end', (kind) => {
  const load = (isAnswered, rest = '') =>
    loadMachine(ASKS, toStream(kind), serve(isAnswered) + rest);
  expect(judge(load(false))).toEqual(['maybe-deadlock', 'not judged']);
  expect(judge(load(false, HEARTBEAT))[1]).toBe('not judged');
  expect(judge(load(true, HEARTBEAT))).toEqual(['holds', 'holds']);
});

it('is found by a search, and holds in an old link', () => {
  const rare = loadMachine(ASKS, BOUND, serve('!me.chance(0.00001)'));
  expect(judge(rare)).toEqual(['holds', 'violated']);
  expect(getVerdict(rare.replayCounterexample('no-errors'), 'no-errors').sentence).toContain(
    'm is waiting for a reply to get.',
  );
  const link = toLink(loadMachine(ASKS, BOUND, serve(false)).spec).replace('code=2.', 'code=1.');
  expect(getVerdict(replayLink(link), 'no-errors').outcome).toBe('holds');
});

it.each([
  ['mayWaitForever', ASKS, `${BOUND}, mayWaitForever: true`, ''],
  ['a subscription', `{ invoke: { src: 'get' } }`, toStream('events'), ''],
  ['no outcome', ASKS, `actors: { get: { results: [] } }`, ''],
  ['no onDone', `{ invoke: { src: 'get' } }`, BOUND, ''],
  ['a timeout', toMachine(`after: { 60000: 'b' }`), BOUND, HEARTBEAT],
  ['retries', toMachine(`after: { 100: { target: 'a', reenter: true } }`), BOUND, ''],
  [
    'a delayed event',
    toMachine(`entry: x.raise({ type: 'late' }, { delay: 9000 }), on: { late: 'b' }`),
    BOUND,
    HEARTBEAT,
  ],
])('is no deadlock with %s', (_, config, options, rest) => {
  const [inRun, inSearch] = judge(loadMachine(config, options, serve(false) + rest));
  expect([inRun, inSearch]).toEqual(['holds', expect.not.stringMatching('violated')]);
});
