/** Form with the budgets and limits of a search, and a button to sample instead. */
import type { FormEvent, Ref } from 'react';
import { allOf, grouped } from '../../../sim-core/base/numbers-in-words.ts';
import type { SearchOptions } from '../../../sim-core/explore/states/report.ts';
import type { PlainWords } from '../../../sim-core/trace/guide.ts';
import controls from '../../style/controls.module.css';
import type { Configuration } from '../../worker/search-messages.ts';
import { grantedWords } from './answers.ts';
import { limitsOf, optionsOf } from './limits.ts';
import styles from './states.module.css';
import { SEEDS } from './use-tallies.ts';

export interface LimitsProps {
  readonly configuration: Configuration;
  /** Display names of the timers. */
  readonly words: PlainWords | undefined;
  readonly onStates: (options: SearchOptions) => void;
  readonly onSeeds: () => void;
  readonly onChange: () => void;
  /** The selected claim. */
  readonly claim: string;
  /** Ref of the button that starts a search. */
  readonly ref: Ref<HTMLButtonElement>;
}

export function Limits(props: LimitsProps) {
  const { configuration, words, claim, onStates, onSeeds, onChange, ref } = props;
  const limits = limitsOf(configuration, words);
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    onStates(optionsOf(new Map(limits.map(({ name }) => [name, String(form.get(name))]))));
  };
  return (
    <form className={styles['limits']} onSubmit={submit} onChange={onChange}>
      <p className={styles['small']}>{configurationWords(configuration, claim)}</p>
      <fieldset>
        <legend className={controls['hidden']}>Budgets and limits</legend>
        {limits.map(({ name, title, initial, min, max, empty }) => (
          <label key={name}>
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
          {configuration.isSmallest ? 'Run the model checker' : 'Search to this depth'}
        </button>
        <button type="button" className={controls['button']} onClick={onSeeds}>
          {`Run ${grouped(SEEDS)} seeds instead`}
        </button>
      </p>
    </form>
  );
}

function configurationWords(configuration: Configuration, claim: string): string {
  const { isSmallest, nodes, budgets, leftOut } = configuration;
  const why = leftOut[claim];
  return [
    isSmallest
      ? `The minimal model has ${allOf(nodes)}.`
      : `This variant has no minimal model. The full lesson, with ${allOf(nodes)}, can be ` +
        'searched to a fixed depth.',
    ...(why === undefined ? [] : [`This claim is not model-checked. ${why}`]),
    ...grantedWords(configuration),
    ...(budgets.mortal ? [`Only ${allOf(budgets.mortal)} can crash.`] : []),
    'Timeout budgets apply to each timer of each node. The other budgets apply to a whole run.',
  ].join(' ');
}
