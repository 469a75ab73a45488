/** Dialog that exports a counterexample as a test file. */
import { Dialog } from 'radix-ui';
import { Window } from '../../../ui/controls/Window.tsx';
import { fileName } from '../../../ui/page/save.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { TestFile } from '../../../panels/share/TestFile.tsx';
import controls from '../../../ui/style/controls.module.css';
import styles from './counterexample.module.css';

export function SaveAsTest({ run, text }: { readonly run: OpenRun; readonly text: string }) {
  const name = fileName([run.spec.scenario, run.spec.variant], 'test.mjs');
  return (
    <Dialog.Root>
      <Dialog.Trigger className={controls['button']}>Save as a test</Dialog.Trigger>
      <Window title="Save as a test">
        <div className={styles['test']} data-wide>
          <TestFile
            name={name}
            hint="The test passes as long as these steps violate the claim."
            text={text}
          />
        </div>
      </Window>
    </Dialog.Root>
  );
}
