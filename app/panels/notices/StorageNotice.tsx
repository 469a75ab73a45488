/** Storage warning, shown if a value cannot be saved or read. It offers a download instead. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../ui/controls/Button.tsx';
import { save } from '../../ui/page/save.ts';
import type { StoredValue } from '../../ui/page/storage.ts';
import styles from './storage-notice.module.css';

export interface StorageNoticeProps {
  readonly stored: Pick<StoredValue<unknown>, 'status'>;
  /** The value's name, as the subject of a sentence: "Your answers". */
  readonly subject: string;
  /** Buttons that save the value as a file. */
  readonly children?: ReactNode;
}

export function StorageNotice({ stored, subject, children }: StorageNoticeProps) {
  const { problem, unreadable } = useStore(stored.status);
  return (
    <>
      {problem !== null && (
        <div role="alert" className={styles['notice']}>
          <p>
            <strong>{`${subject} cannot be saved: browser storage is ${problem}.`}</strong> Unsaved
            changes are lost when you close or reload this tab.
          </p>
          {children}
        </div>
      )}
      {unreadable !== null && (
        <div role="status" className={styles['notice']}>
          <p>
            {`${subject} from an earlier visit cannot be read. The data is damaged, or a newer ` +
              'Lightcone wrote it. It has not been deleted.'}
          </p>
          <SaveButton onClick={() => save('lightcone-unreadable.txt', unreadable)}>
            Save the unreadable data
          </SaveButton>
        </div>
      )}
    </>
  );
}

interface SaveButtonProps {
  readonly children: string;
  onClick(): void;
}

export function SaveButton({ children, onClick }: SaveButtonProps) {
  return <Button onClick={onClick}>{children}</Button>;
}
