/** One process in real time, for one test. */
import { onTestFinished } from 'vitest';
import type { ProgramLocation } from '../../setup/locate.ts';
import { ProcessOutput } from '../../process/output.ts';
import { createRealRuntime } from '../runtime.ts';

export async function startNode(location: ProgramLocation, args: readonly string[] = []) {
  const created = await createRealRuntime(location, args);
  if (!created.ok) throw new Error(created.error);
  const runtime = created.value;
  onTestFinished(() => runtime.close());
  const output = new ProcessOutput();
  const lines: string[] = [];
  let wake = () => {};
  const node = runtime.spawn({ node: 'n0', seed: 1, output }, () => wake());
  const waitUntil = async (isDone: () => unknown) => {
    while (!isDone()) await new Promise<void>((resolve) => (wake = resolve));
  };
  const readLine = async () => {
    await waitUntil(() => lines.push(...output.stdout.take()) > 0 || node.end);
    return lines.shift() ?? `${node.end?.text}: ${output.readLast().stderr.join('\n')}`;
  };
  return { runtime, node, output, waitUntil, readLine };
}

export function startScript(source: string) {
  return startNode({ kind: 'executable', path: process.execPath }, ['-e', source]);
}
