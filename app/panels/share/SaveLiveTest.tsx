/** “Save as a test”: any run as a Playwright test, with the commands that run it. */
import { useEffect, useState } from 'react';
import type { Result } from '../../../sim-core/base/result.ts';
import type { Accidents } from '../../../sim-core/run/live/accidents.ts';
import { writeSavedTest, type SavedRun } from '../../../sim-core/run/live/saved-test.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { requestAccidents } from '../../session/client.ts';
import { Fetching } from '../../ui/controls/Fetching.tsx';
import { useReportError } from '../../ui/failures/Section.tsx';
import { fileName } from '../../ui/page/save.ts';
import { CopyField } from './CopyField.tsx';
import styles from './share.module.css';
import { TestFile } from './TestFile.tsx';

const INSTALL = 'npm install --save-dev ./lightcone-*.tgz @playwright/test';

export function SaveLiveTest(run: SavedRun) {
  const accidents = useAccidents(run.spec);
  if (!accidents) return <Fetching />;
  if (!accidents.ok) return <p role="alert">{accidents.error}</p>;
  const name = fileName([run.spec.scenario, run.spec.variant], 'spec.ts');
  return (
    <div className={styles['way']}>
      <TestFile
        name={name}
        text={writeSavedTest(run, accidents.value)}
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

/** Returns null until the worker has answered for this spec. */
function useAccidents(spec: RunSpec): Result<Accidents> | null {
  const [known, setKnown] = useState<{ spec: RunSpec; answer: Result<Accidents> } | null>(null);
  const fail = useReportError();
  useEffect(() => {
    const pending = requestAccidents(spec);
    pending.answer.then((answer) => setKnown({ spec, answer })).catch(fail);
    return () => pending.stop();
  }, [spec, fail]);
  return known?.spec === spec ? known.answer : null;
}
