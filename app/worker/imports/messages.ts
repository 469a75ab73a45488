/** Messages between the page and the worker that reads files. */
import type { ManualLink } from '../../../sim-core/base/result.ts';
import type { Imported } from '../../../sim-core/formats/open/open.ts';
import type { ImportOptions } from '../../../sim-core/formats/imports/source.ts';

/** A worker serves one set of files. A later request reuses what the worker has parsed. */
export interface ImportRequest {
  /** A file's name may be a path. */
  readonly files: readonly File[];
  readonly options: ImportOptions;
}

export interface ImportProgress {
  readonly stage: string;
  /** From 0 to 1, if it is known. */
  readonly fraction: number | undefined;
}

export type ImportResponse =
  | ({ readonly type: 'progress' } & ImportProgress)
  | ({ readonly type: 'imported' } & Imported)
  /** Follows `imported`, with the pages that its annotations' `details` still lack. */
  | { readonly type: 'details'; readonly pages: readonly Uint8Array[] }
  | ({ readonly type: 'inputError' | 'internalError'; readonly error: string } & ManualLink);
