/**
 * Form for adding a step to a course: a lesson, a linked run, a challenge, a heading or a question.
 */
import { useId, useState } from 'react';
import { CARDS } from '../../../scenarios/cards.ts';
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import { ok, type Result } from '../../../sim-core/base/result.ts';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import { pickEnd } from '../../../sim-core/spec/spec.ts';
import { resolveLink } from '../../../sim-core/lesson/resolve.ts';
import type { LessonStep, Step } from '../../../sim-core/teaching/pack.ts';
import { search } from '../gallery/search.ts';
import { groupByTheme } from '../../session/themes.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { addRow, updateDraft, type Draft } from './draft.ts';
import { newQuestion } from './merge-drafts.ts';
import { OutdatedRun } from './OutdatedRun.tsx';
import { ErrorNotice } from './ErrorNotice.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './teach.module.css';

const LEVELS = [1, 2, 3, 4].map((level) => ({
  title: `Level ${level}`,
  cards: CHALLENGES.filter((card) => card.level === level),
}));

export function AddStep() {
  const id = useId();
  return (
    <section aria-labelledby={`${id}-title`} className={styles['add']}>
      <h2 id={`${id}-title`}>Add a step</h2>
      <LessonPicker />
      <LinkForm />
      <Picker name="Challenge" groups={LEVELS} onAdd={(challenge) => add({ challenge })} />
      <p className={styles['ways']}>
        <Button onClick={() => add({ heading: '' })}>Add a heading</Button>
        <Button onClick={() => addNew((question) => ({ question, ask: '', choices: ['', ''] }))}>
          Add a multiple-choice question
        </Button>
        <Button onClick={() => addNew((question) => ({ question, ask: '' }))}>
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

/** Adds a run that the teacher has prepared, with its seed, parameters and edits. */
function LinkForm() {
  const [link, setLink] = useState('');
  const [error, setError] = useState<string | null>(null);
  const [lastAdded, setLastAdded] = useState<string | null>(null);
  const id = useId();
  const submit = () => {
    const step = parseStep(link);
    setError(step.ok ? null : step.error);
    setLastAdded(step.ok ? link : null);
    if (!step.ok) return;
    add(step.value);
    setLink('');
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <div className={styles['choice']}>
        <label htmlFor={id}>Link to a run</label>
        <input
          id={id}
          className={controls['field']}
          value={link}
          placeholder="#/store/counter?seed=7"
          onChange={({ target }) => setLink(target.value)}
        />
        <Button type="submit" disabled={link.trim() === ''}>
          Add run
        </Button>
      </div>
      {error !== null && <ErrorNotice sentence={error} />}
      {lastAdded !== null && <OutdatedRun key={lastAdded} link={lastAdded} />}
    </form>
  );
}

function parseStep(text: string): Result<LessonStep> {
  const parsed = parseLink(text);
  if (parsed.ok && parsed.value.spec.code !== undefined) {
    return { ok: false, error: 'A course cannot contain code. Share this link separately.' };
  }
  if (parsed.ok && isLiveId(parsed.value.spec.scenario)) {
    return { ok: false, error: 'A course cannot contain a live run. Share this link separately.' };
  }
  const resolved = parsed.ok ? resolveLink(parsed.value, CARDS) : parsed;
  if (!resolved.ok) return resolved;
  const { spec, fingerprint, format } = resolved.value.link;
  const { scenario: lesson, variant, seed, parameters, interventions } = spec;
  return ok({
    lesson,
    variant,
    seed,
    ...(Object.keys(parameters).length > 0 ? { parameters } : {}),
    ...(interventions.length > 0 ? { interventions } : {}),
    ...pickEnd(spec),
    ...(fingerprint === undefined ? {} : { fingerprint }),
    ...(format === undefined ? {} : { engine: format }),
  });
}

function add(step: Step): void {
  updateDraft((draft: Draft) => addRow(draft, step));
}

function addNew(step: (question: string) => Step): void {
  updateDraft((draft: Draft) => addRow(draft, step(newQuestion(draft))));
}
