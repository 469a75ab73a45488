/** Settings of a step with sketches: a typed text, or the kind, level, size and seed of a set. */
import { useId, useMemo, useState } from 'react';
import { MAX_SEED } from '../../../../sim-core/base/random/rng.ts';
import { LEVEL_NAMES, LEVELS } from '../../../../sim-core/sketches/notation/dice.ts';
import { stampReading } from '../../../../sim-core/sketches/notation/link.ts';
import { MAX_SKETCH_LENGTH } from '../../../../sim-core/sketches/notation/rows.ts';
import { SKETCH_KINDS } from '../../../../sim-core/sketches/notation/sketch.ts';
import { MAX_LENGTHS, MAX_SET_SIZE } from '../../../../sim-core/teaching/pack.ts';
import type { SketchSet, SketchSetStep } from '../../../../sim-core/teaching/pack.ts';
import type { SketchStep, TypedSketchStep } from '../../../../sim-core/teaching/pack.ts';
import { listSketchTexts, SET_TITLES } from '../../../../sim-core/teaching/sketch-step.ts';
import { generateSet, poseSketch } from '../../../../sim-core/teaching/sketch-texts.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import { PrintButtons } from '../sketches/PrintButtons.tsx';
import { linkToSketch } from './answer-links.ts';
import { chooseSetSeed } from './sketch-rows.ts';
import { TextField } from './TextField.tsx';
import controls from '../../../ui/style/controls.module.css';
import styles from '../parts/teach.module.css';
import rowStyles from './rows.module.css';

interface FieldsProps<Kind extends SketchStep> {
  readonly step: Kind;
  set(next: SketchStep, field: string): void;
}

export function SketchFields({ step, set }: FieldsProps<SketchStep>) {
  const { title: _, ...untitled } = step;
  return (
    <>
      <TextField
        name="Title of the step"
        maxLength={MAX_LENGTHS.title}
        value={step.title ?? ''}
        onChange={(title) => set(title === '' ? untitled : { ...step, title }, 'title')}
      />
      {'rows' in step ? <TypedFields step={step} set={set} /> : <SetFields step={step} set={set} />}
    </>
  );
}

function TypedFields({ step, set }: FieldsProps<TypedSketchStep>) {
  const { reading, ...unstamped } = step;
  const { rows } = step;
  const posed = useMemo(() => poseSketch(rows, { reading }), [rows, reading]);
  const id = useId();
  return (
    <>
      <div>
        <label htmlFor={id}>
          <span>Rows</span>
        </label>
        <textarea
          id={id}
          className={`${controls['field']} ${rowStyles['sketch']}`}
          aria-describedby={`${id}-mistake`}
          rows={Math.min(12, Math.max(4, rows.split('\n').length))}
          wrap="off"
          spellCheck={false}
          autoCapitalize="off"
          maxLength={MAX_SKETCH_LENGTH}
          placeholder={'P: a>m1 b\nQ: c d<m1'}
          value={rows}
          onChange={({ target }) =>
            set({ ...unstamped, rows: target.value, ...stampReading(target.value) }, 'rows')
          }
        />
        <p id={`${id}-mistake`} role="status" className={rowStyles['mistake']}>
          {!posed.ok && rows !== '' && <SafeText text={posed.error} />}
        </p>
      </div>
      <p className={styles['ways']}>
        <a href={linkToSketch(step, 0)}>{rows === '' ? 'See examples' : 'See the sketch'}</a>
        {posed.ok && <PrintButtons step={step} hasSolutions />}
      </p>
    </>
  );
}

function SetFields({ step, set }: FieldsProps<SketchSetStep>) {
  const { kind, level, count, seed } = step.generate;
  const change = (fields: Partial<SketchSet>): void => {
    const generate = generateSet({ ...step.generate, ...fields });
    set({ ...step, generate }, Object.keys(fields).join());
  };
  return (
    <>
      <div className={styles['choices']}>
        <Select
          name="Kind"
          options={SKETCH_KINDS}
          describe={(one) => SET_TITLES[one]}
          value={kind}
          onChange={(one) => change({ kind: one })}
        />
        <Select
          name="Level"
          options={LEVELS}
          describe={(one) => LEVEL_NAMES[one]}
          value={level}
          onChange={(one) => change({ level: one })}
        />
        <Select
          name="Sketches"
          options={SIZES}
          value={count}
          onChange={(one) => change({ count: one })}
        />
        <SeedField seed={seed} onChange={(one) => change({ seed: one })} />
      </div>
      <p className={styles['ways']}>
        <Button onClick={() => change({ seed: chooseSetSeed() })}>Generate others</Button>
        {listSketchTexts(step).map((_, index) => (
          <a key={index} href={linkToSketch(step, index)}>{`Sketch ${index + 1}`}</a>
        ))}
        <PrintButtons step={step} hasSolutions />
      </p>
    </>
  );
}

const SIZES = Array.from({ length: MAX_SET_SIZE }, (_, index) => index + 1);

interface SelectProps<Value> {
  readonly name: string;
  readonly options: readonly Value[];
  readonly value: Value;
  describe?(value: Value): string;
  onChange(value: Value): void;
}

function Select<Value extends string | number>(props: SelectProps<Value>) {
  const { name, options, value, describe = String, onChange } = props;
  return (
    <label>
      <span>{name}</span>
      <select
        className={controls['field']}
        value={value}
        onChange={({ target }) => onChange(options[target.selectedIndex] ?? value)}
      >
        {options.map((option) => (
          <option key={option} value={option}>
            {describe(option)}
          </option>
        ))}
      </select>
    </label>
  );
}

/** The set changes when the user leaves the field, so that no digit on the way generates one. */
function SeedField({ seed, onChange }: { readonly seed: number; onChange(seed: number): void }) {
  const [typed, setTyped] = useState<string | null>(null);
  const commit = (): void => {
    if (typed && Number(typed) !== seed) onChange(Math.min(Number(typed), MAX_SEED));
    setTyped(null);
  };
  return (
    <label>
      <span>Seed</span>
      <input
        className={controls['field']}
        inputMode="numeric"
        size={10}
        value={typed ?? seed}
        onChange={({ target }) => setTyped(target.value.replace(/\D/g, ''))}
        onBlur={commit}
        onKeyDown={({ key }) => key === 'Enter' && commit()}
      />
    </label>
  );
}
