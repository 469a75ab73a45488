/** Parameter sweep. Plots the outcome rate of 100 runs for several values of one parameter. */
import { useMemo } from 'react';
import type { RateQuestion } from '../../../sim-core/lesson/question.ts';
import { formatSetting, type NumberParameter } from '../../../sim-core/lesson/lesson.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { countOutcomes } from './count.ts';
import styles from './often.module.css';
import { useOutcomes } from './use-outcomes.ts';

export interface ParameterSweepProps {
  readonly spec: RunSpec;
  readonly often: RateQuestion;
  /** The parameter to sweep. */
  readonly parameter: NumberParameter;
  readonly onChoose: (value: number) => void;
}

const SEEDS = 100;
const VALUES = 9;

export function ParameterSweep({ spec, often, parameter, onChoose }: ParameterSweepProps) {
  const { name } = parameter;
  const values = useMemo(() => sampleValues(parameter), [parameter]);
  const jobs = useMemo(() => {
    return values.map((value) => {
      return { spec: { ...spec, parameters: { ...spec.parameters, [name]: value } }, seeds: SEEDS };
    });
  }, [spec, name, values]);
  const { found, done, of, isRunning, trouble, stop } = useOutcomes(jobs);
  return (
    <>
      <h2>
        <Prose text={often.ask} />
      </h2>
      {isRunning && (
        <p className={styles['running']}>
          <progress value={done} max={of} aria-label="Runs completed" />
          <Button onClick={stop}>Stop</Button>
        </p>
      )}
      {trouble !== null && <p role="alert">{trouble}</p>}
      <ol className={styles['over']} aria-label={`Runs out of 100, by ${parameter.title}`}>
        {values.map((value, index) => {
          const { yes, no } = countOutcomes(found[index] ?? [], often);
          const rate = yes + no === 0 ? 0 : Math.round((100 * yes) / (yes + no));
          return (
            <li key={value}>
              <button
                type="button"
                title={`Show the runs with ${formatSetting(parameter, value)}`}
                onClick={() => onChoose(value)}
              >
                <span className={styles['bar']} style={{ height: `${rate}%` }} />
                <strong>{yes + no === 0 ? '…' : rate}</strong>
                <small>{parameter.choices ? formatSetting(parameter, value) : value}</small>
              </button>
            </li>
          );
        })}
      </ol>
      <p
        className={styles['by']}
      >{`${formatAxisTitle(parameter)}. Choose a bar to see its runs.`}</p>
    </>
  );
}

function formatAxisTitle({ title, unit, choices }: NumberParameter): string {
  return choices ? title : `${title}, in ${unit}`;
}

/** Returns evenly spaced values from the minimum to the maximum, plus the default. */
function sampleValues({ least, most, usual }: NumberParameter): readonly number[] {
  const steps = Math.min(VALUES - 1, most - least);
  const even = Array.from({ length: steps + 1 }, (_, index) => {
    return Math.round(least + (index * (most - least)) / Math.max(1, steps));
  });
  return [...new Set([...even, usual])].sort((a, b) => a - b);
}
