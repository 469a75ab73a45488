import { describe, expect, it } from 'vitest';
import type { Fields } from '../../base/text/fields.ts';
import { register } from '../../checkers/models/register.ts';
import { parseHistory } from './history-file.ts';
import { describeUnknownError, explainUnexercised, hasUnknownError } from './history-warnings.ts';
import { isExercised, isLoggedTimeout } from './history-warnings.ts';

type Call = readonly [invocation: Fields, completion?: Fields];

const WRITE = { operation: 'write', args: { value: 1 } };
const READ = { operation: 'read' };
const CAS = { operation: 'cas', args: { from: 1, to: 2 } };
const OK = { type: 'ok' };
const fail = (error: string): Fields => ({ type: 'fail', error });
const returns = (value: number | null): Fields => ({ type: 'ok', value });

describe('an error name', () => {
  it.each<readonly [string, Fields, string, string]>([
    ['cas-register', CAS, 'missmatch', 'mismatch'],
    ['cas-register', CAS, 'ERR_CAS_MISMATCH', 'mismatch'],
    ['queue', { operation: 'dequeue' }, 'emtpy', 'empty'],
    ['mutex', { operation: 'release' }, 'NotHeld', 'not_held'],
    ['mutex', { operation: 'acquire' }, 'hold', 'held'],
    ['entry-store', { operation: 'get' }, 'not-found', 'alias_not_found'],
  ])('is corrected in %s: %j, %s', (model, invocation, error, intended) => {
    const [warning] = review(model, [[invocation, fail(error)]]).warnings;
    expect(warning).toMatch(new RegExp(`^Event 1: .*“${error}”.* Did you mean “${intended}”\\?$`));
  });

  it('that the model lists as a failure without effect needs no warning', () => {
    const get = { operation: 'get' };
    const calls: Call[] = [
      [get, fail('wrong_peer')],
      [get, fail('alias_not_found')],
    ];
    expect(review('entry-store', calls).warnings).toEqual([]);
  });

  it("that is unknown is reported once, with the model's error names", () => {
    const call: Call = [CAS, fail('precondition-failed')];
    expect(review('cas-register', [call, call, [READ, returns(null)]]).warnings).toEqual([
      expect.stringMatching(/^Event 1 \(and 1 similar event\): .* write “mismatch”; otherwise/),
    ]);
  });

  it('that is misspelt is reported before any number of unknown ones', () => {
    const others = Array.from({ length: 20 }, (_, code): Call => [CAS, fail(`code ${code}`)]);
    const { warnings } = review('cas-register', [...others, [CAS, fail('mismach')]]);
    expect(warnings[0]).toMatch(/20 similar events.*Did you mean/);
  });

  it.each(['ConditionalCheckFailed on the primary', 'please retry', 'txn aborted', 'denied'])(
    'that may report a conflict gets a warning: %s',
    (error) => {
      const { warnings } = review('cas-register', [
        [CAS, fail(error)],
        [READ, returns(null)],
      ]);
      expect(warnings).toEqual([expect.stringContaining('has no such error')]);
    },
  );

  it.each<Call>([
    [CAS, fail('MISMATCH')],
    [CAS, fail('connection refused')],
    [CAS, fail('timeout')],
    [CAS, { type: 'fail' }],
    [CAS, { type: 'info', error: 'missmatch' }],
    [WRITE, fail('anything')],
  ])('needs no warning: %j, %j', (...call) => {
    const result = review('cas-register', [call, [READ, returns(null)]]);
    expect(result).toEqual({ exercised: true, warnings: [] });
  });
});

describe('a history', () => {
  it.each<readonly [string, string, readonly Call[]]>([
    ['no operations', 'register', []],
    ['only invocations', 'register', [[WRITE], [READ]]],
    ['unknown outcomes', 'register', [[WRITE, { type: 'info' }]]],
    ['failures without effect', 'register', [[READ, fail('unavailable')]]],
    [
      'writes that are never read',
      'register',
      [
        [WRITE, OK],
        [READ, { type: 'info' }],
      ],
    ],
    ['additions without a sum', 'counter', [[{ operation: 'add', args: { by: 1 } }, OK]]],
  ])('is not exercised by %s', (_, model, calls) => {
    expect(review(model, calls)).toEqual({
      exercised: false,
      warnings: [expect.stringMatching(/^Nothing was checked: /)],
    });
  });

  it.each<readonly [string, Call]>([
    ['register', [READ, returns(null)]],
    ['cas-register', [CAS, fail('mismatch')]],
    ['mutex', [{ operation: 'acquire' }, OK]],
    ['counter', [{ operation: 'add', args: { by: 1 } }, returns(1)]],
  ])('is exercised by a result in %s: %j', (model, call) => {
    expect(review(model, [call])).toEqual({ exercised: true, warnings: [] });
  });
});

describe('a timeout', () => {
  it.each(['timeout', 'ETIMEDOUT', 'context deadline exceeded', 'Connection reset by peer'])(
    'is recognised in a write that failed with %s',
    (error) => {
      expect(isLoggedTimeout(register, { name: 'write', outcome: 'fail', error })).toBe(true);
    },
  );

  it.each([
    ['read', 'timeout'],
    ['write', 'connection refused'],
  ])('is no doubt in a %s that failed with %s', (name, error) => {
    expect(isLoggedTimeout(register, { name, outcome: 'fail', error })).toBe(false);
  });
});

/** Reviews sequential calls, each from its own process. */
function review(model: string, calls: readonly Call[]) {
  const events = calls.flatMap(([invocation, completion], process) => [
    { process, type: 'invoke', ...invocation },
    ...(completion ? [{ process, ...completion }] : []),
  ]);
  const parsed = parseHistory(JSON.stringify([{ model }, ...events]));
  if (!parsed.ok) throw new Error(parsed.error);
  const history = parsed.value;
  const unknown = history.operations.filter((one) => hasUnknownError(history.model, one));
  const errors = unknown.length > 0 ? [describeUnknownError(history.model, unknown)] : [];
  const warnings = [...errors, explainUnexercised(history) ?? []].flat();
  return { exercised: isExercised(history), warnings };
}
