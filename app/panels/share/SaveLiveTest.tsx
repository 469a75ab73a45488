/** “Save as a test”: any run as a Playwright test, with the commands that run it. */
import { writeSavedTest, type SavedRun } from '../../../sim-core/run/live/saved-test.ts';
import { fileName } from '../../ui/page/save.ts';
import { CopyField } from './CopyField.tsx';
import styles from './share.module.css';
import { TestFile } from './TestFile.tsx';

const INSTALL = 'npm install --save-dev ./lightcone-*.tgz @playwright/test';

export function SaveLiveTest(run: SavedRun) {
  const name = fileName([run.spec.scenario, run.spec.variant], 'spec.ts');
  return (
    <div className={styles['way']}>
      <TestFile
        name={name}
        text={writeSavedTest(run)}
        hint="A Playwright test that repeats this run and checks its claims."
        maxRows={12}
      />
      <CopyField
        name="Commands"
        hint="“npm pack” in Lightcone’s folder makes the .tgz file."
        text={`${INSTALL} && npx playwright install chromium\nnpx playwright test ${name}`}
        rows={3}
      />
    </div>
  );
}
