/** A download as a front end supplies it: the terminal from disk, and the page from a drop. */
import { err, ok, type Problem, type Result } from '../../../sim-core/base/result.ts';

export type DownloadItem = DownloadFile | UnreadablePath | { readonly link: string };

export interface DownloadFile {
  /**
   * Has forward slashes, and starts with the name of the file or folder that the user chose, as in
   * `handed-in/Ada/answers.json`. No result depends on where that folder is.
   */
  readonly path: string;
  /** In bytes. */
  readonly size: number;
  /** Reads a range, like `Blob.slice`. If it rejects, the error's message is shown to the user. */
  read(start: number, end: number): Promise<Uint8Array>;
}

/** Such as a missing file or an empty folder. */
interface UnreadablePath extends Problem {
  readonly path: string;
  readonly isEmptyFolder?: boolean;
}

export function readRange(
  file: DownloadFile,
  start: number,
  end: number,
): Promise<Result<Uint8Array>> {
  return file.read(start, end).then(ok, (error: Error) => err(error.message));
}

export const EMPTY_FOLDER = {
  error: 'This folder is empty or cannot be read.',
  isEmptyFolder: true,
};

/**
 * True for the name of a hidden file, a system file or a folder of dependencies. A front end need
 * not list these, nor anything in them.
 */
export function isSkipped(name: string): boolean {
  return /^(?:\.(?!\.?$)|~\$|(?:__MACOSX|node_modules|Thumbs\.db|desktop\.ini)$)/i.test(name);
}
