/** Vitest's JSON reporter, with progress, and with the CPU times of `cpu-setup.ts`. */
import { JsonReporter, type TestModule, type TestSpecification } from 'vitest/node';

export default class CpuReporter extends JsonReporter {
  readonly #cpuSeconds: Record<string, unknown> = {};
  #done = 0;
  #total = 0;

  /** The list has the files of all shards. */
  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#total = Math.ceil(files.length / (this.ctx.config.shard?.count ?? 1));
  }

  onTestModuleEnd(file: TestModule): void {
    process.stdout.write(`[${++this.#done}/${this.#total}]\n`);
    const meta = file.meta();
    if ('cpuSeconds' in meta) this.#cpuSeconds[file.relativeModuleId] = meta.cpuSeconds;
  }

  override writeReport(report: string): Promise<void> {
    const cpuSeconds = this.#cpuSeconds;
    return super.writeReport(JSON.stringify({ ...JSON.parse(report), cpuSeconds }));
  }
}
