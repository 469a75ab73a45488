/** Buttons that open a picker for files or for a folder. */
import { useRef, type ChangeEvent } from 'react';
import { Button } from '../../ui/controls/Button.tsx';
import { openFiles, prepareToOpen } from './open-file.ts';
import styles from './share.module.css';
import controls from '../../ui/style/controls.module.css';

export function OpenFile() {
  const files = useRef<HTMLInputElement>(null);
  const folder = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button
        title="A run, a Jepsen history, OpenTelemetry spans or a ShiViz log"
        onClick={() => pick(files.current)}
      >
        Open a file
      </Button>
      <button
        type="button"
        className={`${controls['button']} ${styles['folder']}`}
        title="The folder of a Maelstrom or Jepsen run"
        onClick={() => pick(folder.current)}
      >
        Open a folder
      </button>
      <input ref={files} type="file" multiple aria-label="Run file" hidden onChange={open} />
      <input ref={folder} type="file" {...FOLDER} aria-label="Run folder" hidden onChange={open} />
    </>
  );
}

/** React's types lack this attribute, which all browsers support. */
const FOLDER = { webkitdirectory: '' };

function pick(field: HTMLInputElement | null): void {
  field?.click();
  prepareToOpen();
}

function open({ target }: ChangeEvent<HTMLInputElement>): void {
  const files = [...(target.files ?? [])].map((file) => {
    return file.webkitRelativePath ? new File([file], file.webkitRelativePath) : file;
  });
  if (files.length > 0) void openFiles(files);
  // Reset, so that the same file can be chosen again.
  target.value = '';
}
