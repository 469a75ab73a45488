/** Run file in the Share dialog, with buttons to download it and to open another. */
import { writeRunFile } from '../../../sim-core/spec/write-run-file.ts';
import { player } from '../../session/player.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { CopyField } from './CopyField.tsx';
import { buildLink } from '../../session/build-link.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { OpenFile } from './OpenFile.tsx';
import { save } from '../../ui/page/save.ts';
import styles from './share.module.css';

export function RunFile({ run }: { readonly run: OpenRun }) {
  const text = writeRunFile(buildLink(run, player.getState()), run.title);
  const download = () => save('lightcone-run.json', new Blob([text], { type: 'application/json' }));
  return (
    <>
      <CopyField
        name="File"
        text={text}
        hint="The link’s contents as a file to save, edit or submit."
        rows={10}
      />
      <div className={styles['choices']}>
        <Button onClick={download}>Download lightcone-run.json</Button>
        <OpenFile />
      </div>
    </>
  );
}
