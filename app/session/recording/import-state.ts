/** Store for the files that the page is reading, and for those of the open recording. */
import type {
  Choices,
  ImportOptions,
  OriginalHistory,
} from '../../../sim-core/formats/imports/source.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import type { ImportProgress } from '../../worker/imports/messages.ts';
import { createStore, onReset } from '../../ui/page/state.ts';

export interface ImportState {
  /** Null unless files are being read. */
  readonly reading: Reading | null;
  /** The origin of the last recording. It is outdated if `run` is no longer open. */
  readonly origin: ImportOrigin | null;
}

interface Reading extends ImportProgress {
  readonly cancel: () => void;
}

export interface ImportOrigin {
  readonly run: OpenRecording;
  readonly files: readonly File[];
  readonly options: ImportOptions;
  readonly choices: Choices;
  readonly original?: OriginalHistory | undefined;
  readonly notices: readonly string[];
}

export const imports = createStore<ImportState>(() => ({ reading: null, origin: null }));

/** The addresses of the recordings that this tab has opened, and how to show each again. */
export const recordingLinks = new Map<string, () => Promise<void>>();
onReset(() => recordingLinks.clear());
