/** File drop target. Files and folders that are dropped anywhere on the page are opened. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { imports } from '../../session/recording/import-state.ts';
import { openDrop, prepareToOpen } from './open-file.ts';
import styles from './share.module.css';

export interface DropFileProps {
  /** True in an embed, which ignores dropped files and stops the frame from navigating to them. */
  readonly framed: boolean;
}

export function DropFile({ framed }: DropFileProps) {
  const [over, setOver] = useState(false);
  useEffect(() => listen(framed, setOver), [framed]);
  useEffect(() => void (over && prepareToOpen()), [over]);
  const isReading = useStore(imports, ({ reading }) => reading !== null);
  if (!over) return isReading && <Progress />;
  return (
    <div className={styles['drop']} role="status">
      Drop files or a folder to open them. They stay in your browser.
    </div>
  );
}

const Progress = lazyComponent(
  async () => (await import('./ReadingProgress.tsx')).ReadingProgress,
  null,
);

function listen(framed: boolean, setOver: (over: boolean) => void): () => void {
  const controller = new AbortController();
  const on = (
    type: 'dragover' | 'dragleave' | 'drop',
    listener: (event: DragEvent) => void,
  ): void => addEventListener(type, listener, { signal: controller.signal });
  on('dragover', (event) => {
    if (!hasFile(event)) return;
    event.preventDefault();
    setOver(!framed);
  });
  on('dragleave', ({ relatedTarget }) => {
    if (relatedTarget === null) setOver(false);
  });
  on('drop', (event) => {
    if (!hasFile(event)) return;
    setOver(false);
    // The code editor opens the files that are dropped on it.
    if (event.defaultPrevented) return;
    event.preventDefault();
    if (event.dataTransfer && !framed) openDrop(event.dataTransfer);
  });
  return () => controller.abort();
}

function hasFile({ dataTransfer }: DragEvent): boolean {
  return dataTransfer?.types.includes('Files') ?? false;
}
