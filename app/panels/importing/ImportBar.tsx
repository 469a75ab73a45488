/** Bar above an imported recording: what was recognised and assumed, and the user's choices. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { count } from '../../../sim-core/base/text/format.ts';
import {
  NO_MODEL,
  type Choices,
  type ModelChoice,
} from '../../../sim-core/formats/imports/source.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { imports } from '../../session/recording/import-state.ts';
import { changeImport } from '../../session/show-recording.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { AssumptionSettings } from './AssumptionSettings.tsx';
import { CycleSentences } from './CycleSentences.tsx';
import { ModelSettings } from './ModelSettings.tsx';
import { PartList } from './PartList.tsx';
import { SecondVerdict } from './SecondVerdict.tsx';
import { StretchSettings } from './StretchSettings.tsx';
import styles from './importing.module.css';
import controls from '../../ui/style/controls.module.css';

export function ImportBar({ run }: { readonly run: OpenRecording }) {
  return (
    <>
      <SummaryBar run={run} />
      <CycleSentences run={run} />
    </>
  );
}

function SummaryBar({ run }: { readonly run: OpenRecording }) {
  const origin = useStore(imports, (state) => state.origin);
  const [isWhole, setWhole] = useState(false);
  const { inputs, model, doubts, parts, skew, stretch }: Choices =
    origin?.run === run ? origin.choices : {};
  const summary = run.recorded?.summary ?? '';
  if (summary === '' && !inputs) return null;
  return (
    <section className={styles['bar']} aria-label="Imported file">
      <div className={styles['summary']} data-whole={isWhole || undefined}>
        <p>
          <SafeText text={summary} />
        </p>
        <Button look="link" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
          {isWhole ? 'Less' : 'More'}
        </Button>
      </div>
      <div className={styles['choices']}>
        <SecondVerdict run={run} />
        {inputs && <InputSelect {...inputs} />}
        {skew && (
          <label title={`The logged times put ${count(skew.spans, 'span')} outside the call.`}>
            <input
              type="checkbox"
              checked={skew.isCorrected}
              onChange={({ target }) => changeImport({ correctSkew: target.checked })}
            />
            Correct clock skew
          </label>
        )}
        {parts && <PartList choice={parts} />}
        {stretch && <StretchSettings run={run} choice={stretch} />}
        {doubts && <AssumptionSettings choice={doubts} />}
        {model?.consistency && <ConsistencySelect {...model.consistency} />}
        {model && (model.offered.length > 0 || model.chosen !== NO_MODEL) && (
          <ModelSettings choice={model} />
        )}
      </div>
    </section>
  );
}

function InputSelect({ chosen, names }: NonNullable<Choices['inputs']>) {
  return (
    <select
      className={controls['field']}
      aria-label="Input"
      value={chosen}
      onChange={({ target }) => changeImport({ input: target.value }, [])}
    >
      {names.map((name) => (
        <option key={name} value={name}>
          {name}
        </option>
      ))}
    </select>
  );
}

function ConsistencySelect({ chosen, offered }: NonNullable<ModelChoice['consistency']>) {
  const title = offered.includes('linearizable') ? 'Consistency' : 'Isolation level';
  return (
    <label>
      <span className={styles['optional']}>{title}</span>
      <select
        aria-label={title}
        className={controls['field']}
        value={chosen}
        onChange={({ target }) => changeImport({ consistency: target.value })}
      >
        {offered.map((level) => (
          <option key={level} value={level}>
            {level.replaceAll('-', ' ')}
          </option>
        ))}
      </select>
    </label>
  );
}
