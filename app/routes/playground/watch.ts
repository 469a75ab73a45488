/** Follows the file of `lightcone open ./mine.ts`, which sends each save as a server-sent event. */
import { runSource } from '../../session/protocol/run-source.ts';
import { createStore } from '../../ui/page/state.ts';

export interface WatchedFile {
  /** Null until the first event. */
  readonly name: string | null;
  readonly source: string | null;
  readonly isLost: boolean;
}

export const watchedFile = createStore<WatchedFile>(() => ({
  name: null,
  source: null,
  isLost: false,
}));

/** The browser reconnects by itself, and the server then sends the file again. */
export function watchSaves(): void {
  const saves = new EventSource('./saves');
  saves.addEventListener('error', () => watchedFile.setState({ isLost: true }));
  saves.addEventListener('message', ({ data }: MessageEvent<string>) => {
    const { name, source } = JSON.parse(data) as Record<string, unknown>;
    if (typeof name !== 'string' || typeof source !== 'string') return;
    watchedFile.setState({ name, source, isLost: false });
    runWatchedFile();
  });
}

export function runWatchedFile(): void {
  const { source } = watchedFile.getState();
  if (source !== null) void runSource(source);
}
