/** Dialog that exports a counterexample as a test file. */
import { Dialog } from 'radix-ui';
import { Window } from '../../../ui/controls/Window.tsx';
import { fileName, save } from '../../../ui/page/save.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { CopyField } from '../../../panels/share/CopyField.tsx';
import { Button } from '../../../ui/controls/Button.tsx';
import controls from '../../../ui/style/controls.module.css';
import styles from './counterexample.module.css';

export function SaveAsTest({ run, text }: { readonly run: OpenRun; readonly text: string }) {
  const name = fileName([run.spec.scenario, run.spec.variant], 'test.mjs');
  const rows = Math.min(text.split('\n').length, 22);
  return (
    <Dialog.Root>
      <Dialog.Trigger className={controls['button']}>Save as a test</Dialog.Trigger>
      <Window title="Save as a test">
        <div className={styles['test']} data-wide>
          <CopyField
            name="Test"
            hint="The test passes as long as these steps violate the claim."
            text={text}
            rows={rows}
          />
          <Button onClick={() => save(name, text)}>Save as a file</Button>
        </div>
      </Window>
    </Dialog.Root>
  );
}
