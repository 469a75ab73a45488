/** The storage warning for opened courses. */
import { useStore } from 'zustand';
import { count } from '../../../sim-core/base/text/format.ts';
import { SaveButton, StorageNotice } from '../../panels/notices/StorageNotice.tsx';
import { countUnreadable, packFiles, packs, unsavedPacks } from '../../session/courses/packs.ts';
import { savePack } from './editor/save-course.ts';
import styles from './parts/teach.module.css';

export function PacksNotice() {
  const { opened } = useStore(packs);
  const unreadable = useStore(packFiles, countUnreadable);
  const status = useStore(packFiles.status);
  const unsaved = unsavedPacks();
  return (
    <>
      {(opened.length > 0 || status.unreadable !== null) && (
        <StorageNotice stored={packFiles} subject="Your courses">
          {unsaved.map((pack, index) => (
            <SaveButton key={index} onClick={() => savePack(pack)}>
              {`Save “${pack.title}” as a file`}
            </SaveButton>
          ))}
        </StorageNotice>
      )}
      {unreadable > 0 && (
        <p role="status" className={styles['notice']}>
          {`This version of Lightcone cannot read ${count(unreadable, 'stored course')}. The ` +
            'data has not been deleted.'}
        </p>
      )}
    </>
  );
}
