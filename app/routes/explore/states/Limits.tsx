/** Form with the budgets and limits of a search, and buttons for the other kinds of search. */
import { useState, type FormEvent, type MouseEvent, type Ref } from 'react';
import { formatList, formatNumber } from '../../../../sim-core/base/text/format.ts';
import { isMessage } from '../../../../sim-core/lesson/budgets.ts';
import type { Lesson } from '../../../../sim-core/lesson/lesson.ts';
import type { ModelSummary } from '../../../../sim-core/reports/search.ts';
import type { DisplayNames } from '../../../../sim-core/trace/guide.ts';
import { unpackCode } from '../../../../sim-core/spec/protocol-code.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import controls from '../../../ui/style/controls.module.css';
import type { FieldChanges } from '../link/fields.ts';
import type { CheckValues } from './check-link.ts';
import { listAssumptions } from './results.ts';
import { getLimits, TIMEOUTS, type Limit } from './limits.ts';
import styles from './states.module.css';
import { SEEDS } from './use-tallies.ts';

export interface LimitsProps {
  readonly configuration: ModelSummary;
  /** Display names of the timers. */
  readonly words: DisplayNames | undefined;
  readonly lesson: Lesson;
  /** The values that the link sets. The other limits have their defaults. */
  readonly values: CheckValues;
  readonly onStates: () => void;
  readonly onSwarm: () => void;
  /** Null for a lesson, whose *Search harder* is the swarm. */
  readonly onGuided: (() => void) | null;
  readonly onSeeds: () => void;
  readonly onChange: (changes: FieldChanges) => void;
  /** The selected claim. */
  readonly claim: string;
  /** Ref of the button that starts a search. */
  readonly ref: Ref<HTMLButtonElement>;
}

export function Limits(props: LimitsProps) {
  const { configuration, words, lesson, claim, values, onStates, onSeeds, onChange, ref } = props;
  const limits = getLimits(configuration, words);
  // A depth-bounded search never uses symmetry reduction.
  const hasDepth = Number.isFinite(values['depth']);
  // A field keeps its own text, so a reset replaces the fields.
  const [resets, setResets] = useState(0);
  const reset = (): void => {
    onChange(Object.fromEntries(limits.map(({ name }) => [name, null])));
    setResets(resets + 1);
  };
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    onStates();
  };
  const startSwarm = ({ currentTarget }: MouseEvent<HTMLButtonElement>): void => {
    if (currentTarget.form?.reportValidity()) props.onSwarm();
  };
  return (
    <form className={styles['limits']} onSubmit={submit}>
      <p className={styles['small']}>{describeConfiguration(configuration, lesson, claim)}</p>
      <fieldset key={resets}>
        <legend className={controls['hidden']}>Budgets and limits</legend>
        {limits.map((limit) => (
          <LimitField
            key={limit.name}
            limit={limit}
            value={Number(values[limit.name] ?? limit.initial)}
            isHidden={isUnused(limit.name, lesson)}
            onChange={onChange}
          />
        ))}
        {configuration.hasSymmetry && (
          <label className={styles['switch']}>
            <input
              type="checkbox"
              checked={values.symmetry !== 'off' && !hasDepth}
              disabled={hasDepth}
              onChange={({ target }) => onChange({ symmetry: target.checked ? null : 'off' })}
            />
            <span>Symmetry reduction</span>
          </label>
        )}
      </fieldset>
      <p className={styles['ways']}>
        <Button ref={ref} type="submit" look="primary">
          {configuration.isMinimalModel ? 'Run the model checker' : 'Search to this depth'}
        </Button>
        <Button onClick={props.onGuided ?? startSwarm}>Search harder</Button>
        {props.onGuided && <Button onClick={startSwarm}>Run a swarm</Button>}
        <Button onClick={onSeeds}>{`Run ${formatNumber(SEEDS)} seeds instead`}</Button>
        <Button look="link" onClick={reset}>
          Reset the limits
        </Button>
      </p>
    </form>
  );
}

interface LimitFieldProps extends Pick<LimitsProps, 'onChange'> {
  readonly limit: Limit;
  readonly value: number;
  readonly isHidden: boolean;
}

/**
 * The link gets only valid values, and the form cannot start with an invalid one. A typed number is
 * kept even if it equals the default, because a swarm may exceed a default but not a typed limit.
 */
function LimitField({ limit, value, isHidden, onChange }: LimitFieldProps) {
  const { name, title, initial, min, max, empty } = limit;
  const [text, setText] = useState(value === Infinity ? '' : String(value));
  const change = (input: HTMLInputElement): void => {
    setText(input.value);
    const typed = input.value === '' ? Infinity : input.valueAsNumber;
    const isUnset = typed === Infinity && initial === Infinity;
    onChange({ [name]: input.validity.valid && !isUnset ? typed : null });
  };
  return (
    <label hidden={isHidden}>
      <span>{title}</span>
      <input
        type="number"
        className={controls['field']}
        min={min}
        max={max}
        value={text}
        // React skips `onChange` if the user types the same value again.
        onInput={({ currentTarget }) => change(currentTarget)}
        placeholder={empty ?? undefined}
        required={empty === null}
      />
    </label>
  );
}

/** Every script has a budget for the timeouts of its waits, even if its source sets none. */
function isUnused(limit: string, { code }: Lesson): boolean {
  if (code === undefined || (limit !== TIMEOUTS && !limit.endsWith('/wait timeout'))) return false;
  const source = unpackCode(code);
  return limit === TIMEOUTS || (source.ok && !/\btimeout\b/.test(source.value));
}

function describeConfiguration(configuration: ModelSummary, lesson: Lesson, claim: string): string {
  const { isMinimalModel, nodes, budgets, disabled, leftOut } = configuration;
  const timers = disabled.filter((name) => !isMessage(name));
  const except = timers.length > 0 ? `, except that ${formatList(timers)} cannot fire` : '';
  const why = leftOut[claim]?.sentence;
  const values = lesson.parameters.flatMap(({ name, title, unit }) => {
    const value = configuration.parameters?.[name];
    return value === undefined ? [] : `${title} = ${value} ${unit}`.trimEnd();
  });
  return [
    isMinimalModel
      ? `The minimal model has ${formatList(nodes)}.`
      : `This variant has no minimal model. The full lesson, with ${formatList(nodes)}, can be ` +
        'searched to a fixed depth.',
    ...(values.length > 0 ? [`Its parameters are ${formatList(values)}.`] : []),
    ...(why === undefined ? [] : [`This claim is not model-checked. ${why}`]),
    ...listAssumptions(configuration),
    ...(budgets.mortal ? [`Only ${formatList(budgets.mortal)} can crash.`] : []),
    `Timeout budgets apply to each timer of each node${except}.`,
    'The other budgets apply to a whole run.',
  ].join(' ');
}
