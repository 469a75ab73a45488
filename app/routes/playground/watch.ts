/** Follows the file of `lightcone open ./mine.ts`, which sends each save as a server-sent event. */
import type { Problem } from '../../../sim-core/base/result.ts';
import { runSource, showFailure } from '../../session/protocol/run-source.ts';
import { createStore } from '../../ui/page/state.ts';

export interface WatchedFile {
  /** Null until the first event. */
  readonly name: string | null;
  readonly source: string | null;
  /** Why the file's imports failed, or null. */
  readonly problem: Problem | null;
  readonly isLost: boolean;
}

export const watchedFile = createStore<WatchedFile>(() => ({
  name: null,
  source: null,
  problem: null,
  isLost: false,
}));

/** The browser reconnects by itself, and the server then sends the file again. */
export function watchSaves(): void {
  const saves = new EventSource('./saves');
  saves.addEventListener('error', () => watchedFile.setState({ isLost: true }));
  saves.addEventListener('message', ({ data }: MessageEvent<string>) => {
    const { name, source, problem = null } = JSON.parse(data) as Partial<WatchedFile>;
    if (typeof name !== 'string' || typeof source !== 'string') return;
    // The first event is not a save, so a tab that has loaded the manual stays there.
    const isReading = watchedFile.getState().source === null && location.hash.startsWith('#/docs');
    watchedFile.setState({ name, source, problem, isLost: false });
    if (!isReading) runWatchedFile();
  });
}

export function runWatchedFile(): void {
  const { source, problem } = watchedFile.getState();
  if (source === null) return;
  if (problem === null) void runSource(source);
  else showFailure(source, problem);
}
