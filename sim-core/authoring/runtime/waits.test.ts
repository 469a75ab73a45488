/** A message that nothing in its role can take, in a file and in an imported protocol. */
import { expect, it } from 'vitest';
import { getVerdict, importBody, loadBody } from '../../testing/authoring/user-protocol.ts';

const ROLES =
  `const bank = sim.role('bank', { mayWaitForever: true }), ` + `client = sim.role('client');`;
const sends = (type) => `client.onStart((me) => me.send(bank, '${type}'));`;

/** Returns the verdict of the compiled file, and that of the same code as an object. */
function judge(body, outside = '') {
  const imported = importBody(`${ROLES} ${body}`, outside);
  return [loadBody(`${outside}; ${ROLES}\n${body}`), imported].map((one) =>
    getVerdict(one.run(), 'no-errors'),
  );
}

it.each([
  `bank.serve('deposit', (me) => me.sleep(1));`,
  `bank.run((me) => { me.receive('deposit'); });`,
  `bank.repeat(function (node) { node.gather(1, ['close', "deposit"]); });`,
  `bank.on('deposit', () => {}); bank.command('audit', (me) => me.sleep(1));`,
  `bank.on('deposit', () => {}); bank.run(() => {});`,
  `const wait = (n, node) => node.receive('deposit'); bank.run((me) => wait(1, me));`,
  `function wait(me) { return me.receive('deposit'); } bank.run((me) => { wait(me); });`,
])('refuses a misspelt type, with its line: %s', (code) => {
  const [file, imported] = judge(sends('depsit') + code);
  expect(file).toMatchObject({ outcome: 'violated', code: 'handler-error', line: 2 });
  for (const { sentence } of [file, imported])
    expect(sentence).toContain('for “depsit”, and never waits for it. Did you mean “deposit”?');
  for (const { outcome } of judge(sends('deposit') + code)) expect(outcome).toBe('holds');
});

it('refuses a lone misspelling beside a computed wait, if it can read all the code', () => {
  const code = `bank.on('deposit', () => {}); bank.run((me) => { me.receive(type()); });`;
  const verdicts = judge(sends('depsit') + code, `const type = () => 'close'`);
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['violated', 'unknown']);
});

it('refuses a type that only another role waits for', () => {
  const code = `const nap = (me) => me.sleep(1); bank.run((me) => nap(me));
    sim.role('other', { mayWaitForever: true }).run((me) => { me.receive('m'); });`;
  for (const { outcome } of judge(sends('m') + code)) expect(outcome).toBe('violated');
});

it.each([
  ['a later wait', `bank.run((me) => { me.sleep(99); me.receive('m1'); });`],
  ['a branch that is not taken', `bank.run((me) => { if (me.index > 0) me.receive('m1'); });`],
  ['a script that has ended', `bank.run((me) => { me.receive('m1', { timeout: 0 }); });`],
  ['a command', `bank.command('take', (me) => { me.receive('m1'); });`],
  ['a computed type', `bank.on('m2', () => {}); bank.run((me) => { me.receive('m' + 1); });`],
  [
    'a template',
    "bank.on('m2', () => {}); bank.run((me) => { const t = `m${1}`; me.receive(t); });",
  ],
  ['a parameter', `const wait = (me, t) => me.receive(t); bank.run((me) => wait(me, 'm1'));`],
  ['a shadowed constant', `const t = 'x'; bank.run((me) => { const t = 'm1'; me.receive(t); });`],
  ['a constant’s namesake', `const t = 'x'; bank.run((me) => ['m1'].map((t) => me.receive(t)));`],
  ['a list that grows', `const l = ['x']; bank.run((me) => { me.receive(l); }); l.push('m1');`],
  ['a computed key', `const l = ['m1']; bank.run((me) => { me.receive(l[me.index]); });`],
  ['an alias', `bank.run((me) => { const self = me; self.receive('m1'); });`],
  ['brackets', `bank.run((me) => { me['receive']('m1'); });`],
  ['a bound function', `bank.run(((t, me) => me.receive(t)).bind(null, 'm1'));`],
  ['a rest parameter', `bank.run((...all) => { all[0].receive('m1'); });`],
  ['a function outside', `bank.run((me) => far(me));`],
  ['a helper’s helper', `const near = (node) => far(node); bank.run((me) => near(me));`],
  ['a shadowed helper', `const f = (me) => me.sleep(1); ((f) => bank.run((me) => f(me)))(far);`],
  [
    'another role’s function',
    `const f = (me) => { me.receive('m1'); };
    sim.role('other', { mayWaitForever: true }).run(f); bank.run((me) => f(me));`,
  ],
])('accepts a message for %s', (_, code) => {
  const verdicts = judge(sends('m1') + code, `const far = (node) => node.receive('m1')`);
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['holds', 'holds']);
});

