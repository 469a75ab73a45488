/** Content of the settings popover. Loaded on first use. */
import { findSteps } from '../../../../sim-core/spec/steps.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { vary } from '../../../session/change-run.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { ThemeSwitch } from '../../../ui/controls/ThemeSwitch.tsx';
import { ParameterControls } from './ParameterControls.tsx';
import { SeedField } from './SeedField.tsx';
import styles from './settings.module.css';

export function SettingsContent({ run: { lesson, spec } }: { readonly run: OpenRun }) {
  // A minimal model has no parameters.
  const hasParameters = lesson.parameters.length > 0 && !findSteps(spec)?.smallest;
  return (
    <>
      <SeedField seed={spec.seed} />
      {hasParameters && (
        <div className={styles['parameters']} role="group" aria-label="Parameters">
          <ParameterControls lesson={lesson} spec={spec} />
          <Button
            disabled={Object.keys(spec.parameters).length === 0}
            onClick={() => void vary(() => ({ parameters: {} }))}
          >
            Reset the parameters
          </Button>
        </div>
      )}
      <div className={styles['theme']}>
        Theme <ThemeSwitch />
      </div>
    </>
  );
}
