/**
 * Settings of a course step: its run, what it hides, the teacher's note and a question's solution.
 */
import { useState } from 'react';
import { CARDS } from '../../../../scenarios/cards.ts';
import { isLiveId } from '../../../../sim-core/lesson/live.ts';
import {
  asksQuestion,
  HIDEABLE,
  MAX_LENGTHS,
  type HiddenSection,
  type LessonStep,
  type ProtocolStep,
  type CustomQuestion,
  type Step,
} from '../../../../sim-core/teaching/pack.ts';
import { getStepTarget, RUN_CARDS } from '../../../session/courses/targets.ts';
import { linkToRun } from './answer-links.ts';
import { ChoiceFields } from './ChoiceFields.tsx';
import { CodeFields } from './CodeFields.tsx';
import { drafts, updateDraft, replaceRow, type Row } from './draft.ts';
import { SketchFields } from './SketchFields.tsx';
import { TextField } from './TextField.tsx';
import controls from '../../../ui/style/controls.module.css';
import styles from '../parts/teach.module.css';

export function getStepTitle(step: Step): string {
  if ('heading' in step) return step.heading || 'A heading';
  if ('question' in step) return step.ask || 'A question';
  const { title = '', note = '' } = getStepTarget(step, drafts.getState().draft.id) ?? {};
  return note === '' ? title : `${title} (${note})`;
}

export function RowFields({ row }: { readonly row: Row }) {
  const { key, step } = row;
  // A new, blank step starts expanded.
  const [isNew] = useState(() => isBlank(step));
  const set = (next: Step, field: string) => {
    updateDraft((draft) => replaceRow(draft, { ...row, step: next }), `${key} ${field}`);
  };
  return (
    <details open={isNew}>
      <summary>Text and settings</summary>
      <div className={styles['fields']}>
        {'heading' in step && (
          <TextField
            name="Heading"
            maxLength={MAX_LENGTHS.title}
            value={step.heading}
            onChange={(heading) => set({ ...step, heading }, 'heading')}
          />
        )}
        {'lesson' in step && <RunFields step={step} set={set} />}
        {'source' in step && <CodeFields row={row} step={step} />}
        {('lesson' in step || 'protocol' in step) && <AskField step={step} set={set} />}
        {'sketch' in step && <SketchFields step={step} set={set} />}
        {'question' in step && <QuestionFields row={row} step={step} set={set} />}
        <TextField
          name="Your note"
          maxLength={MAX_LENGTHS.text}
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
  if ('rows' in step) return step.rows === '';
  return ('heading' in step && step.heading === '') || ('question' in step && step.ask === '');
}

interface StepFieldsProps<Kind extends Step> {
  readonly step: Kind;
  set(next: Step, field: string): void;
}

const HIDE_LABELS: Readonly<Record<HiddenSection, string>> = {
  text: 'Hide the lesson’s text',
  verdicts: 'Hide the verdicts',
};

function RunFields({ step, set }: StepFieldsProps<LessonStep>) {
  const variants = RUN_CARDS.find(({ id }) => id === step.lesson)?.variants ?? [];
  // A live cluster has no text, and always shows its verdicts.
  const sections = isLiveId(step.lesson) ? [] : HIDEABLE;
  const { hide = [] } = step;
  const toggle = (section: HiddenSection) => {
    const { hide: _, ...bare } = step;
    const next = hide.includes(section)
      ? hide.filter((one) => one !== section)
      : [...hide, section];
    set(next.length === 0 ? bare : { ...bare, hide: next }, `hide ${section}`);
  };
  const setVariant = (variant: string) => {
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
          onChange={({ target }) => setVariant(target.value)}
        >
          {variants.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      </label>
      {sections.map((section) => (
        <label key={section} className={styles['check']}>
          <input
            type="checkbox"
            checked={hide.includes(section)}
            onChange={() => toggle(section)}
          />{' '}
          {HIDE_LABELS[section]}
        </label>
      ))}
      <a href={linkToRun(step)}>See the run</a>
    </div>
  );
}

/** Switches a lesson between its question and the view of its link, which the step keeps. */
function AskField({ step, set }: StepFieldsProps<LessonStep | ProtocolStep>) {
  const { view, explore, interventions = [], ends } = step;
  // Only the sandbox knows whether other code has a question.
  const hasQuestion =
    'lesson' in step ? CARDS.some(({ id }) => id === step.lesson) : view?.ask !== undefined;
  if (!view || !hasQuestion || explore || interventions.length > 0 || ends !== undefined)
    return null;
  const asks = asksQuestion(step);
  const toggle = () => {
    const { stage, ...others } = view;
    set({ ...step, view: { ...(stage === 'intro' ? others : view), ask: !asks } }, 'ask');
  };
  return (
    <label className={styles['check']}>
      <input type="checkbox" checked={asks} onChange={toggle} /> Ask the lesson’s question instead
      of showing the run
    </label>
  );
}

interface QuestionFieldsProps extends StepFieldsProps<CustomQuestion> {
  readonly row: Row;
}

function QuestionFields({ row, step, set }: QuestionFieldsProps) {
  const { choices } = step;
  const { solution = {} } = row;
  const solve = (next: NonNullable<Row['solution']>, field: string) => {
    updateDraft((draft) => replaceRow(draft, { ...row, solution: next }), `${row.key} ${field}`);
  };
  return (
    <>
      <TextField
        name="Question"
        maxLength={MAX_LENGTHS.ask}
        rows={2}
        value={step.ask}
        onChange={(ask) => set({ ...step, ask }, 'ask')}
      />
      {choices && <ChoiceFields row={{ ...row, step }} />}
      <TextField
        name={choices ? 'Explanation' : 'Model answer'}
        maxLength={MAX_LENGTHS.text}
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
