/**
 * Benchmark of the largest inputs. It reads a recording and checks histories, each close to the
 * size limit.
 */
import { JUDGE_LARGE } from '../../../sim-core/testing/histories/large-histories.ts';
import {
  largeRecording,
  openRecording,
} from '../../../sim-core/testing/histories/recording-file.ts';
import { cpuStopwatch, printFigures } from '../measure/figure.ts';
import { readPeakKilobytes } from '../measure/peak-memory.js';
import { pickCases, pickSize } from '../measure/workload.ts';

const text = largeRecording(pickSize(undefined, 100));
const elapsed = cpuStopwatch();
openRecording(text);
printFigures({
  'recording.largest.cpuSeconds': elapsed(),
  'recording.largest.peakGigabytes': readPeakKilobytes() / 1e6,
});

const seconds = pickCases(Object.values(JUDGE_LARGE)).map((judge) => {
  const judging = cpuStopwatch();
  judge();
  return judging();
});
printFigures({ 'checkers.largestHistory.slowestCpuSeconds': Math.max(...seconds) });
