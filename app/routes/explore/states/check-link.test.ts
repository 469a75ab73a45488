import { expect, it } from 'vitest';
import { MEGABYTE, type ModelSummary } from '../../../../sim-core/reports/search.ts';
import { NO_FAULTS } from '../../../../sim-core/lesson/budgets.ts';
import { writeExploreFields } from '../../../../sim-core/spec/link.ts';
import { parseLink } from '../../../../sim-core/spec/schema.ts';
import { parseFields } from '../link/fields.ts';
import { listCheckFields, readSearchRequest } from './check-link.ts';

const MODEL: ModelSummary = {
  variant: 'fixed',
  isMinimalModel: true,
  nodes: ['S1', 'S2'],
  budgets: { ...NO_FAULTS, crashes: 1, timeouts: { 'S1/raft/wait timeout': 1, '*': 0 } },
  disabled: [],
  whenIdle: [],
  hasSymmetry: true,
  hasScript: false,
  observations: [],
  doubts: {},
  leftOut: {},
  claims: [{ name: 'safe', kind: 'always' }],
};

function read(query: string, model = MODEL) {
  const link = parseLink(`#/explore/raft/election?seed=1${query}`);
  if (!link.ok) throw new Error(link.error);
  const known = listCheckFields(model, ['buggy', 'fixed'], query.includes('run=seeds'));
  const { values, errors } = parseFields(link.value.explore ?? {}, 'check', known);
  return {
    spec: link.value.spec,
    errors,
    options: readSearchRequest(link.value.spec, model, values).options,
  };
}

it('uses the model’s budgets for a link without fields', () => {
  const { timeouts } = MODEL.budgets;
  expect(read('').options).toEqual({
    budgets: { timeouts, crashes: 1, losses: 0, duplicates: 0, partitions: 0 },
    mostBytes: 128 * MEGABYTE,
    symmetry: true,
    endsAtViolation: true,
  });
});

it('reads every budget from the link, and leaves the run as it is', () => {
  const query = writeExploreFields({
    'check.timeouts.S1/raft/wait timeout': '3',
    'check.timeouts': 'any',
    'check.crashes': '0',
    'check.losses': '2',
    'check.duplicates': '4',
    'check.partitions': '5',
    'check.memory': '64',
    'check.symmetry': 'off',
    'seeds.count': '7',
  });
  expect(query).toContain('&check.timeouts.S1/raft/wait%20timeout=3&');
  const timeouts = { 'S1/raft/wait timeout': 3 };
  expect(read(query)).toEqual({
    spec: read('').spec,
    errors: [],
    options: {
      budgets: { timeouts, crashes: 0, losses: 2, duplicates: 4, partitions: 5 },
      mostBytes: 64 * MEGABYTE,
      symmetry: false,
      endsAtViolation: true,
    },
  });
});

it('does not give a cleared timer the budget of the other timeouts', () => {
  const cleared = '&check.timeouts.S1/raft/wait%20timeout=any';
  expect(read(cleared).options.budgets?.timeouts).toEqual({ 'S1/raft/wait timeout': 99, '*': 0 });
  expect(read(`${cleared}&check.timeouts=any`).options.budgets?.timeouts).toEqual({});
});

it('always limits the depth of a variant without a minimal model', () => {
  const full = { ...MODEL, isMinimalModel: false };
  expect(read('&check.depth=5', full).options.depth).toBe(5);
  expect(read('&check.depth=any', full)).toMatchObject({
    options: { depth: 8 },
    errors: [expect.stringContaining('from 1 to 9999, not “any”')],
  });
});

it.each([
  ['crashes=-1', '“check.crashes” should be a whole number from 0 to 99, not “-1”.'],
  ['crashes=any', 'from 0 to 99, not “any”.'],
  ['crashes=', 'from 0 to 99, not “”.'],
  ['timeouts=1.5', 'from 0 to 99 or “any”, not “1.5”.'],
  ['memory=4096', 'from 1 to 2048, not “4096”.'],
  ['run=seeds&check.stop=10001', 'from 1 to 10000, not “10001”.'],
  ['variant=other', 'should be “buggy” or “fixed”, not “other”.'],
  ['crashs=1', 'unknown field “check.crashs”. Did you mean check.crashes'],
  ['constructor=1', 'unknown field “check.constructor”.'],
  ['verdict=holds', 'unknown field “check.verdict”.'],
])('reports and ignores check.%s', (field, message) => {
  const { errors, options } = read(`&check.${field}`);
  expect(errors).toEqual([expect.stringContaining(message)]);
  expect(options).toEqual(read('').options);
});

it.each([
  ['&check.crashes=1&check.crashes=2', 'sets “check.crashes” twice'],
  ['&chek.crashes=1', 'invalid field name “chek.crashes”'],
])('rejects the link with %s', (query, message) => {
  expect(() => read(query)).toThrow(message);
});

it('lets a protocol’s budgets grow, except those that the link sets', () => {
  const grow = (spec, values) => readSearchRequest(spec, MODEL, values).growth?.fixed;
  const values = { losses: 1, 'timeouts.S1/raft/wait timeout': 1 };
  expect(grow({ code: '2.' }, values)).toEqual(['S1/raft/wait timeout', 'losses']);
  expect(grow({ code: '2.' }, { budgets: 'fixed' })).toBeUndefined();
  expect(grow({}, {})).toBeUndefined();
});
