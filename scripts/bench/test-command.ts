/**
 * Benchmark of `lightcone test` as a whole process, on one core. It includes the start-up and the
 * checks, and excludes esbuild and `go build`, which are other processes. Each figure is a median.
 */
import { execFileSync } from 'node:child_process';
import { ROOT } from '../tools/command.ts';
import { requireGo } from '../tools/go.ts';
import { median, type Figures } from './measure/figure.ts';
import { measureCommand } from './measure/measure-command.ts';
import { pickCases, pickSize } from './measure/workload.ts';

const NODES = { javascript: 'broadcast.mts', go: 'broadcast.go' };
const COMMON = '-w broadcast --concurrency 2n --latency 5 --latency-dist exponential --cores 1';

export async function* benchPrograms(): AsyncIterable<Figures> {
  execFileSync(process.execPath, ['scripts/prepare.js'], { cwd: ROOT });
  await requireGo();
  // Each has as many seeds as the command takes for JavaScript by default.
  const clusters = [
    ['5nodes', `--node-count 5 --rate 10 --test-count ${pickSize(20, 1)}`],
    ['25nodes', '--node-count 25 --rate 100 --test-count 2'],
  ];
  for (const [language, file] of Object.entries(NODES)) {
    for (const [cluster, flags] of pickCases(clusters)) {
      const all = `${flags} --time-limit ${pickSize(20, 1)}`;
      yield measure(`programs.${language}.${cluster}`, file, all, pickSize(5, 1));
    }
  }
  // Each read returns every value, so the output of these runs grows with the square of their time.
  for (const seconds of pickSize([50, 100, 200, 400], [1])) {
    const flags = `--rate 100 --test-count 1 --time-limit ${seconds}`;
    yield measure(`programs.long.${seconds}s`, NODES.javascript, flags, 1);
  }
}

function measure(name: string, file: string, flags: string, count: number): Figures {
  const args = `test --json --bin programs/testdata/${file} ${COMMON} ${flags}`.split(' ');
  const rounds = Array.from({ length: count }, () => {
    const { stdout, stderr, cpuSeconds, peakMegabytes } = measureCommand(ROOT, args);
    const report: { outcome?: string; simulatedSeconds: number } = JSON.parse(stdout || '{}');
    if (report.outcome !== 'holds') throw new Error(`${file} should pass.\n${stdout}${stderr}`);
    return { speed: report.simulatedSeconds / cpuSeconds, peakMegabytes };
  });
  return {
    [`${name}.simulatedSecondsPerCpuSecond`]: median(rounds.map(({ speed }) => speed)),
    [`${name}.peakMegabytes`]: median(rounds.map(({ peakMegabytes }) => peakMegabytes)),
  };
}
