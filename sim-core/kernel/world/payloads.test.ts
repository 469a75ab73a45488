import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { canonical } from '../../base/json.ts';
import { estimateBytes } from './emit.ts';
import { PayloadSummary } from './payloads.ts';

const values = fc.constantFrom(0, 1, '', '1', null, undefined, true, [], {}, [1], { a: 1 });
const payloads = fc.dictionary(fc.constantFrom('a', 'b'), values, { maxKeys: 2 });

it('gives each payload its own text and size, whatever preceded it', async () => {
  await fc.assert(
    fc.property(fc.array(payloads, { minLength: 100, maxLength: 100 }), (sent) => {
      const summary = new PayloadSummary();
      const actual = sent.map((payload) => {
        summary.update(payload);
        return [summary.getText(payload), summary.bytes];
      });
      expect(actual).toEqual(sent.map((payload) => [canonical(payload), estimateBytes(payload)]));
    }),
  );
});

it('notices a payload that was changed in place', () => {
  const summary = new PayloadSummary();
  const payload = { term: 1, entries: [] };
  const send = () => (summary.update(payload), summary.getText(payload));
  expect(send()).toBe('{"entries":[],"term":1}');
  payload.term++;
  expect(send()).toBe('{"entries":[],"term":2}');
  payload.entries.push(1);
  expect(send()).toBe('{"entries":[1],"term":2}');
  payload.entries.push(2);
  expect(send()).toBe('{"entries":[1,2],"term":2}');
});

it.each(['type', 'from', 'request', 'replyTo'])('rejects a field called %s', (field) => {
  const summary = new PayloadSummary();
  summary.update({ term: 1 });
  expect(() => summary.update({ [field]: 1 })).toThrow('must not have a field called');
});
