/** Vitest's JSON reporter, with the CPU times of `cpu-setup.ts` added to its report. */
import { JsonReporter, type TestModule } from 'vitest/node';

export default class CpuReporter extends JsonReporter {
  readonly #cpuSeconds: Record<string, unknown> = {};

  onTestModuleEnd(file: TestModule): void {
    const meta = file.meta();
    if ('cpuSeconds' in meta) this.#cpuSeconds[file.relativeModuleId] = meta.cpuSeconds;
  }

  override writeReport(report: string): Promise<void> {
    const cpuSeconds = this.#cpuSeconds;
    return super.writeReport(JSON.stringify({ ...JSON.parse(report), cpuSeconds }));
  }
}
