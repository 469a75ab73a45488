/** The earlier versions of a student's code, which they can open or delete. */
import { useStore } from 'zustand';
import { count } from '../../../../sim-core/base/text/format.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import controls from '../../../ui/style/controls.module.css';
import type { EarlierCode } from '../stored-code.ts';
import type { StudentFile } from './student-file.ts';
import styles from './workbench.module.css';

const CAUSES: Readonly<Record<EarlierCode['cause'], string>> = {
  tab: 'Written in another tab',
  replacement: 'Replaced as a whole',
  edit: 'Before an edit removed text',
};

export function EarlierVersions({ file }: { readonly file: StudentFile }) {
  const { source: current, earlier } = useStore(file.draft.stored);
  if (earlier.length === 0) return null;
  return (
    <>
      {earlier.some(({ cause }) => cause === 'tab') && (
        <p role="status" className={styles['notice']}>
          Two tabs changed this code at the same time. The other text is under{' '}
          <em>Earlier versions</em>.
        </p>
      )}
      <details className={styles['earlier']}>
        <summary>{`Earlier versions (${earlier.length})`}</summary>
        <ul>
          {earlier.map(({ source, cause }, index) => {
            const name = <span className={controls['hidden']}>{` version ${index + 1}`}</span>;
            return (
              <li key={source}>
                <span>{`${CAUSES[cause]}, ${count(source.split('\n').length, 'line')}`}</span>
                <Button look="link" onClick={() => file.openEarlier(source)}>
                  Open{name}
                </Button>
                <Button look="link" onClick={() => file.draft.deleteEarlier(source)}>
                  Delete{name}
                </Button>
                <code>{findOwnLine(source, current ?? '')}</code>
              </li>
            );
          })}
        </ul>
      </details>
    </>
  );
}

/** Returns the first line that the current code lacks, to tell the versions apart. */
function findOwnLine(source: string, current: string): string {
  const lines = new Set(current.split('\n'));
  return source.split('\n').find((line) => !lines.has(line) && line.trim() !== '') ?? '';
}
