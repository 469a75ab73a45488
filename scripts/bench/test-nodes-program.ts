/**
 * One case of the benchmark of programs. The CPU time includes loading the program and repeating
 * the first seed. It excludes esbuild and `go build`, which are other processes.
 */
import { pathToFileURL } from 'node:url';
import type { TestOptions, TestResult } from '../../programs/options.ts';
import { cpuStopwatch, printFigures } from './figure.ts';

const [library = '', name = '', options = ''] = process.argv.slice(2);
const { testNodes }: { testNodes(options: TestOptions): Promise<TestResult> } = await import(
  pathToFileURL(library).href
);
const readCpuSeconds = cpuStopwatch();
const { outcome, sentence, simulatedSeconds } = await testNodes(JSON.parse(options));
if (outcome !== 'holds') throw new Error(sentence);
printFigures({
  [`${name}.simulatedSecondsPerCpuSecond`]: simulatedSeconds / readCpuSeconds(),
  [`${name}.peakMegabytes`]: process.resourceUsage().maxRSS / 1024,
});
