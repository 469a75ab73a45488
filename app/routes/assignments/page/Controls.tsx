/** The toolbar of an assignment's editor, and the notices about the draft. */
import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { findPackingError, packCode } from '../../../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../../../sim-core/spec/protocol-link.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import { copyText } from '../../../ui/page/clipboard.ts';
import { fileName, save } from '../../../ui/page/save.ts';
import { StorageNotice } from '../../../panels/notices/StorageNotice.tsx';
import playground from '../../playground/playground.module.css';
import { EarlierVersions } from './EarlierVersions.tsx';
import type { LinkedAssignment } from './find-assignment.ts';
import type { StudentFile } from './student-file.ts';
import styles from './workbench.module.css';

export interface ControlsProps {
  readonly file: StudentFile;
  readonly linked: LinkedAssignment;
  readonly title: string;
  readonly source: string;
  readonly isWorking: boolean;
  readonly onGrade: () => void;
}

export function Controls({ file, linked, title, source, isWorking, onGrade }: ControlsProps) {
  const [copy, setCopy] = useState<{ source: string; sentence: string } | null>(null);
  const { replacement } = useStore(file.draft.stored);
  const saveAs = linked.code === null ? linked.name : title.toLowerCase();
  const undo = (): void => {
    file.undoReplacement();
    file.editor.offerFocus();
  };
  return (
    <>
      <div className={playground['bar']} role="group" aria-label="Your code">
        <Button look="primary" data-main title={isWorking ? '' : 'Ctrl+Enter'} onClick={onGrade}>
          {isWorking ? 'Stop' : 'Grade'}
        </Button>
        <Button onClick={() => file.startAgain()}>Start again</Button>
        <span className={playground['space']} />
        <Button onClick={() => save(fileName([saveAs], 'ts'), source)}>Save the file</Button>
        <Button
          onClick={() => void copyLink(source).then((one) => setCopy({ source, sentence: one }))}
        >
          Copy the link
        </Button>
      </div>
      <StorageNotice stored={file.draft} subject="Your code" />
      <div aria-live="polite">
        {copy?.source === source && <Notice>{copy.sentence}</Notice>}
        {replacement && (
          <Notice>
            <SafeText text={replacement.sentence} />{' '}
            <Button look="link" onClick={undo}>
              Undo
            </Button>
          </Notice>
        )}
      </div>
      <VersionNotices file={file} linked={linked} />
      <EarlierVersions file={file} />
    </>
  );
}

async function copyLink(source: string): Promise<string> {
  const error = findPackingError(source);
  if (error !== null) return `${error} Save the file.`;
  const link = new URL(`#/${PROTOCOL_ID}?code=${packCode(source)}&seed=1`, location.href);
  const isCopied = await copyText(link.href);
  return isCopied
    ? 'Copied. The link contains your code.'
    : 'The link could not be copied. Save the file.';
}

function VersionNotices({ file, linked }: Pick<ControlsProps, 'file' | 'linked'>) {
  const { starter, courseLink } = linked;
  const base = useStore(file.base);
  const draft = useStore(file.draft);
  const hasChanged = draft !== null && draft !== starter && (base ?? starter) !== starter;
  return (
    <>
      {courseLink !== null && (
        <Notice>
          This link has other code than your course, so it has a draft of its own.{' '}
          <a href={courseLink}>Open the course’s assignment</a>
        </Notice>
      )}
      {hasChanged && (
        <Notice>
          The starter has changed since you began. Your code is kept, and <em>Grade</em> uses the
          new version. <em>Start again</em> opens the new starter.{' '}
          <Button look="link" onClick={() => file.acceptStarter()}>
            Dismiss
          </Button>
        </Notice>
      )}
    </>
  );
}

function Notice({ children }: { readonly children: ReactNode }) {
  return <p className={styles['notice']}>{children}</p>;
}
