/**
 * CPU profile: the fraction of time spent in each engine folder, in XState and in garbage
 * collection. V8 samples the stack while the work is repeated.
 */
import { readFileSync } from 'node:fs';
import { Session, type Profiler, type Runtime } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import type { Figures } from './figure.ts';
import { pickSize } from './workload.ts';

const PROFILE_MILLISECONDS = pickSize(1500, 100);

export function profileWork(name: string, work: () => void): Figures {
  const session = new Session();
  session.connect();
  session.post('Profiler.enable');
  session.post('Profiler.start');
  const started = performance.now();
  while (performance.now() - started < PROFILE_MILLISECONDS) work();
  let profile: Profiler.Profile | null = null;
  session.post('Profiler.stop', (_error, result) => void (profile = result.profile));
  session.disconnect();
  if (profile === null) throw new Error("Node's profiler did not respond synchronously.");
  return computeFractions(profile, name);
}

function computeFractions({ nodes, samples = [] }: Profiler.Profile, name: string): Figures {
  const folderAt = mapLinesToFolders();
  const folders = new Map(nodes.map(({ id, callFrame }) => [id, getFolder(callFrame, folderAt)]));
  const counts = new Map<string, number>();
  for (const id of samples) {
    const folder = folders.get(id) ?? 'other';
    counts.set(folder, (counts.get(folder) ?? 0) + 1);
  }
  const sorted = [...counts].toSorted(([, a], [, b]) => b - a);
  return Object.fromEntries(
    sorted.map(([folder, count]) => [`${name}.share.${folder}`, count / samples.length]),
  );
}

function getFolder(frame: Runtime.CallFrame, folderAt: (line: number) => string): string {
  if (frame.functionName === '(garbage collector)') return 'garbage';
  return frame.url === '' ? 'other' : folderAt(frame.lineNumber);
}

/** Maps bundle lines to folders, using the path comment that precedes each module. */
function mapLinesToFolders(): (line: number) => string {
  const folders: string[] = [];
  let folder = 'other';
  for (const line of readFileSync(fileURLToPath(import.meta.url), 'utf8').split('\n')) {
    const [, path] = /^\/\/ (\S+\.[jt]s)$/.exec(line) ?? [];
    if (path !== undefined) folder = classifyPath(path);
    folders.push(folder);
  }
  return (line) => folders[line] ?? 'other';
}

function classifyPath(path: string): string {
  if (path.includes('xstate')) return 'xstate';
  return /sim-core\/(\w+)\//.exec(path)?.[1] ?? 'other';
}
