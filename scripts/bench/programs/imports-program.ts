/**
 * Benchmark of the import's growth: CPU time and peak memory from the bytes of an OTLP file to the
 * recording of all its traces. The argument is the number of spans. Each span has one attribute, so
 * that 400,000 fit the size limit.
 */
import { assert } from '../../../sim-core/base/assert.ts';
import { openFiles } from '../../../sim-core/formats/open/open.ts';
import { ALL_PARTS } from '../../../sim-core/formats/imports/source.ts';
import { cpuStopwatch, printFigures } from '../measure/figure.ts';
import { createOtlp } from '../measure/otlp-file.ts';
import { readPeakKilobytes } from '../measure/peak-memory.js';

const spans = Number(process.argv[2]);
const bytes = Buffer.from(createOtlp(spans, 'traces', 1));
globalThis.gc?.();
const elapsed = cpuStopwatch();
const read = (length: number): Uint8Array => bytes.subarray(0, length);
const opened = openFiles([{ name: 'spans.json', size: bytes.length, read }]);
const imported = opened.ok ? opened.value.convert({ part: ALL_PARTS }) : opened;
assert(imported.ok, 'the generated file is valid');
printFigures({
  [`imports.${spans}.fileMegabytes`]: bytes.length / 1e6,
  [`imports.${spans}.cpuSeconds`]: elapsed(),
  [`imports.${spans}.peakMegabytes`]: readPeakKilobytes() / 1e3,
  [`imports.${spans}.events`]: imported.value.recording.trace.length,
});
