import { describe, expect, test } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { isObservation } from '../../../sim-core/lesson/observation.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { kvs } from './system.ts';
import { toScenario } from '../../shared/live/system.ts';
import { startLive, unwrap } from '../../shared/live/testing/play.ts';
import { playScript, playSuggestion } from '../../shared/live/testing/script.ts';

const scenario = toScenario(kvs);

describe.each([0, ms(700)])('a suggestion with pauses of %i µs', (delay) => {
  const play = (index) => playSuggestion(scenario, kvs.suggestions[index], delay);

  test('loses the watch-chaining race, and the log has every state', () => {
    const { notes, violated } = play(0);
    expect(violated).toEqual(['states-missed']);
    expect(isObservation(scenario.lesson, 'correct', 'states-missed')).toBe(true);
    expect(notes).toContain(
      'A never saw that job.B1.state was reserved: its chained watch started too late',
    );
    expect(notes.filter((note) => note.includes('has the line'))).toHaveLength(3);
  });

  test('wins the watch-chaining race', () => {
    const { player, notes, finish } = play(1);
    const { text, reason } = player.view.narration.current;
    expect(`${text} ${reason}`).toMatch(/^A saw all three states.* won the race/);
    expect(notes.filter((note) => note.startsWith('A notified that job.B1.state'))).toHaveLength(3);
    expect(finish()).toEqual([]);
  });

  test('reads a stale value', () => {
    const { results, notes, finish } = play(2);
    expect(results.at(-1)).toEqual({ value: '0' });
    expect(notes.at(-1)).toBe('A notified that cpu is 5');
    expect(finish()).toEqual([]);
  });

  test('watches again after a restart', () => {
    const { notes, finish } = play(3);
    expect(notes.filter((note) => note.includes('notified'))).toEqual([
      'A notified that cpu is 0',
      'A notified that cpu is 2',
    ]);
    expect(finish()).toEqual([]);
  });
});

test.each(['chain; launch', 'launch; chain', 'B chain; A launch'])('“%s” is a race', (line) => {
  expect(playScript(scenario, [line, ms(250)]).violated).toEqual(['states-missed']);
});

test('a chained watch misses nothing if the job waits for it', () => {
  const steps = ['A chain; B launch', ms(30), 'pause B', ms(200), 'resume B', ms(300)];
  const { notes, finish } = playScript(scenario, steps);
  expect(notes).toContain('A notified that job.B1.state is reserved');
  expect(finish()).toEqual([]);
});

test('a cancelled watch gets no notification, even if it is cancelled during a reconnect', () => {
  const steps = ['watch a; watch b', ms(50), 'unwatch a; crash rank1; restart rank1; unwatch b'];
  const { notes, nodes } = playScript(scenario, [...steps, 'B put a 1; B put b 1', ms(400)]);
  expect(notes.filter((note) => note.includes('notified'))).toEqual([]);
  const parts = nodes.flatMap(({ state }) => state.parts.map(({ name }) => name));
  expect(parts.filter((name) => name.startsWith('watcher'))).toEqual([]);
});

test('a commit that a paused client sends on a broken connection needs no response', () => {
  const steps = ['get cpu', ms(50), 'pause A; A put a 1; crash rank1; resume A; restart rank1'];
  const { results, finish } = playScript(scenario, steps);
  expect(results.at(-1)).toEqual({ error: 'ECONNRESET' });
  expect(finish()).toEqual([]);
});

test('any word is a key, and a restarted client works', () => {
  const line = 'put __proto__ 1; put é..x. 2; get __proto__; get é.x';
  const { results, finish } = playScript(scenario, ['get a; crash A; restart A', line, ms(300)]);
  expect(results.slice(-2)).toEqual([{ value: '1' }, { value: '2' }]);
  expect(finish()).toEqual([]);
});

test.each([
  ['put . 1', 'A key needs a name'],
  ['put eventlog.a 1', 'Only launch writes to eventlog.'],
  ['unwatch cpu', 'A does not watch cpu.'],
  ['crash rank1; A get cpu', 'A reaches the store only through rank1, which is down.'],
])('“%s” gets a hint', (line, hint) => {
  expect(startLive(scenario).act(line).error).toContain(hint);
});

test.each([
  [
    'no-sync',
    'read-your-writes',
    ['put a 1', ms(70), 'crash rank0; restart rank0', ms(99), 'get a'],
  ],
  ['lost-setroot', 'latest-known', ['watch a; B put a 1', ms(28), 'drop rank0 rank1']],
  ['two-caches', 'read-your-writes', ['chain', ms(50), 'put cpu 1', ms(90), 'watch cpu']],
])('the bug %s violates %s, and the correct variant does not', (bug, claim, steps) => {
  expect(playScript(scenario, steps, [bug]).finish()).toEqual([claim]);
  expect(playScript(scenario, steps).finish()).toEqual([]);
});

test('a late window still has an open watcher and its notifications', () => {
  const puts = ['put a 1; put a 2; put a 3; put b 1; put b 2; put b 3; put b 4', ms(900)];
  const { player } = playScript(scenario, ['watch a; watch b', ms(50), 'unwatch b', ...puts]);
  const trace = openTrace(unwrap(player.look(player.view.ends)).trace);
  const types = Array.from({ length: trace.length }, (_, event) => trace.type(event));
  const counts = ['watcher', 'watches', 'observed'].map((type) => types.filter((t) => t === type));
  expect(counts.map(({ length }) => length)).toEqual([1, 1, 3]);
});
