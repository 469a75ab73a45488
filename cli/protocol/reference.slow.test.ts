/**
 * The examples of the protocol API's reference. Each passes `check` and shows what its text says,
 * and together they use every member of the API.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { gradeSource } from '../../grading/grade-source.ts';
import { check, loadProtocol } from '../../package/index.ts';
import { listCodeBlocks, parseMarkdown } from '../../scripts/manual/markdown.ts';
import { ms } from '../../sim-core/base/time.ts';
import { runForDisplay } from '../../sim-core/run/display/display-run.ts';
import { LivePlayer } from '../../sim-core/run/live/player.ts';
import { toStudentsCopy } from '../../sim-core/teaching/students-copy.ts';
import {
  getVerdict,
  listEvents,
  loadSource,
} from '../../sim-core/testing/authoring/user-protocol.ts';
import { replayLink, toLink, unwrap } from '../../sim-core/testing/authoring/user-protocol.ts';
import { compileExamples } from '../testing/api-usage.ts';

const folder = fileURLToPath(new URL('../../docs/reference', import.meta.url));
const blocks = readdirSync(folder)
  .filter((page) => page.startsWith('protocol-'))
  .flatMap((page) => listCodeBlocks(parseMarkdown(readFileSync(join(folder, page), 'utf8'))))
  // The command in the section on imports runs its two files.
  .filter(({ name }) => !['', 'merge.ts', 'imports.ts'].includes(name));
const sources = Object.fromEntries(blocks.map(({ name, text }) => [name, text]));

/** Members that a protocol never writes as a property. Lightcone or the compiler reads them. */
const UNNAMED = [
  /^Protocol\./,
  /^SequentialObjects\.[^.]+$/,
  /^(?:Operation.args|Recipient.names|Draw.quorum.from|Machine.getInitialSnapshot)$/,
];

const PROVED = { outcome: 'holds', isComplete: true };

/** The claims that the model checker violates, by variant. That is how it reaches a possibility. */
const VIOLATED = {
  'retry.ts': { main: ['the-client-is-done'] },
  'bookings.ts': { main: [], 'no-lock': ['both-bookings-count'] },
  'variants.ts': { reliable: [], lossy: ['every-tick-arrives'] },
  'rolling.ts': { main: [] },
  'coin.ts': { main: [] },
  'disk.ts': { main: [], 'acks-first': ['no-acknowledged-write-is-lost'] },
  'generals.ts': { main: ['the-loyal-agree'] },
  'transfer.ts': {
    main: ['a-credit-is-on-its-way'],
    duplicates: ['conserved', 'bob-has-10', 'a-credit-is-on-its-way'],
  },
  'marks.ts': { main: [], 'ignores-the-sender': ['causes-have-lower-clocks'] },
  'record.ts': { main: ['one-vote-each'] },
  'operations.ts': { main: ['a-seat-and-then-a-refusal'] },
  'stale.ts': { main: ['linearizable'] },
  'models.ts': { 'cas-register': [], 'key-value': [], counter: [], queue: [], set: [], mutex: [] },
  'write-skew.ts': { main: ['serializable'] },
  'budgets.ts': { main: ['three-copies-arrive'] },
  'terms.ts': { main: [] },
  'corridor.ts': { main: [] },
  'hour.ts': { main: [] },
  'orders.ts': { main: [] },
  'deadlock.ts': { main: ['no-errors'], patient: [] },
  'mistake.ts': { main: [], wrong: ['no-errors'] },
  'job.ts': { main: ['it-runs-anyway'] },
  'greeters.ts': { main: [] },
  'upload.ts': { main: [] },
  'outcomes.ts': { main: ['paid', 'declined', 'pending', 'cancelled'] },
  'child.ts': { main: [] },
  'persisted.ts': { main: [], persisted: ['the-reminder-is-sent'] },
};

/** The one warning of `check`. The other examples have none. */
const WARNINGS = { 'persisted.ts': 'set but never fired' };

/** The notes of the first run, sorted. */
const NOTES = {
  'vote.ts': ['S1 leads with 2 of 3 votes'],
  'barrier.ts': ['Ann is through', 'Bob is through'],
  'timers.ts': ['job 2 is overdue'],
  'commit.ts': ['S1 and S2 are done', 'commit', 'commit'],
  'faults.ts': ['S2 answers'],
  'clocks.ts': ['ahead wakes at 70', 'jumpy wakes at 60', 'slow wakes at 125'],
  'data.ts': ['a is entry 1, b is entry 2, and the id is 1'],
};

