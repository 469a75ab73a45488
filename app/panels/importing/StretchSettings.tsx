/** Choice of the stretch of time to show of a long or large file. */
import type { Choices } from '../../../sim-core/formats/imports/source.ts';
import { hasLogicalTime, STEP } from '../../../sim-core/trace/annotations.ts';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { changeImport } from '../../session/show-recording.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './importing.module.css';
import controls from '../../ui/style/controls.module.css';

export interface StretchSettingsProps {
  readonly run: OpenRecording;
  readonly choice: NonNullable<Choices['stretch']>;
}

export function StretchSettings({ run, choice }: StretchSettingsProps) {
  const [unit, micros] = hasLogicalTime(run.trace.data) ? ['step', STEP] : ['second', 1e6];
  return (
    <PopupButton
      button={{ className: controls['button'], children: 'Stretch of time' }}
      className={styles['settings']}
      aria-label="Stretch of time"
      align="end"
    >
      <form
        key={`${choice.from} ${choice.until}`}
        onSubmit={(event) => {
          event.preventDefault();
          const fields = new FormData(event.currentTarget);
          const read = (name: string): number => Math.round(Number(fields.get(name)) * micros);
          changeImport({ from: read('from'), until: read('until') });
        }}
      >
        {(['from', 'until'] as const).map((name) => (
          <label key={name}>
            {`${name === 'from' ? 'From' : 'Until'} ${unit}`}
            <input
              className={controls['field']}
              name={name}
              type="number"
              min={0}
              step="any"
              required
              defaultValue={choice[name] / micros}
            />
          </label>
        ))}
        <p>{`The file ends at ${unit} ${choice.total / micros}.`}</p>
        <Button type="submit">Show</Button>
      </form>
    </PopupButton>
  );
}
