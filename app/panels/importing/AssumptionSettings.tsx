/** The assumptions that would settle an unknown verdict, and those that the user has made. */
import { capitalise } from '../../../sim-core/base/text/format.ts';
import { ASSUMPTIONS, type Assumption } from '../../../sim-core/checkers/claims/assumptions.ts';
import type { DoubtChoice } from '../../../sim-core/formats/imports/source.ts';
import { changeImport } from '../../session/show-recording.ts';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import styles from './importing.module.css';
import controls from '../../ui/style/controls.module.css';

export function AssumptionSettings({ choice }: { readonly choice: DoubtChoice }) {
  const { assumed, offered } = choice;
  const names = [...new Set([...assumed, ...offered])];
  if (names.length === 0) return null;
  const toggle = (name: Assumption, isAssumed: boolean): void => {
    changeImport({
      assume: isAssumed ? [...assumed, name] : assumed.filter((one) => one !== name),
    });
  };
  const title = assumed.length > 0 ? `Assume: ${assumed.join(', ')}` : 'Assume…';
  return (
    <PopupButton
      button={{ className: controls['button'], children: title }}
      className={styles['settings']}
      aria-label="Assumptions"
      align="end"
    >
      {names.map((name) => (
        <label key={name}>
          {capitalise(ASSUMPTIONS[name])} ({name})
          <input
            type="checkbox"
            checked={assumed.includes(name)}
            onChange={({ target }) => toggle(name, target.checked)}
          />
        </label>
      ))}
    </PopupButton>
  );
}
