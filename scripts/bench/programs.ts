/** Benchmark of `lightcone test`, through the built library. Each case has a process of its own. */
import { execFileSync } from 'node:child_process';
import { ROOT } from '../command.ts';
import { requireGo } from '../go.ts';
import type { Figures } from './figure.ts';
import { runProgram } from './run-program.ts';
import { pickCases, pickSize } from './workload.ts';

const NODES = { javascript: 'broadcast.mts', go: 'broadcast.go' };
const NETWORK = { concurrency: '2n', latency: 5, latencyDist: 'exponential' };

export async function* benchPrograms(): AsyncIterable<Figures> {
  execFileSync(process.execPath, ['scripts/prepare.js'], { cwd: ROOT });
  await requireGo();
  const measure = (name: string, file: string, options: object) => {
    const bin = `${ROOT}/programs/testdata/${file}`;
    const all = { bin, workload: 'broadcast', ...NETWORK, ...options };
    return runProgram('test-nodes', `${ROOT}/lib/index.js`, name, JSON.stringify(all));
  };
  // Each has as many seeds as the command takes for JavaScript by default.
  const clusters = [
    { nodeCount: 5, rate: 10, testCount: pickSize(20, 1) },
    { nodeCount: 25, rate: 100, testCount: 2 },
  ];
  for (const [language, file] of Object.entries(NODES)) {
    for (const cluster of pickCases(clusters)) {
      const name = `programs.${language}.${cluster.nodeCount}nodes`;
      yield* measure(name, file, { ...cluster, timeLimit: pickSize(20, 1) });
    }
  }
  // Each read returns every value, so the output of these runs grows with the square of their time.
  for (const timeLimit of pickSize([50, 100, 200, 400], [1]))
    yield* measure(`programs.long.${timeLimit}s`, NODES.javascript, {
      rate: 100,
      testCount: 1,
      timeLimit,
    });
}
