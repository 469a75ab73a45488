/** Choice of the model that a history is checked against, and of its assumptions. */
import { useState } from 'react';
import type { Json } from '../../../sim-core/base/json.ts';
import { NO_MODEL, type ModelChoice } from '../../../sim-core/formats/imports/source.ts';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import { changeImport } from '../../session/show-recording.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './importing.module.css';
import controls from '../../ui/style/controls.module.css';

export function ModelSettings({ choice }: { readonly choice: ModelChoice }) {
  const { chosen, offered, initial, takesInitial, nilMeansEmpty } = choice;
  const title = chosen === NO_MODEL ? 'Choose a model' : `Model: ${nameModel(chosen)}`;
  return (
    <PopupButton
      button={{ className: controls['button'], children: title }}
      className={styles['settings']}
      aria-label="Model"
      align="end"
    >
      <label>
        Model
        <select
          className={controls['field']}
          value={chosen}
          onChange={({ target }) => {
            changeImport({ model: target.value }, [
              'input',
              'from',
              'until',
              'nilMeansEmpty',
              'assume',
            ]);
          }}
        >
          {[...new Set([...offered, chosen, NO_MODEL])].map((name) => (
            <option key={name} value={name}>
              {name === NO_MODEL ? 'none (draw only)' : nameModel(name)}
            </option>
          ))}
        </select>
      </label>
      {(takesInitial || initial !== undefined) && (
        <InitialField key={JSON.stringify(initial)} initial={initial} />
      )}
      {nilMeansEmpty !== undefined && (
        <label>
          A read of nil means “empty”
          <input
            type="checkbox"
            checked={nilMeansEmpty}
            onChange={({ target }) => changeImport({ nilMeansEmpty: target.checked })}
          />
        </label>
      )}
    </PopupButton>
  );
}

/** One model checks both of Maelstrom's counters. */
function nameModel(name: string): string {
  return name === 'pn-counter' ? 'g-counter or pn-counter' : name;
}

function InitialField({ initial }: { readonly initial: Json | undefined }) {
  const [text, setText] = useState(initial === null ? 'nil' : (JSON.stringify(initial) ?? ''));
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        const value = parseValue(text);
        const field = event.currentTarget.querySelector('input');
        if (value !== undefined) return changeImport({ initial: value });
        field?.setCustomValidity('Enter nil or a JSON value, such as 0, "text" or [1, 2].');
        field?.reportValidity();
      }}
    >
      <label>
        Initial value
        <input
          className={controls['field']}
          value={text}
          onChange={({ target }) => {
            target.setCustomValidity('');
            setText(target.value);
          }}
        />
      </label>
      <Button type="submit">Apply</Button>
    </form>
  );
}

/** Returns undefined for text that is neither `nil` nor JSON. */
function parseValue(text: string): Json | undefined {
  try {
    return text.trim() === 'nil' ? null : (JSON.parse(text) as Json);
  } catch {
    return undefined;
  }
}
