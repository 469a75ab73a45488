/** File import: navigation and errors. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { current, dismissProblem } from '../../session/current.ts';
import { takeDroppedSource } from '../../session/protocol/dropped-source.ts';
import { isGradingCode } from './open-download.ts';
import { openByFormat } from './opener.ts';

beforeEach(() => void vi.stubGlobal('location', { hash: '' }));
afterEach(() => {
  vi.unstubAllGlobals();
  current.setState(dismissProblem());
});

test('a file with only a lesson shows its run, and asks only on request', async () => {
  const run = { format: 'lightcone-run', version: 1, spec: { scenario: 'store/counter' } };
  expect(await opened(JSON.stringify(run))).toBe('#/store/counter?show');
  expect(await opened(JSON.stringify({ ...run, view: { ask: true } }))).toBe('#/store/counter?ask');
  const seed = { ...run, spec: { ...run.spec, seed: 7 } };
  expect(await opened(JSON.stringify(seed))).toBe('#/store/counter?seed=7');
});

test.each([
  ['pack', 'a pack may have at most 2000000'],
  ['answers', 'an answers file may have at most 2000000'],
  ['run', 'a run may have at most 400000'],
])('a 6 MB file of kind %s is rejected as too large', async (kind, limit) => {
  const head = { format: `lightcone-${kind}`, version: 1 };
  for (const fields of [
    { ...head, text: 'a'.repeat(6_000_000) },
    { text: 'a'.repeat(6_000_000), ...head },
  ]) {
    expect(await opened(JSON.stringify(fields))).toBe('');
    expect(current.getState().problem?.sentence).toMatch(/too large: it has 60000\d\d bytes, and/);
    expect(current.getState().problem?.sentence).toContain(`${limit} characters`);
  }
});

test.each(['#/', '#/teach', '#/assignments', '#/teach?course=ninety-minutes', '#/teach?course=x'])(
  'a protocol’s file on %s opens in the playground, whatever it quotes',
  async (hash) => {
    location.hash = hash;
    const source = '// Saved as { "format": "lightcone-run" }';
    expect(await opened(source, 'a.ts')).toBe('#/playground');
    expect(takeDroppedSource()).toBe(source);
  },
);

test('several files of code get an explanation', async () => {
  await openByFormat([new File([''], 'a.ts'), new File([''], 'b.ts')], {});
  expect(current.getState().problem?.sentence).toContain('one file at a time');
});

test.each(['#/teach?grade', '#/teach?grade=paxos', '#/teach?course=syllabus'])(
  '%s grades a file of code',
  async (hash) => {
    location.hash = hash;
    expect(await isGradingCode(toCode('The Paxos acceptor'))).toBe(true);
  },
);

test('a course with assignments does not grade some other protocol', async () => {
  location.hash = '#/teach?course=syllabus';
  expect(await isGradingCode(toCode('Mine'))).toBe(false);
});

function toCode(title: string): File {
  return new File([`export default protocol('${title}', () => {});`], 'a.ts');
}

async function opened(text: string, name = 'a.json'): Promise<string> {
  await openByFormat([new File([text], name)], {});
  return location.hash;
}
