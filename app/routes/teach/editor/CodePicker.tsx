/** Picks the teacher's own code: one of the playground's drafts, or a file. */
import { useId, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../ui/controls/Button.tsx';
import { drafts, listKept } from '../../playground/drafts.ts';
import { readSourceFile } from '../../../session/protocol/source-file.ts';
import { describeSavedAt, findTitle } from '../../playground/source-text.ts';
import { useOutcome, type CodeChange } from './use-outcome.tsx';
import controls from '../../../ui/style/controls.module.css';
import styles from '../parts/teach.module.css';

export interface CodePickerProps {
  /** Begins the buttons' labels. */
  readonly verb: 'Add' | 'Use';
  readonly label: string;
  readonly change: CodeChange;
  readonly replaces?: string;
}

export function CodePicker({ verb, label, change, replaces }: CodePickerProps) {
  const all = listKept(useStore(drafts));
  const [picked, pick] = useState('');
  const draft = all.find((one) => one.id === picked) ?? all[0];
  const { notice, isBusy, apply } = useOutcome();
  const input = useRef<HTMLInputElement>(null);
  const id = useId();
  const open = async (file: File): Promise<void> => {
    const source = await readSourceFile(file);
    if (source !== null) await apply({ source, replaces }, change);
  };
  return (
    <div>
      <div className={styles['choice']}>
        <label htmlFor={id}>{label}</label>
        <select
          id={id}
          className={controls['field']}
          value={draft?.id ?? ''}
          onChange={({ target }) => pick(target.value)}
        >
          {!draft && <option value="">The playground has no drafts</option>}
          {all.map((one) => (
            <option key={one.id} value={one.id}>
              {`${findTitle(one.source)}, ${describeSavedAt(one.savedAt)}`}
            </option>
          ))}
        </select>
        <Button
          disabled={!draft || isBusy}
          onClick={() => void apply({ source: draft?.source ?? '', replaces }, change)}
        >
          {`${verb} draft`}
        </Button>
        <Button disabled={isBusy} onClick={() => input.current?.click()}>
          {`${verb} a .ts file`}
        </Button>
        <input
          ref={input}
          type="file"
          accept=".ts,.mts,.js,.mjs"
          aria-label={`${label} as a file`}
          hidden
          onChange={({ target }) => {
            const [file] = target.files ?? [];
            if (file) void open(file);
            target.value = '';
          }}
        />
      </div>
      {notice}
    </div>
  );
}
