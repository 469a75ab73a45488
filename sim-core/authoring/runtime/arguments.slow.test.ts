/** Any argument gives a run, a verdict or an error message, and never throws out of the engine. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  replayLink,
  TestProtocol,
  toLink,
  toSource,
} from '../../testing/authoring/user-protocol.ts';
import { loadTrustedScenario } from '../source/load-trusted.ts';

const VALUES = [
  ...['undefined', 'null', 'true', '0', '1', '-1', '0.5', '1e-9', '3.6e6', '1e300', 'NaN', '1n'],
  ...[`''`, `'a'`, `'B1'`, `'ping'`, `'tick'`, `'constructor'`, `'__proto__'`, `'ü ß'`, `'*'`],
  ...[`'\\ud800'`, `'a/b#c@d'`, `'9'`, `'register'`, 'Symbol()', '[]', '[1, 2]', `['a', 'a']`],
  ...['a', 'b', '{}', 'new Set([1])', 'Object.create(null)', '() => true', '() => { throw 1; }'],
];
const KEYS = [
  ...['at', 'for', 'count', 'from', 'to', 'probability', 'midStep', 'afterSending', 'names'],
  ...['state', 'durable', 'show', 'latency', 'lossRate', 'link', 'min', 'max', 'breaks', 'key'],
  ...['timeout', 'where', 'reply', 'weights', 'label', 'maxTimeouts', 'maxCrashes', 'toString'],
];
const plain = fc.constantFrom(...VALUES);
const value = fc.oneof(
  { arbitrary: plain, weight: 2 },
  fc.tuple(fc.constantFrom(...KEYS), plain).map(([key, one]) => `{ ${key}: ${one} }`),
);

/** Valid calls. Each `|` separates two arguments. */
const CALLS = [
  ...[`sim.role('c' | { count: 2 })`, `sim.variant('v' | {})`, `sim.defaultVariant('v' | {})`],
  ...[`sim.parameter('p' | 1 | { min: 0, max: 2 })`, 'sim.network({})', 'sim.explore({})'],
  ...['sim.crash(b | { at: 1 })', 'sim.pause(b | { at: 1, for: 1 })', 'sim.duration(9)'],
  ...['sim.partition(a | { at: 1 })', 'sim.skew(a | 1)', 'sim.drift(a | 0.1)', 'sim.disk({})'],
  ...[`sim.always('c' | () => true | {})`, `sim.everyStep('c' | a | () => true)`],
  ...[
    `sim.linearizable('counter' | {})`,
    `b.on('x' | () => {})`,
    'b.repeat((me) => me.receive("x") | {})',
  ],
  ...[`me.send(b | 'ping' | {})`, `me.replyTo({ from: 'B1' } | 'ping' | {})`, `me.note('x')`],
  ...[`me.setTimer('tick' | 1 | 'k')`, 'me.choose([1, 2] | {})', `me.chance(0.5 | 'x')`],
  ...['me.random(0 | 9)', `me.mark('m' | 1)`, `me.invoke('op' | {})`, 'me.sleepUntil(5)'],
  ...[`me.invoke('op'); me.ok(1)`, `me.invoke('op'); me.fail('x')`, `me.receive('x' | {})`],
  ...[`me.callMany(b | 'ping' | {} | { reply: 'x' })`, `me.gather(1 | 'x' | {})`, 'me.sleep(1)'],
];

/** Replaces one argument, or adds the fields of the value to it. */
function damage(call: string, position: number, given: string): string {
  const start = call.indexOf('(', call.indexOf('; ') + 1) + 1;
  const args = call.slice(start, -1).split(' | ');
  const index = position % args.length;
  const isMerged = args[index].startsWith('{') && given.startsWith('{ ');
  args[index] = isMerged ? `{ ...${args[index]}, ...${given} }` : given;
  return `${call.slice(0, start)}${args.join(', ')})`;
}

it('survives any argument of any method', async () => {
  const call = fc.tuple(fc.constantFrom(...CALLS), fc.nat(3), value).map((all) => damage(...all));
  const property = fc.property(call, (code) => {
    const isAction = code.startsWith('me.');
    const loaded = loadTrustedScenario(
      toSource(`
        const a = sim.role('a', { state: { n: 0 } }), b = sim.role('b', { count: 2 });
        b.on('ping', () => {}); a.onTimer('tick', () => {});
        a.run((me) => { me.sleep(1); ${isAction ? code : ''}; });
        ${isAction ? '' : code};`),
    );
    if (!loaded.ok)
      return void expect(loaded.error).toMatch(
        /^Line \d+: (?!Syntax|TypeError: (?!Cannot convert))/,
      );
    const protocol = new TestProtocol(loaded.value);
    expect(replayLink(toLink(protocol.spec)).fingerprint).toBe(protocol.run().fingerprint);
    for (const finding of protocol.search({ depth: 8 }).findings) {
      if (finding.outcome === 'violated') protocol.replayCounterexample(finding.claim, finding);
    }
  });
  await fc.assert(property, { numRuns: 600 });
});
