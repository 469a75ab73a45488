/** Opens and downloads a protocol as a TypeScript file. */
import { fileName, save } from '../../ui/page/save.ts';
import { readSourceFile } from '../../session/protocol/source-file.ts';
import { saveDraft } from './drafts.ts';
import { findTitle } from './source-text.ts';
import { visitText, workspace } from './workspace.ts';

export function downloadText(): void {
  const { text } = workspace.getState();
  save(fileName([findTitle(text).toLowerCase()], 'ts'), text);
}

/** The file becomes a draft, so that a course can use it. */
export async function openSourceFile(file: File): Promise<void> {
  const text = await readSourceFile(file);
  if (text === null) return;
  saveDraft(text);
  visitText(text);
}
