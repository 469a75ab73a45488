/** The time and peak memory of reading a recording of nearly the maximum size. */
import { largeRecording, opened } from '../../sim-core/testing/recording-file.ts';
import { cpuStopwatch, printFigures } from './figure.ts';

const text = largeRecording();
const elapsed = cpuStopwatch();
opened(text);
printFigures({
  'recording.largest.cpuSeconds': elapsed(),
  'recording.largest.peakGigabytes': process.resourceUsage().maxRSS / 1e6,
});
