/** Which assignment and which draft a link may reach. */
import { afterEach, expect, test, vi } from 'vitest';
import { packCode } from '../../../../sim-core/spec/protocol-code.ts';
import type { Pack } from '../../../../sim-core/teaching/pack.ts';
import { installStorage } from '../../../testing/fake-storage.ts';
import { getDraftBase } from '../drafts.ts';
import { findAssignment } from './find-assignment.ts';

const step = { assignment: 'bank', title: 'Bank', source: 'real' };
const PACK: Pack = { id: 'course', title: 'Course', steps: [step] };
const [REAL, OTHER] = ['real', 'other'].map((source) => `code=${packCode(source)}`);

const find = (query: string, packs = [PACK]) => {
  const found = findAssignment(query, packs);
  return found.ok ? found.value : found.error;
};

afterEach(() => vi.unstubAllGlobals());

test('a link with code cannot take a built-in id, or the name of another link’s draft', () => {
  expect(find('open=paxos')).toMatchObject({ name: 'paxos', code: null });
  for (const name of ['paxos', find(REAL).name, '']) {
    expect(find(`${OTHER}&open=${name}`)).toMatch(/must name a step of a course/);
  }
  expect(find(`open=${find(REAL).name}`)).toMatch(/does not exist/);
});

test('only the course’s own code reaches the draft of its step', () => {
  const own = { name: 'course/bank', starter: 'real', courseLink: null, stepTitle: 'Bank' };
  expect(find(`${REAL}&open=course/bank`)).toMatchObject(own);
  expect(find('open=course/bank')).toMatchObject(own);
  expect(find(`${OTHER}&open=course/bank`)).toMatchObject({
    name: find(OTHER).name,
    courseLink: `#/assignments?${REAL}&open=course/bank`,
  });
  expect(find(`${OTHER}&open=course/bank`)).not.toHaveProperty('stepTitle');
  expect(find(`${OTHER}&open=course/bank`, [])).toMatchObject({ name: 'course/bank' });
});

test('code with the hash of another starter gets a draft of its own', () => {
  installStorage();
  const { name } = find(OTHER);
  getDraftBase(name).update(() => 'a starter with the same hash');
  expect(find(OTHER).name).not.toBe(name);
});

test('a damaged link is refused', () => {
  expect(find(REAL.slice(0, -3))).toMatch(/damaged or cut off/);
  expect(find('code=')).toMatch(/damaged or cut off/);
});
