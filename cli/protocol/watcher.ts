/** Follows the saves of a protocol's file, and of the user's files that it imports. */
import { unwatchFile, watchFile } from 'node:fs';
import { toProblem, type Problem } from '../../sim-core/base/result.ts';
import { bundleImports } from '../bundler/bundle.ts';
import { readMainFile } from './read-source.ts';

/** Polling follows the path, so it survives a save by rename, and it works on network drives. */
const POLL_MS = 150;

/**
 * The file is read again after this time if an import failed, because a missing file or package may
 * appear. The same holds for a new import, which may be saved before its polling starts.
 */
const RETRY_MS = 1000;

interface Saved {
  readonly source: string;
  /** Present if the imports could not be added to the source. */
  readonly problem?: Problem;
}

export class ProtocolWatcher {
  saved: Saved;
  readonly #reload: (isSave: boolean) => void;
  readonly #onSave = (): void => this.#reload(true);
  #paths: readonly string[] = [];
  #retry: NodeJS.Timeout | undefined;

  /** @param warn is told when the file can no longer be read */
  constructor(file: string, main: string, onChange: () => void, warn: (message: string) => void) {
    this.#reload = (isSave) => {
      const text = readMainFile(file);
      if (!text.ok) return warn(`${text.error} The page keeps the last version.`);
      const before = JSON.stringify(this.saved);
      this.saved = this.#load(file, text.value);
      if (isSave || JSON.stringify(this.saved) !== before) onChange();
    };
    this.saved = this.#load(file, main);
  }

  stop(): void {
    clearTimeout(this.#retry);
    this.#watch([]);
  }

  #load(file: string, main: string): Saved {
    clearTimeout(this.#retry);
    const bundle = bundleImports(main, file);
    const imported = bundle.ok ? bundle.value.paths : [];
    if (!bundle.ok || imported.some((path) => !this.#paths.includes(path)))
      this.#retry = setTimeout(() => this.#reload(false), RETRY_MS);
    this.#watch([file, ...imported]);
    return bundle.ok
      ? { source: bundle.value.source }
      : { source: main, problem: toProblem(bundle) };
  }

  /** A file that stays in the list is watched without a gap. */
  #watch(paths: readonly string[]): void {
    for (const path of this.#paths) if (!paths.includes(path)) unwatchFile(path, this.#onSave);
    for (const path of paths)
      if (!this.#paths.includes(path)) watchFile(path, { interval: POLL_MS }, this.#onSave);
    this.#paths = paths;
  }
}
