/** Read-only text field with a copy button. Focusing the field selects its text. */
import { useId, useRef, useState } from 'react';
import { Button } from '../../ui/controls/Button.tsx';
import { copyText } from '../../ui/page/clipboard.ts';
import styles from './share.module.css';
import controls from '../../ui/style/controls.module.css';

export interface CopyFieldProps {
  readonly name: string;
  readonly text: string;
  readonly hint: string;
  readonly rows?: number;
}

export function CopyField({ name, text, hint, rows = 1 }: CopyFieldProps) {
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const [status, setStatus] = useState('');
  const copy = async () => {
    field.current?.select();
    const isCopied = await copyText(text);
    setStatus(isCopied ? 'Copied.' : 'Press Ctrl+C to copy.');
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
      <Button aria-label={`Copy ${name.toLowerCase()}`} onClick={() => void copy()}>
        Copy
      </Button>
      <span role="status" className={styles['hint']}>
        {status}
      </span>
    </div>
  );
}
