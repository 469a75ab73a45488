/** Read-only text field with a copy button. Focusing the field selects its text. */
import { useId, useRef, useState } from 'react';
import { copyText } from '../page/clipboard.ts';
import styles from './share.module.css';
import controls from '../style/controls.module.css';

export interface CopiedProps {
  readonly name: string;
  readonly text: string;
  readonly hint: string;
  readonly rows?: number;
}

export function Copied({ name, text, hint, rows = 1 }: CopiedProps) {
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const [copied, setCopied] = useState('');
  const copy = async () => {
    field.current?.select();
    const taken = await copyText(text);
    setCopied(taken ? 'Copied.' : 'Press Ctrl+C to copy.');
  };
  return (
    <div className={styles['copied']}>
      <label htmlFor={id}>{name}</label>
      <span className={styles['hint']}>{hint}</span>
      <textarea
        ref={field}
        id={id}
        className={controls['field']}
        data-line={rows === 1 || undefined}
        readOnly
        rows={rows}
        wrap={rows === 1 || rows > 3 ? 'off' : 'soft'}
        value={text}
        onFocus={({ target }) => target.select()}
      />
      <button
        type="button"
        className={controls['button']}
        aria-label={`Copy ${name.toLowerCase()}`}
        onClick={() => void copy()}
      >
        Copy
      </button>
      <span role="status" className={styles['hint']}>
        {copied}
      </span>
    </div>
  );
}
