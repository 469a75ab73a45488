/** Hands a protocol's file that was dropped on any page to the playground. */
import { onReset } from '../../ui/page/state.ts';
import { current } from '../current.ts';
import { follow } from '../visit.ts';
import { IS_WATCHING } from '../watching.ts';
import { readSourceFile } from './source-file.ts';

/** Follows a link, so Back returns to the page on which the file was dropped. */
export async function openInPlayground(file: File): Promise<void> {
  if (IS_WATCHING) {
    const sentence = `This page follows another file. To open “${file.name}”, use lightcone open.`;
    return current.setState({ problem: { sentence, links: [] } });
  }
  dropped = await readSourceFile(file);
  if (dropped === null) return;
  if (location.hash === PLAYGROUND) await follow(PLAYGROUND);
  else location.hash = PLAYGROUND;
}

/** Returns the dropped file's text once. */
export function takeDroppedSource(): string | null {
  const source = dropped;
  dropped = null;
  return source;
}

const PLAYGROUND = '#/playground';

let dropped: string | null = null;
onReset(() => (dropped = null));
