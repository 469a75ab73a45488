/** Menu content for choosing the run to compare with. */
import { useEffect, useRef, useState } from 'react';
import type { ComponentProps, FormEvent, ReactNode } from 'react';
import { useStore } from 'zustand';
import { ok, type Result } from '../../../sim-core/base/result.ts';
import { isLiveId, isLiveSpec, listVariantBugs } from '../../../sim-core/lesson/live.ts';
import { formatIntervention } from '../editing/offers/format-intervention.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { compareWith, stopComparing } from '../../session/compare/comparison.ts';
import { current } from '../../session/current.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { parseSeed, seedAfter } from '../../session/seeds.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { parseComparedLink } from './pasted.ts';
import type { ComparedSpec } from '../../session/compared-spec.ts';
import styles from './menu.module.css';
import controls from '../../ui/style/controls.module.css';

export interface CompareChoicesProps {
  readonly run: OpenRun;
  readonly onChosen: () => void;
}

export function CompareChoices({ run, onChosen }: CompareChoicesProps) {
  const isComparing = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  const container = useRef<HTMLDivElement>(null);
  // Focus the first control. The menu opened before this component loaded and found nothing to
  // focus.
  useEffect(() => container.current?.querySelector<HTMLElement>('button, input')?.focus(), []);
  const choose = (compared: ComparedSpec): void => {
    onChosen();
    void compareWith(compared);
  };
  return (
    <div ref={container} className={styles['choices']}>
      <Variants run={run} onChoose={choose} />
      <WithoutEdits run={run} onChoose={choose} />
      <Seed key={run.spec.seed} run={run} onChoose={choose} />
      <LinkChoice run={run} onChoose={choose} />
      {isComparing && <Stop onStop={onChosen} />}
    </div>
  );
}

interface ChoiceProps {
  readonly run: OpenRun;
  readonly onChoose: (compared: ComparedSpec) => void;
}

function Group({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div role="group" aria-label={title} className={styles['group']}>
      <h2 className={controls['heading']}>{title}</h2>
      {children}
    </div>
  );
}

/** A live cluster has a variant for each set of bugs. Most of these sets are of no interest. */
function isWorthComparing(other: string, own: string): boolean {
  const bugs = listVariantBugs(other);
  const present = listVariantBugs(own);
  const lacksOne = bugs.length === present.length - 1 && bugs.every((id) => present.includes(id));
  return bugs.length <= 1 || lacksOne;
}

function Variants({ run: { lesson, variant }, onChoose }: ChoiceProps) {
  const others = lesson.variants.filter(
    ({ id }) => id !== variant.id && (!isLiveId(lesson.id) || isWorthComparing(id, variant.id)),
  );
  if (others.length === 0) return null;
  return (
    <Group title="Another variant, same seed">
      {others.map(({ id, title }) => (
        <Button
          key={id}

          onClick={() => onChoose({ variant: id })}
        >
          {title}
        </Button>
      ))}
    </Group>
  );
}

/** Of a live run's actions, only the latest are offered. */
const MAX_ACTIONS = 12;

/** Offers the same run without all of its edits, or without one of them. */
function WithoutEdits({ run: { spec, links, trace }, onChoose }: ChoiceProps) {
  const { interventions, variant } = spec;
  if (interventions.length === 0) return null;
  const renderChoice = (words: string, remaining: typeof interventions, key: string) => (
    <Button
      key={key}

      onClick={() => onChoose({ variant, interventions: remaining })}
    >
      {words}
    </Button>
  );
  return (
    <Group title="The same run, without">
      {interventions.length > 1 && renderChoice(`All ${interventions.length} changes`, [], 'all')}
      {interventions.slice(isLiveSpec(spec) ? -MAX_ACTIONS : 0).map((one, index) => {
        const words = formatIntervention(one, links, trace);
        const remaining = interventions.filter((other) => other !== one);
        return renderChoice(words, remaining, `${index} ${words}`);
      })}
    </Group>
  );
}

function Seed({ run: { spec }, onChoose }: ChoiceProps) {
  const read = (typed: string): Result<ComparedSpec> => {
    const seed = parseSeed(typed);
    return seed.ok ? ok({ variant: spec.variant, seed: seed.value }) : seed;
  };
  const field = { inputMode: 'numeric', defaultValue: seedAfter(spec.seed) } as const;
  return (
    <TextChoice title="Another seed" what="seed" field={field} read={read} onChoose={onChoose} />
  );
}

function LinkChoice({ run: { spec }, onChoose }: ChoiceProps) {
  const read = (typed: string) => parseComparedLink(typed, spec);
  const field = { placeholder: 'paste its link', spellCheck: false };
  return (
    <TextChoice
      title={`Any run of this ${isLiveSpec(spec) ? 'system' : 'lesson'}`}
      what="link"
      field={field}
      read={read}
      onChoose={onChoose}
    />
  );
}

interface TextChoiceProps extends Pick<ChoiceProps, 'onChoose'> {
  readonly title: string;
  readonly what: 'seed' | 'link';
  readonly field: ComponentProps<'input'>;
  readonly read: (typed: string) => Result<ComparedSpec>;
}

/** Text field that names the other run. Invalid input shows an error message. */
function TextChoice({ title, what, field, read, onChoose }: TextChoiceProps) {
  const [problem, setProblem] = useState('');
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const compared = read(String(new FormData(event.currentTarget).get(what)));
    if (compared.ok) onChoose(compared.value);
    else setProblem(compared.error);
  };
  return (
    <Group title={title}>
      <form className={styles['row']} onSubmit={submit} noValidate>
        <input
          className={controls['field']}
          name={what}
          aria-label={`${what === 'seed' ? 'Seed' : 'Link'} of the other run`}
          autoComplete="off"
          {...field}
        />
        <button
          type="submit"
          aria-label={`Compare with this ${what}`}
          className={controls['button']}
        >
          Compare
        </button>
      </form>
      {problem !== '' && (
        <p role="alert" className={styles['wrong']}>
          <SafeText text={problem} />
        </p>
      )}
    </Group>
  );
}

function Stop({ onStop }: { readonly onStop: () => void }) {
  return (
    <Button
      onClick={() => {
        onStop();
        stopComparing();
      }}
    >
      Stop comparing
    </Button>
  );
}
