/** A refusal fails the step even if the code catches it. */
import { expect, test } from 'vitest';
import { packCode } from '../../../spec/protocol-code.ts';
import { loadMachine, writeMachine } from '../../../testing/authoring/user-machine.ts';
import { getVerdict, loadBody, loadSource } from '../../../testing/authoring/user-protocol.ts';
import { TestProtocol, toSource, unwrap } from '../../../testing/authoring/user-protocol.ts';
import { findDifference } from '../../source/differences.ts';
import { compileSource } from '../../source/link.ts';
import { loadTrustedScenario } from '../../source/load-trusted.ts';

const inHandler = (code: string) =>
  `const a = sim.role('a'); a.onStart((me) => { (() => { ${code} })(); me.note('on'); });`;
const inMachine = (code: string) =>
  `{ entry: x.log(() => { try { ${code}; return 'yes'; } catch { return 'no'; } }) }`;

test.each([
  [`new URL('a')`, /Line \d+: .*'URL' is not defined.* Set a substitute/],
  ['new Intl.Collator()', /'Intl' is not defined/],
  ['Math.random()', /Use me.choose/],
  ['Date.now()', /Use me.now/],
  ['setTimeout(() => {})', /Use me.setTimer/],
  [`me.send('nobody', 'a')`, /nobody/],
])('a handler cannot catch the refusal of %s', (code, error) => {
  expect(() => loadBody(inHandler(`try { ${code} } catch {}`)).listNotes()).toThrow(error);
});

test.each([
  'try { FAIL } finally { return; }',
  'try { throw 1; } catch { FAIL } finally { return; }',
  'try { try { FAIL } catch { throw 1; } } catch {}',
])('%s hides only an error that is real', (code) => {
  const run = (fail: string) => loadBody(inHandler(code.replace('FAIL', fail))).listNotes();
  expect(() => run('atob()')).toThrow(`'atob' is not defined`);
  expect(run(`JSON.parse('{')`)).toEqual(['on']);
});

test('a script and a claim cannot catch one either', () => {
  const code = 'try { Math.random(); } catch {}';
  const script = loadBody(`sim.role('a').run((me) => { ${code} me.sleep(1); });`);
  expect(() => script.listNotes()).toThrow('Use me.choose');
  const claim = loadBody(`sim.role('a'); sim.always('c', () => { ${code} return true; });`);
  expect(getVerdict(claim.run(), 'c').sentence).toContain('Math.random');
});

test('a machine gets a stand-in inside try, or else an error', () => {
  expect(() => loadMachine(inMachine(`new URL('a')`)).listNotes()).toThrow(/Line 3: .*'URL'/);
  expect(loadMachine(inMachine('new Headers()')).listNotes()).toEqual(['yes']);
  expect(loadMachine(inMachine('null.a')).listNotes()).toEqual(['no']);
});

test('a file may test for a global as it loads, but not compute with a missing one', () => {
  const load = (top: string) => loadSource(`${top}\n${toSource(inHandler(''))}`).listNotes();
  expect(load('try { new URL(); } catch {} (() => { try { atob(); } catch {} })();')).toEqual([
    'on',
  ]);
  expect(load('function has() { try { window; } catch {} } has();')).toEqual(['on']);
  expect(() => load(`function isUrl() { try { new URL('a'); } catch {} } isUrl();`)).toThrow(
    /Line 1: .*'URL' is not defined/,
  );
});

test('a try does not send a file to QuickJS', () => {
  expect(findDifference(compileSource(toSource(inHandler('try {} catch {}'))).value)).toBeNull();
});

test.each([`new URL('a')`, 'new Headers()'])('the old rules let code catch %s', (call) => {
  const source = writeMachine(inMachine(call));
  const code = packCode(source).replace(/^\d+/, '101');
  expect(new TestProtocol(unwrap(loadTrustedScenario(source, code))).listNotes()).toEqual(['no']);
});