it.each([
  `me.call(bank, 'm', {}, { reply: 'other', timeout: 0 });`,
  `me.call(bank, 'm', {}, { reply: 'ok' }); me.send(bank, 'm');`,
  `me.call(bank, 'm', {}, options); me.send(bank, 'm');`,
])('accepts a reply that is late, or that only a call takes: %s', (code) => {
  const verdicts = judge(`const options = { reply: 'ok' };
    bank.on('m', (me) => me.reply('ok')); client.run((me) => { ${code} });`);
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['holds', 'holds']);
});

it.each([
  [`const PUT = 'put';`, 'PUT'],
  [`enum Kind { Put = 'put', Get = 'get', Drop = 'drop' }`, '[Kind.Put, Kind.Get]'],
  [`const KINDS = ['put', 'get'];`, 'KINDS'],
  [`const T = { put: 'put', drop: 'drop' } as const, MORE = ['get'];`, `[T['put'],\n...MORE]`],
])('reads the constants in a wait: %s', (constants, types) => {
  const code = `${constants} ${ROLES} bank.repeat((me) => { me.receive(${types}); });`;
  const check = (type) => getVerdict(loadBody(code + sends(type)).run(), 'no-errors');
  expect(check('drop').sentence).toContain('for “drop”, and never waits for it.');
  expect(check('put').outcome).toBe('holds');
});

it.each([
  [`const PUT = 'put';`, 'PUT'],
  [`const T = { put: 'put', drop: 'drop' };`, 'T.put'],
])('reads the constants of describe, also in a reply option: %s', (constants, put) => {
  const waits = `bank.repeat((me) => { me.receive([${put}]); });`;
  const calls = (type) => `bank.on('m', (me) => me.reply('${type}')); client.run((me) => {
    me.call(bank, 'm', {}, { reply: ${put}, timeout: 0 }); me.send(bank, 'm'); });`;
  for (const toCode of [(type) => waits + sends(type), calls]) {
    const check = (type) => judge(constants + toCode(type)).map(({ outcome }) => outcome);
    expect(check('drop')).toEqual(['violated', 'violated']);
    expect(check('put')).toEqual(['holds', 'holds']);
  }
});

it.each([
  `const T = { a: 'x' }; T.a = 'm1'; bank.run((me) => { me.receive(T.a); });`,
  `const T = { a: 'x' }; Object.assign(T, { a: 'm1' }); bank.run((me) => { me.receive(T.a); });`,
  `const T = { a: 'x' }; bank.run((me) => [{ a: 'm1' }].map((T) => me.receive(T.a)));`,
  `const t = 'x'; bank.run((me) => [{ t: 'm1' }].map(({ t }) => me.receive(t)));`,
  `const t = 'm' + 1; bank.run((me) => { me.receive(t); });`,
  `{ const outer = 'x'; } bank.run((me) => { me.receive(outer); });`,
])('does not misread a constant: %s', (code) => {
  const verdicts = judge(sends('m1') + code, `const outer = 'm1'`);
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['holds', 'holds']);
});

it('refuses a plain message in answer to a call', () => {
  const toBody = (answer) => `bank.on('m', (me) => ${answer});
    client.run((me) => { me.call(bank, 'm', {}, { reply: 'ok', timeout: 500 }); });`;
  for (const { sentence } of judge(toBody(`me.send(client, 'ok')`)))
    expect(sentence).toContain('client waits for “ok” only as the reply to a call. Use me.reply');
  for (const { outcome } of judge(toBody(`me.reply('ok')`))) expect(outcome).toBe('holds');
});

it('advises a handler if the role takes no message at all', () => {
  for (const { sentence } of judge(`${sends('m')} bank.run(() => {});`))
    expect(sentence).toContain('never waits for it. Add a handler, or check the recipient.');
});

it.each([
  ['function take(me) { me.receive("write"); }', 'other(me)', 'violated'],
  ['const take = (me) => { me.receive("write"); };', 'other(me)', 'violated'],
  ['function take(me) { me.receive("write"); }', 'other(me); take(me)', 'holds'],
  [
    'function take(me) { me.receive("write"); } const all = [take];',
    'other(me); all[0](me)',
    'holds',
  ],
  ['const take = (me) => { me.receive("write"); }, via = take;', 'other(me); via(me)', 'holds'],
  [
    'const take = () => {}, keys = { read: 1, wrote: 1 };',
    'me.receive(Object.keys(keys))',
    'violated',
  ],
  [
    'const take = () => {}, keys = { read: 1, write: 1 };',
    'me.receive(Object.keys(keys))',
    'holds',
  ],
])('counts only the waits that a role can reach: %s %s', (helpers, script, outcome) => {
  const { verdicts } = loadBody(`const options = { mayWaitForever: true };
    const a = sim.role('a', options), b = sim.role('b', options);
    ${helpers} function other(me) { me.receive('x'); }
    a.run((me) => { ${script}; }); b.run((me) => { take(me); });
    sim.role('c').onStart((me) => me.send(a, 'write'));`).run();
  expect(verdicts[0].outcome).toBe(outcome);
});
