/** What is to be searched, within which budgets; or by seeds instead. */
import type { FormEvent, Ref } from 'react';
import { allOf, grouped } from '../../../sim-core/base/numbers-in-words.ts';
import type { SearchOptions } from '../../../sim-core/explore/states/report.ts';
import controls from '../../style/controls.module.css';
import type { Configuration } from '../../worker/search-messages.ts';
import { grantedWords } from './answers.ts';
import { limitsOf, optionsOf } from './limits.ts';
import styles from './states.module.css';
import { SEEDS } from './use-tallies.ts';

export interface LimitsProps {
  readonly configuration: Configuration;
  readonly onStates: (options: SearchOptions) => void;
  readonly onSeeds: () => void;
  readonly onChange: () => void;
  /** The one that is looked at. */
  readonly claim: string;
  /** Of the button that begins a search. */
  readonly ref: Ref<HTMLButtonElement>;
}

export function Limits({ configuration, claim, onStates, onSeeds, onChange, ref }: LimitsProps) {
  const limits = limitsOf(configuration);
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
        {limits.map(({ name, title, usual, least, most, empty }) => (
          <label key={name}>
            <span>{title}</span>
            <input
              type="number"
              className={controls['field']}
              name={name}
              min={least}
              max={most}
              defaultValue={usual ?? ''}
              placeholder={empty ?? undefined}
              required={empty === null}
            />
          </label>
        ))}
      </fieldset>
      <p className={styles['ways']}>
        <button ref={ref} type="submit" className={controls['primary']}>
          {configuration.isSmallest ? 'Try all states' : 'Search to this depth'}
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
      ? `Its smallest configuration has ${allOf(nodes)}.`
      : 'This variant has no smallest configuration. It can be searched to a depth as the lesson ' +
        `builds it, with ${allOf(nodes)}.`,
    ...(why === undefined ? [] : [`No search of all states judges the claim. ${why}`]),
    ...grantedWords(configuration),
    ...(budgets.mortal ? [`Only ${allOf(budgets.mortal)} can crash.`] : []),
    'Time-outs are counted for each timer of each node, the other budgets for a whole run.',
  ].join(' ');
}