/** What the other examples show. Each function gets the example's source. */
const SHOWN = {
  'commands.ts'(source) {
    const notes = listEvents(playLive(source, 'add 5 loudly'), 'note');
    expect(notes.map(({ data }) => data)).toEqual(['the sum is 5']);
  },
  'network.ts'(source) {
    const runs = loadSource(source).runSeeds(40, { record: true });
    const arrivals = runs.map((run) => listEvents(run, 'deliver'));
    const countAt = (name) => arrivals.map((run) => run.filter(({ node }) => node === name).length);
    expect(new Set(countAt('near'))).toEqual(new Set([1]));
    expect(countAt('far')).toEqual(expect.arrayContaining([0, 1, 2]));
    expect(arrivals.flat().some(({ at }) => at === ms(500))).toBe(true);
  },
  'deadline.ts'(source) {
    const rows = loadSource(source).check(5).slice(1);
    expect(rows.map((row) => [row.violated, row.unchecked])).toEqual(
      Array.from({ length: 3 }, () => [0, 'not judged']),
    );
  },
  'corridor.ts'(source) {
    const { examples } = loadSource(source).runJob('liveness', { options: { maxStates: 2000 } });
    expect(examples.map(({ claim }) => claim)).toEqual(['they-pass']);
  },
  'drawing.ts'(source) {
    const drawn = listEvents(loadSource(source).run(), 'fact').map(({ data }) => data);
    expect(drawn).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ shape: 'quorum', nodes: ['R2', 'R3'] }),
        ...['vertex', 'span start', 'span end', 'flag', 'value', 'cut', 'edge'].map((shape) =>
          expect.objectContaining({ shape }),
        ),
      ]),
    );
  },
  'cart.ts'(source) {
    const claim = `sim.atEnd('ink', () => node.state.context.items.join() === 'ink');`;
    const claiming = source
      .replace('sim.machine', 'const node = $&')
      .replace(/\}\);\n$/, `${claim}$&`);
    expect(getVerdict(playLive(claiming, 'ADD pen', 'ADD ink', 'REMOVE'), 'ink').outcome).toBe(
      'holds',
    );
  },
  'unchanged.ts'(source) {
    expect(loadSource(source).countViolations('it-loads-at-30-ms', 3)).toBe(0);
  },
  'order.ts'(source) {
    const protocol = loadSource(source);
    expect(protocol.spec).toMatchObject({ variant: 'sends-once', seed: 3 });
    expect(getVerdict(protocol.run(3), 'the-order-arrives').outcome).toBe('violated');
    expect(protocol.scenario.lesson.fix).toMatchObject({ variant: 'main', seed: 2 });
  },
  'question.ts'(source) {
    const { answers, warnings } = loadSource(source).scenario.reviewLesson('main');
    expect(answers.map(({ isPossible }) => isPossible)).toEqual([true, true, false, false, false]);
    expect(warnings).toEqual([]);
  },
  'steps.ts'(source) {
    const { scenario, spec } = loadSource(source);
    const { beats } = unwrap(runForDisplay([scenario], spec, { asks: false, isFrozen: false }));
    expect(beats.map(({ text }) => text)).toEqual(
      expect.arrayContaining(['It sends 7 to the server.', 'The crash erases 7.']),
    );
    expect(scenario.reviewLesson('main').warnings).toEqual([]);
  },
  async 'largest.ts'(source) {
    const withTimer = source.replace('server.on(', 'server.run((me) => me.sleep(1)); $&');
    expect((await grade(source, source)).mark).toBe('right');
    expect((await grade(source, unwrap(toStudentsCopy(source)))).mark).toBe('wrong');
    expect((await grade(source, withTimer)).mark).toBe('wrong');
  },
  async 'long-run.ts'(source) {
    const bounded = source.replace('seen.includes', 'seen.slice(-10).includes');
    expect((await grade(source, source)).checked).toMatchObject({ longRun: 100 });
    expect(loadSource(bounded).countViolations('each-job-runs-once', 3)).toBe(0);
    expect((await grade(source, bounded)).mark).toBe('wrong');
  },
};

test('each example has its own name, and an expectation here', () => {
  const expected = Object.keys({ ...VIOLATED, ...WARNINGS, ...NOTES, ...SHOWN });
  expect(blocks.map(({ name }) => name).toSorted()).toEqual(expected.toSorted());
});

test.for(blocks)('$name passes its check', async ({ name, text }) => {
  const rows = await check(await loadProtocol(text), { seeds: 10, effort: 0 });
  expect(rows.filter(({ ok }) => !ok)).toEqual([]);
  expect(rows.flatMap(({ warnings = [] }) => warnings)).toEqual(
    name in WARNINGS ? [expect.stringContaining(WARNINGS[name])] : [],
  );
  for (const [variant, violated] of Object.entries(VIOLATED[name] ?? {})) {
    const own = rows.filter((row) => row.variant === variant);
    const found = own.filter(({ search }) => search.outcome === 'violated');
    expect(found.map(({ claim }) => claim)).toEqual(violated);
    if (violated.length === 0) expect(own.at(-1).search).toMatchObject(PROVED);
  }
});

test.for(Object.entries(NOTES))('%s writes the notes that its text gives', ([name, notes]) => {
  expect(loadSource(sources[name]).listNotes().toSorted()).toEqual(notes);
});

test.for(Object.entries(SHOWN))('%s shows what its text says', ([name, show]) =>
  show(sources[name]),
);

test('the examples compile, and use every member of the API', () => {
  const { errors, members, unused } = compileExamples(sources);
  expect(errors).toEqual([]);
  expect(members).toBeGreaterThan(250);
  expect(unused.filter((name) => !UNNAMED.some((pattern) => pattern.test(name)))).toEqual([]);
});

/** Types these lines into a live run, and returns the finished run. */
function playLive(source, ...lines) {
  const { scenario, spec } = loadSource(source);
  const player = unwrap(LivePlayer.start([scenario], spec));
  for (const line of lines) {
    unwrap(player.act(line));
    unwrap(player.advance(ms(50)));
  }
  unwrap(player.finish());
  return replayLink(toLink(player.spec));
}

function grade(assignment, source) {
  return gradeSource({
    assignment: { source: assignment, isTrusted: true, roles: [] },
    source,
    isTrusted: true,
    options: { seeds: 10, states: 0 },
  });
}
