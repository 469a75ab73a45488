/** A share of the benchmark's sections, with tiny workloads. No test depends on a time. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { chooseShare } from '../sim-core/testing/depth.ts';
import { BASELINE_COMMIT } from './bench/measure/baseline.ts';
import type { Figures } from './bench/measure/figure.ts';
import { SECTIONS } from './bench/sections.ts';
import { runNpmScript } from './testing/npm-script.ts';

const USAGE =
  'Usage: npm run bench -- [kernel|checkers|explore|bugs|programs|page|imports|legibility]... ' +
  '[--json] [--against commit] [--seed n] [--speed-ups] [--tiny]';

const MEASURED: unknown = expect.any(Number);

/** A shallow clone or an archive lacks the earlier commit. */
const hasBaseline = spawnSync('git', ['cat-file', '-e', BASELINE_COMMIT]).status === 0;

/** One figure from each part of a section. Counts are the same on every machine. */
const EXPECTED: Record<string, object> = {
  kernel: {
    [`check.slowestTwenty.${hasBaseline ? 'speedUp' : 'after.cpuSeconds'}`]: MEASURED,
    'trace.rows': 3641,
    'cli.launcher.ofBuilt': MEASURED,
  },
  checkers: {
    'judge.keyValue.stale.after.cpuSeconds': MEASURED,
    'judge.listAppend.100k.of10k': MEASURED,
    'checkers.linearizability.1000x20.budget.milliseconds': MEASURED,
    'challenges.grading.slowestCpuSeconds': MEASURED,
    'checkers.largestHistory.slowestCpuSeconds': MEASURED,
  },
  explore: {
    'states.faults.ringResize.states': 664,
    'states.twoPhase5.states': 8832,
    'swarm.paxos2x3.statesOfEightShards': 164,
    'protocol.paxos.statesPerSecond': MEASURED,
    'shrink.lessons.medianSteps': 8,
    'explore.pairs.pairs': 192,
  },
  bugs: {
    'bugs.redlock.clock-jump.guided.found': MEASURED,
    'bugs.three-phase.no-quorum.guided.foundByDefault': 1,
    'bugs.three-phase.no-quorum.guided.medianSeconds': MEASURED,
    'bugs.three-phase.no-quorum.swarm.found': MEASURED,
  },
  programs: {
    'programs.javascript.5nodes.simulatedSecondsPerCpuSecond': MEASURED,
    'programs.go.5nodes.simulatedSecondsPerCpuSecond': MEASURED,
    'programs.long.1s.peakMegabytes': MEASURED,
  },
  page: {
    'timeline.layout.100k.of10k': MEASURED,
    'timeline.2k.story.p95WorkMilliseconds': MEASURED,
    'app.with100More.linkToPictureMilliseconds': MEASURED,
    'states.election.firstInAWorker.pageByNode': MEASURED,
    'live.start.actionMilliseconds': MEASURED,
    'live.afterAnHour.undoMilliseconds': MEASURED,
    'live.afterAnHour.frameCpuP95Milliseconds': MEASURED,
    'live.afterAnHour.workerMegabytes': MEASURED,
  },
  imports: {
    'imports.4000.events': 13_200,
    'imports.page.traces.allTogetherMilliseconds': MEASURED,
  },
  legibility: { random_screens: 7, random_screens_legible: MEASURED, failing_opening: 0 },
};

test.each(chooseShare('bench', Object.keys(SECTIONS)))(
  'the %s section measures its figures',
  async (section) => {
    const { figures } = await bench(section);
    expect(EXPECTED).toHaveProperty(section);
    expect(figures).toMatchObject(EXPECTED[section]!);
    expect(Object.keys(figures).filter((name) => !Number.isFinite(figures[name]))).toEqual([]);
  },
);

test('without the earlier commit, only the current code is measured', async () => {
  const { figures, output } = await bench('explore', '--speed-ups', '--against=no-such-commit');
  expect(output).toContain('Measuring only the current code');
  expect(figures).toEqual({
    'states.faults.ringResize.states': 664,
    'states.faults.ringResize.after.statesPerCpuSecond': MEASURED,
  });
});

test.each([
  ['kernal', 'Unknown section "kernal".'],
  ['--seed=one', '--seed should be a whole number from 0 to 4294967295, not "one".'],
  ['--jsno', 'Unknown option --jsno. Did you mean --json, --tiny or --seed?'],
])('%s is an error', async (typo, problem) => {
  expect(await runNpmScript('bench', 'checkers', typo)).toMatchObject({
    code: 2,
    output: `${problem} ${USAGE}\n`,
  });
});

async function bench(...args: string[]): Promise<{ figures: Figures; output: string }> {
  const { code, output } = await runNpmScript('bench', ...args, '--tiny', '--json');
  expect(code, output).toBe(0);
  return { figures: JSON.parse(/^\{$[^]*^\}$/m.exec(output)![0]) as Figures, output };
}
