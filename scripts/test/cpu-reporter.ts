/** Vitest's JSON reporter, with progress, and with the CPU times of `cpu-setup.ts`. */
import { readFile, writeFile } from 'node:fs/promises';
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

  override async onTestRunEnd(files: readonly TestModule[]): Promise<void> {
    await super.onTestRunEnd(files);
    const path: string = Object(this.ctx.config.outputFile).json;
    const report: object = JSON.parse(await readFile(path, 'utf8'));
    await writeFile(path, JSON.stringify({ ...report, cpuSeconds: this.#cpuSeconds }));
  }
}
