/** The `--recording` output format. */
import { expect, test } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { openRecording } from '../sim-core/testing/histories/recording-file.ts';
import { openTrace } from '../sim-core/trace/trace.ts';
import { transcript } from '../sim-core/trace/words/transcript.ts';
import { replayLink } from './commands/replay.ts';
import { run } from './commands/run.ts';
import type { Terminal } from './terminal/terminal.ts';

const ink = { good: String, bad: String, unsure: String, soft: String };
const terminal: Terminal = { ink, width: 100, progress: () => undefined };
const args = ['store/counter', '--variant', 'get-and-update', '--seed', '7'];

test("a recording has the run's events, and its verdicts with their claims", () => {
  const recording = openRecording(run([...args, '--recording'], SCENARIOS, terminal).out);
  const lines = transcript(openTrace(recording.trace));
  expect(lines).toBe(run([...args, '--transcript'], SCENARIOS, terminal).out);
  expect(recording.title).toBe('A counter: read, then write');
  expect(recording.verdicts[0]).toMatchObject({
    claim: 'update-lost',
    outcome: 'violated',
    promise: 'A write overwrites a value that is newer than the one its writer read.',
  });
});

test('run and replay print the same recording', () => {
  const link = '#/store/counter?variant=get-and-update&seed=7';
  const printed = run([...args, '--recording'], SCENARIOS, terminal);
  expect(replayLink([link, '--recording'], SCENARIOS, terminal)).toEqual(printed);
});

test('a transcript words a fact as the page does', () => {
  const { out } = run(['classics/byzantine-generals', '--transcript'], SCENARIOS, terminal);
  expect(out).toMatch(/L2 +: decides to attack/);
});

test('a transcript gives a guide’s own reason for a dropped message', () => {
  const line = ['proxy/who-matches', '--variant', 'type', '--transcript'];
  expect(run(line, SCENARIOS, terminal).out).toContain('(no condition matches)');
});
