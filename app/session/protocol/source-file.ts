/** Reads a protocol's file that the user has chosen or dropped. */
import { decodeFileText } from '../../../sim-core/base/text/file-text.ts';
import { findSizeError, MAX_BUNDLE_BYTES } from '../../../sim-core/spec/protocol-source.ts';
import { trackWork } from '../../ui/page/loads.ts';
import { current } from '../current.ts';

export function isSourceFile({ name }: File): boolean {
  return /\.m?[jt]s$/i.test(name);
}

/** If the file is refused, the page's banner says why, and the result is null. */
export async function readSourceFile(file: File): Promise<string | null> {
  const refuse = (reason: string): null => {
    current.setState({ problem: { sentence: `“${file.name}” ${reason}`, links: [] } });
    return null;
  };
  if (!isSourceFile(file)) return refuse('is not a protocol. Choose a .ts file.');
  const tooLarge = 'is larger than the limit of 100 kB.';
  if (file.size > MAX_BUNDLE_BYTES) return refuse(tooLarge);
  const bytes = await trackWork(file.arrayBuffer()).catch(() => null);
  if (bytes === null) return refuse('could not be read. Choose the file again.');
  const text = decodeFileText(new Uint8Array(bytes));
  if (!text.ok) return refuse(`cannot be opened. ${text.error}`);
  return findSizeError(text.value) === null ? text.value : refuse(tooLarge);
}
