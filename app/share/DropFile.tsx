/** File drop target. A run, recording or course that is dropped anywhere on the page is opened. */
import { useEffect, useState } from 'react';
import { openFile } from './open-file.ts';
import styles from './share.module.css';

export interface DropFileProps {
  /** True in an embed, which ignores dropped files and stops the frame from navigating to them. */
  readonly framed: boolean;
}

export function DropFile({ framed }: DropFileProps) {
  const [over, setOver] = useState(false);
  useEffect(() => listen(framed, setOver), [framed]);
  if (!over) return null;
  return (
    <div className={styles['drop']} role="status">
      Drop the file to open it.
    </div>
  );
}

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
    const file = event.dataTransfer?.files[0];
    if (file && !framed) void openFile(file);
  });
  return () => controller.abort();
}

function hasFile({ dataTransfer }: DragEvent): boolean {
  return dataTransfer?.types.includes('Files') ?? false;
}
