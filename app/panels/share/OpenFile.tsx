/** Open button. A browser's picker takes either files or a folder, so a menu offers both. */
import { useRef, useState, type ChangeEvent } from 'react';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import { FOLDER, takeFiles } from './chosen-files.ts';
import { openFiles, prepareToOpen } from './open-file.ts';
import styles from './share.module.css';
import controls from '../../ui/style/controls.module.css';

const Examples = lazyComponent(async () => (await import('./ExampleFiles.tsx')).ExampleFiles, null);

export function OpenFile() {
  const files = useRef<HTMLInputElement>(null);
  const folder = useRef<HTMLInputElement>(null);
  const [isOpen, setOpen] = useState(false);
  const pick = (field: HTMLInputElement | null): void => {
    setOpen(false);
    field?.click();
    prepareToOpen();
  };
  return (
    <>
      <PopupButton
        button={{ className: controls['button'], children: 'Open' }}
        open={isOpen}
        onOpenChange={setOpen}
        className={styles['pickers']}
        aria-label="Open"
        align="end"
      >
        <button type="button" onClick={() => pick(files.current)}>
          Open a file{' '}
          <small>A run, a sketch, a course, answers, a Jepsen history, spans or a log</small>
        </button>
        <button type="button" className={styles['folder']} onClick={() => pick(folder.current)}>
          Open a folder <small>A Maelstrom or Jepsen run, or a class’s submissions</small>
        </button>
        <Examples onChoose={() => setOpen(false)} />
      </PopupButton>
      <input ref={files} type="file" multiple aria-label="Run file" hidden onChange={open} />
      <input ref={folder} type="file" {...FOLDER} aria-label="Run folder" hidden onChange={open} />
    </>
  );
}

function open({ target }: ChangeEvent<HTMLInputElement>): void {
  const files = takeFiles(target);
  if (files.length > 0) void openFiles(files);
}
