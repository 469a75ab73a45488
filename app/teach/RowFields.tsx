/**
 * Settings of a course step: its run, what it hides, the teacher's note and a question's solution.
 */
import { useState } from 'react';
import { CARDS } from '../../scenarios/cards.ts';
import {
  LONGEST,
  linkOfStep,
  MOST_CHOICES,
  type Hidden,
  type LessonStep,
  type OwnQuestion,
  type Step,
} from '../../sim-core/teaching/pack.ts';
import { change, rewritten, type Row } from './draft.ts';
import { wayOf } from './progress.ts';
import controls from '../style/controls.module.css';
import styles from './teach.module.css';

export function titleOf(step: Step): string {
  if ('heading' in step) return step.heading || 'A heading';
  if ('question' in step) return step.ask || 'A question';
  return wayOf(step)?.title ?? '';
}

export function RowFields({ row }: { readonly row: Row }) {
  const { key, step } = row;
  // A new, blank step starts expanded.
  const [isNew] = useState(() => isBlank(step));
  const set = (next: Step, field: string) => {
    change((draft) => rewritten(draft, { ...row, step: next }), `${key} ${field}`);
  };
  return (
    <details open={isNew}>
      <summary>Text and settings</summary>
      <div className={styles['fields']}>
        {'heading' in step && (
          <Words
            name="Heading"
            maxLength={LONGEST.title}
            value={step.heading}
            onChange={(heading) => set({ ...step, heading }, 'heading')}
          />
        )}
        {'lesson' in step && <RunFields step={step} set={set} />}
        {'question' in step && <QuestionFields row={row} step={step} set={set} />}
        <Words
          name="Your note"
          maxLength={LONGEST.text}
          rows={2}
          value={step.text ?? ''}
          onChange={(text) => {
            const { text: _, ...bare } = step;
            set(text === '' ? bare : { ...step, text }, 'text');
          }}
        />
      </div>
    </details>
  );
}

function isBlank(step: Step): boolean {
  return ('heading' in step && step.heading === '') || ('question' in step && step.ask === '');
}

interface WordsProps {
  readonly name: string;
  readonly value: string;
  readonly maxLength: number;
  /** Omit for a single-line input. */
  readonly rows?: number;
  onChange(value: string): void;
}

function Words({ name, value, maxLength, rows, onChange }: WordsProps) {
  const field = { className: controls['field'], maxLength, value };
  return (
    <label>
      <span>{name}</span>
      {rows === undefined ? (
        <input {...field} onChange={({ target }) => onChange(target.value)} />
      ) : (
        <textarea {...field} rows={rows} onChange={({ target }) => onChange(target.value)} />
      )}
    </label>
  );
}

interface FieldsOf<Kind extends Step> {
  readonly step: Kind;
  set(next: Step, field: string): void;
}

const HIDES: Readonly<Record<Hidden, string>> = {
  text: 'Hide the lesson’s text',
  verdicts: 'Hide the verdicts',
};

function RunFields({ step, set }: FieldsOf<LessonStep>) {
  const variants = CARDS.find(({ id }) => id === step.lesson)?.variants ?? [];
  const { hide = [] } = step;
  const turn = (what: Hidden) => {
    const { hide: _, ...bare } = step;
    const next = hide.includes(what) ? hide.filter((one) => one !== what) : [...hide, what];
    set(next.length === 0 ? bare : { ...bare, hide: next }, `hide ${what}`);
  };
  const vary = (variant: string) => {
    // The fingerprint does not apply to another variant.
    const { fingerprint: _, variant: __, ...bare } = step;
    set(variant === variants[0]?.id ? bare : { ...bare, variant }, 'variant');
  };
  return (
    <div className={styles['choices']}>
      <label>
        <span>Variant</span>
        <select
          className={controls['field']}
          value={step.variant ?? variants[0]?.id}
          onChange={({ target }) => vary(target.value)}
        >
          {variants.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      </label>
      {(['text', 'verdicts'] as const).map((what) => (
        <label key={what} className={styles['check']}>
          <input type="checkbox" checked={hide.includes(what)} onChange={() => turn(what)} />{' '}
          {HIDES[what]}
        </label>
      ))}
      <a href={linkOfStep(step)}>See the run</a>
    </div>
  );
}

interface QuestionFieldsProps extends FieldsOf<OwnQuestion> {
  readonly row: Row;
}

function QuestionFields({ row, step, set }: QuestionFieldsProps) {
  const { choices } = step;
  const { solution = {} } = row;
  const solve = (next: NonNullable<Row['solution']>, field: string) => {
    change((draft) => rewritten(draft, { ...row, solution: next }), `${row.key} ${field}`);
  };
  return (
    <>
      <Words
        name="Question"
        maxLength={LONGEST.ask}
        rows={2}
        value={step.ask}
        onChange={(ask) => set({ ...step, ask }, 'ask')}
      />
      {choices && <ChoiceFields row={row} step={step} set={set} choices={choices} />}
      <Words
        name={choices ? 'Explanation' : 'Model answer'}
        maxLength={LONGEST.text}
        rows={2}
        value={solution.text ?? ''}
        onChange={(text) => {
          const { text: _, ...bare } = solution;
          solve(text === '' ? bare : { ...bare, text }, 'solution');
        }}
      />
    </>
  );
}

interface ChoiceFieldsProps extends QuestionFieldsProps {
  readonly choices: readonly string[];
}

function ChoiceFields({ row, step, set, choices }: ChoiceFieldsProps) {
  const right = row.solution?.choice;
  const choose = (choice: number) => {
    change((draft) => rewritten(draft, { ...row, solution: { ...row.solution, choice } }));
  };
  const remove = (place: number) => {
    const { choice = -1, ...bare } = row.solution ?? {};
    const left = choice < 0 || choice === place ? {} : { choice: choice - Number(choice > place) };
    const next = { ...step, choices: choices.toSpliced(place, 1) };
    change((draft) => rewritten(draft, { ...row, step: next, solution: { ...bare, ...left } }));
  };
  return (
    <fieldset className={styles['question']}>
      <legend>Choices (mark the correct one)</legend>
      {choices.map((text, place) => (
        <div key={place} className={styles['choice']}>
          <input
            type="radio"
            name={`right ${row.key}`}
            aria-label={`Choice ${place + 1} is correct`}
            checked={right === place}
            onChange={() => choose(place)}
          />
          <input
            className={controls['field']}
            aria-label={`Choice ${place + 1}`}
            maxLength={LONGEST.choice}
            value={text}
            onChange={({ target }) => {
              set({ ...step, choices: choices.with(place, target.value) }, `choice ${place}`);
            }}
          />
          <button
            type="button"
            className={controls['icon']}
            aria-label={`Remove choice ${place + 1}`}
            disabled={choices.length <= 2}
            onClick={() => remove(place)}
          >
            ✕
          </button>
        </div>
      ))}
      <button
        type="button"
        className={controls['button']}
        disabled={choices.length >= MOST_CHOICES}
        onClick={() => set({ ...step, choices: [...choices, ''] }, `more ${choices.length}`)}
      >
        Add a choice
      </button>
    </fieldset>
  );
}
