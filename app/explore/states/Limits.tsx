/** Form with the budgets and limits of a search, and a button to sample instead. */
import type { FormEvent, Ref } from 'react';
import { formatList, formatNumber } from '../../../sim-core/base/format.ts';
import type { SearchOptions } from '../../../sim-core/explore/states/report.ts';
import { isMessage } from '../../../sim-core/lesson/budgets.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import type { DisplayNames } from '../../../sim-core/trace/guide.ts';
import { unpackCode } from '../../../sim-core/spec/protocol-code.ts';
import controls from '../../style/controls.module.css';
import type { ModelSummary } from '../../worker/search-messages.ts';
import { listAssumptions } from './results.ts';
import { getLimits, parseLimits } from './limits.ts';
import styles from './states.module.css';
import { SEEDS } from './use-tallies.ts';

export interface LimitsProps {
  readonly configuration: ModelSummary;
  /** Display names of the timers. */
  readonly words: DisplayNames | undefined;
  readonly lesson: Lesson;
  readonly onStates: (options: SearchOptions) => void;
  readonly onSeeds: () => void;
  readonly onChange: () => void;
  /** The selected claim. */
  readonly claim: string;
  /** Ref of the button that starts a search. */
  readonly ref: Ref<HTMLButtonElement>;
}

export function Limits(props: LimitsProps) {
  const { configuration, words, lesson, claim, onStates, onSeeds, onChange, ref } = props;
  const limits = getLimits(configuration, words);
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    onStates(parseLimits(new Map(limits.map(({ name }) => [name, String(form.get(name))]))));
  };
  return (
    <form className={styles['limits']} onSubmit={submit} onChange={onChange}>
      <p className={styles['small']}>{describeConfiguration(configuration, lesson, claim)}</p>
      <fieldset>
        <legend className={controls['hidden']}>Budgets and limits</legend>
        {limits.map(({ name, title, initial, min, max, empty }) => (
          <label key={name} hidden={isUnused(name, lesson)}>
            <span>{title}</span>
            <input
              type="number"
              className={controls['field']}
              name={name}
              min={min}
              max={max}
              defaultValue={initial ?? ''}
              placeholder={empty ?? undefined}
              required={empty === null}
            />
          </label>
        ))}
      </fieldset>
      <p className={styles['ways']}>
        <button ref={ref} type="submit" className={controls['primary']}>
          {configuration.isMinimalModel ? 'Run the model checker' : 'Search to this depth'}
        </button>
        <button type="button" className={controls['button']} onClick={onSeeds}>
          {`Run ${formatNumber(SEEDS)} seeds instead`}
        </button>
      </p>
    </form>
  );
}

/** Every script has a budget for the timeouts of its waits, even if its source sets none. */
function isUnused(limit: string, { code }: Lesson): boolean {
  if (code === undefined || !/\/wait timeout$|\*$/.test(limit)) return false;
  const source = unpackCode(code);
  return limit.endsWith('*') || (source.ok && !/\btimeout\b/.test(source.value));
}

function describeConfiguration(configuration: ModelSummary, lesson: Lesson, claim: string): string {
  const { isMinimalModel, nodes, budgets, disabled, leftOut } = configuration;
  const timers = disabled.filter((name) => !isMessage(name));
  const except = timers.length > 0 ? `, except that ${formatList(timers)} cannot fire` : '';
  const why = leftOut[claim];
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
