import { describe, expect, test } from 'vitest';
import { ENGINE_FORMAT } from '../base/engine-format.ts';
import type { Lesson } from './lesson.ts';
import { parseLink } from '../spec/schema.ts';
import { nearest } from '../base/text/nearest.ts';
import { compareReplay } from '../spec/replay.ts';
import { resolveSpec } from './resolve.ts';
import { resolveLink } from '../../app/model/run/resolve-link.ts';

const variant = (id: string) => ({ id, title: id, ends: '', expect: {}, story: [] });
const lesson = (id: string): Lesson => ({
  id,
  title: id,
  theme: 'conflicts',
  question: '',
  source: { document: '', where: '' },
  text: [],
  advice: '',
  challenge: '',
  goal: null,
  seed: 4,
  variants: [variant('both-update'), variant('put-then-update')],
  parameters: [
    { name: 'think', title: 'Think time', unit: 'ms', least: 0, most: 200, usual: 20 },
    { name: 'condition', title: 'Condition', unit: 'text', most: 20, usual: 'a:b:1' },
  ],
  claims: [],
});
const lessons = [lesson('store/put-versus-update'), lesson('store/counter')];

function resolve(text: string) {
  const link = parseLink(text);
  return link.ok ? resolveLink(link.value, lessons) : link;
}

describe('a link', () => {
  test('gets its defaults from its lesson', () => {
    expect(resolve('#/store/counter?at=3')).toMatchObject({
      ok: true,
      value: {
        lesson: lessons[1],
        link: { spec: { variant: 'both-update', seed: 4, parameters: {} }, view: { at: 3 } },
      },
    });
  });

  test('with a parameter at its default value equals the link without it', () => {
    const given = resolve('#/store/counter?think=20');
    const omitted = resolve('#/store/counter');
    expect(given).toEqual(omitted);
    expect(resolve('#/store/counter?think=21')).toMatchObject({
      value: { link: { spec: { parameters: { think: 21 } } } },
    });
  });

  test('keeps text exactly as typed, and omits the default text', () => {
    expect(resolve('#/store/counter?condition=t.a.b.1')).toEqual(resolve('#/store/counter'));
    for (const condition of [' a:b:1', 'a:b:1 ', 'A:b:1', '7', '']) {
      const parameters = { condition };
      const spec = { scenario: 'store/counter', parameters, interventions: [] };
      expect(resolveSpec(spec, lessons[1]!)).toMatchObject({ value: { parameters } });
    }
  });

  test('may give a numeric parameter as text', () => {
    expect(resolve('#/store/counter?think=t.20')).toEqual(resolve('#/store/counter?think=20'));
  });

  test.each([
    [
      '#/store/counter?think=t.20ms',
      '“think” (Think time) should be a whole number from 0 to 200 ms, not the text “20ms”.',
    ],
    ['#/store/counter?condition=7', '“condition” (Condition) should be text, not the number 7.'],
    [
      `#/store/counter?condition=t.${'a'.repeat(21)}`,
      '“condition” (Condition) should have at most 20 characters, not 21.',
    ],
    [
      '#/store/put-vs-update',
      'Unknown lesson “store/put-vs-update”. Did you mean store/put-versus-update or ' +
        'store/counter? Run “lightcone list” to see all.',
    ],
    [
      '#/raft',
      'Unknown lesson “raft”. Did you mean store/counter or store/put-versus-update? Run ' +
        '“lightcone list” to see all.',
    ],
    [
      '#/store/counter?variant=x',
      'store/counter has no variant “x”. Did you mean both-update or put-then-update?',
    ],
    [
      '#/store/counter?thnk=3',
      'store/counter has no parameter “thnk”. Did you mean think or condition?',
    ],
    [
      '#/store/counter?constructor=3',
      'store/counter has no parameter “constructor”. Did you mean condition or think?',
    ],
    [
      '#/store/counter?think=201',
      '“think” (Think time) should be a whole number from 0 to 200 ms, not 201.',
    ],
  ])('%s is rejected', (text, error) => {
    expect(resolve(text)).toEqual({ ok: false, error });
  });
});

test('nearest returns a name only if it is close', () => {
  const names = ['list', 'run', 'check', 'replay'];
  expect(nearest('chekc', names)).toBe('check');
  expect(nearest('', names)).toBeNull();
  expect(nearest('something', names)).toBeNull();
  expect(nearest('x'.repeat(1_000_000), names)).toBeNull();
});

describe('a replay', () => {
  const spec = { scenario: 'a', parameters: {}, interventions: [] };
  const seen = '0123456789abcdef';
  const other = 'fedcba9876543210';

  test('reports an identical run, or the cause of the difference', () => {
    const link = { spec, view: {}, fingerprint: seen, format: ENGINE_FORMAT };
    expect(compareReplay(link, seen).same).toBe(true);
    expect(compareReplay(link, other)).toMatchObject({
      same: false,
      sentence: expect.stringMatching(/the lesson has changed/),
    });
    expect(compareReplay({ ...link, format: 9 }, other)).toMatchObject({
      same: false,
      sentence: expect.stringMatching(/the engine has changed since \(from format 9 to \d+\)/),
    });
  });

  test('of a link without a fingerprint has nothing to compare with', () => {
    expect(compareReplay({ spec, view: {} }, seen).same).toBeNull();
  });
});
