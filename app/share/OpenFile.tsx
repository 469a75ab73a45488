/** Button that opens a file picker for a run. */
import { useRef } from 'react';
import { openFile } from './open-file.ts';
import controls from '../style/controls.module.css';

export function OpenFile() {
  const field = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" className={controls['button']} onClick={() => field.current?.click()}>
        Open a file
      </button>
      <input
        ref={field}
        type="file"
        accept=".json,.jsonl,.ndjson,application/json"
        aria-label="Run file"
        hidden
        onChange={({ target }) => {
          const [file] = target.files ?? [];
          if (file) void openFile(file);
          // Reset, so that the same file can be chosen again.
          target.value = '';
        }}
      />
    </>
  );
}
