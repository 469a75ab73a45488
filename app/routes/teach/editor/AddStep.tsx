/** Form for adding a step of any kind to a course. */
import { useId, useState } from 'react';
import { ASSIGNMENTS } from '../../../../scenarios/assignments/all.ts?data';
import { CARDS } from '../../../../scenarios/cards.ts';
import { CHALLENGES } from '../../../../scenarios/challenges/all.ts';
import { LIVE_CARDS } from '../../../../scenarios/live-cards.ts?data';
import { MODEL_CARDS } from '../../../../scenarios/models/model-cards.ts?data';
import type { LessonCard } from '../../../../sim-core/lesson/lesson.ts';
import { SKETCH_KINDS } from '../../../../sim-core/sketches/notation/sketch.ts';
import type { Step } from '../../../../sim-core/teaching/pack.ts';
import { SET_TITLES } from '../../../../sim-core/teaching/sketch-step.ts';
import { search } from '../../gallery/search.ts';
import { groupByTheme } from '../../../session/themes.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { addRow, updateDraft, type Draft } from './draft.ts';
import { createId, createStepName } from './new-id.ts';
import { addCode } from './code-rows.ts';
import { CodePicker } from './CodePicker.tsx';
import { LinkForm } from './LinkForm.tsx';
import { addSketch, createSet } from './sketch-rows.ts';
import controls from '../../../ui/style/controls.module.css';
import styles from '../parts/teach.module.css';

const LEVELS = [1, 2, 3, 4].map((level) => ({
  title: `Level ${level}`,
  cards: CHALLENGES.filter((card) => card.level === level),
}));

const SYSTEMS = [
  { title: 'Live clusters', cards: LIVE_CARDS },
  { title: 'Models', cards: MODEL_CARDS },
];

const SKETCHES = [
  { title: 'Your own', cards: [{ id: 'typed', title: 'A sketch that you type' }] },
  {
    title: 'Generated',
    cards: SKETCH_KINDS.map((id) => ({ id, title: `A set: ${SET_TITLES[id]}` })),
  },
];

export function AddStep() {
  const id = useId();
  return (
    <section aria-labelledby={`${id}-title`}>
      <h2 id={`${id}-title`}>Add a step</h2>
      <LessonPicker />
      <LinkForm />
      <CodePicker verb="Add" label="Your code" change={(draft, code) => addCode(draft, code, {})} />
      <Picker
        name="Assignment"
        groups={[{ title: 'Built in', cards: ASSIGNMENTS }]}
        onAdd={(assignment) => add({ assignment })}
      />
      <Picker name="System" groups={SYSTEMS} onAdd={(lesson) => add({ lesson })} />
      <Picker name="Challenge" groups={LEVELS} onAdd={(challenge) => add({ challenge })} />
      <Picker name="Sketch" groups={SKETCHES} onAdd={addPickedSketch} />
      <p className={styles['ways']}>
        <Button onClick={() => add({ heading: '' })}>Add a heading</Button>
        <Button onClick={addMultipleChoice}>Add a multiple-choice question</Button>
        <Button onClick={() => add({ question: createStepName(), ask: '' })}>
          Add a free-text question
        </Button>
      </p>
    </section>
  );
}

function LessonPicker() {
  const [query, setQuery] = useState('');
  const id = useId();
  const groups = listLessonGroups(query);
  return (
    <>
      <div className={styles['choice']}>
        <label htmlFor={id}>Search</label>
        <input
          id={id}
          type="search"
          className={controls['field']}
          value={query}
          placeholder="A lesson’s concept or title"
          onChange={({ target }) => setQuery(target.value)}
        />
      </div>
      <Picker key={query} name="Lesson" groups={groups} onAdd={(lesson) => add({ lesson })} />
    </>
  );
}

/** Lists all lessons by topic, or the lessons that match a query, best match first. */
function listLessonGroups(query: string): readonly Group[] {
  if (query.trim() === '') {
    return groupByTheme(CARDS).map(({ title, lessons }) => ({
      title,
      cards: lessons.map(toOption),
    }));
  }
  const cards = search(CARDS, query).found.map(({ lesson }) => toOption(lesson));
  return cards.length > 0 ? [{ title: 'Matches', cards }] : [];
}

function toOption({ id, title, concept }: LessonCard): Group['cards'][number] {
  return { id, title: concept ? `${concept}: ${title}` : title };
}

interface PickerProps {
  /** Label, such as "Lesson". */
  readonly name: string;
  readonly groups: readonly Group[];
  onAdd(id: string): void;
}

interface Group {
  readonly title: string;
  readonly cards: readonly { readonly id: string; readonly title: string }[];
}

function Picker({ name, groups, onAdd }: PickerProps) {
  const [picked, pick] = useState(groups[0]?.cards[0]?.id ?? '');
  const id = useId();
  return (
    <div className={styles['choice']}>
      <label htmlFor={id}>{name}</label>
      <select
        id={id}
        className={controls['field']}
        value={picked}
        onChange={({ target }) => pick(target.value)}
      >
        {groups.length === 0 && <option value="">{`No ${name.toLowerCase()} matches`}</option>}
        {groups.map(({ title, cards }) => (
          <optgroup key={title} label={title}>
            {cards.map((card) => (
              <option key={card.id} value={card.id}>
                {card.title}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
      <Button disabled={picked === ''} onClick={() => onAdd(picked)}>
        Add {name.toLowerCase()}
      </Button>
    </div>
  );
}

function add(step: Step): void {
  updateDraft((draft: Draft) => addRow(draft, step));
}

function addPickedSketch(picked: string): void {
  const kind = SKETCH_KINDS.find((one) => one === picked);
  updateDraft((draft) => addSketch(draft, kind ? createSet({ kind }) : { rows: '' }));
}

function addMultipleChoice(): void {
  const choices = ['', ''];
  add({ question: createStepName(), ask: '', choices, ids: choices.map(createId) });
}
