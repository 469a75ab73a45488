/** List of the jumps in the probability curve, with an explanation of the curve. */
import { grouped } from '../../../sim-core/base/numbers-in-words.ts';
import type { Chances } from '../../../sim-core/explore/chance.ts';
import controls from '../../style/controls.module.css';
import { lengthWords } from '../../words/wording.ts';
import page from '../explore.module.css';
import type { Explored } from '../explored.ts';
import { Progress } from '../Finding.tsx';
import { percent } from '../percent.ts';
import { jumpSentence } from './jump-words.ts';
import styles from './orders.module.css';
import { FIRST_EVENTS, type Reported } from './use-report.ts';

export interface JumpsProps extends Explored {
  /** Null if the run follows a list of steps. */
  readonly chances: Reported<Chances> | null;
  readonly onShow: (events: readonly number[]) => void;
}

export function Jumps({ run, verdict, chances, onShow }: JumpsProps) {
  const report = chances?.report?.runs ? chances.report : null;
  return (
    <div className={styles['told']}>
      <h3 className={controls['heading']}>Random choices that mattered</h3>
      {!chances && <p>This run follows a fixed list of steps, so it makes no random choices.</p>}
      {chances?.trouble && <p role="alert">{chances.trouble}</p>}
      {report && <p>{courseWords(report, verdict)}</p>}
      {report && report.jumps.length > 0 && (
        <ul className={styles['list']}>
          {report.jumps.map((jump) => (
            <li key={jump.event}>
              <span
                className={styles['jump']}
              >{`${percent(jump.from)} → ${percent(jump.to)}`}</span>
              <p>
                <button
                  type="button"
                  className={styles['when']}
                  title="Show in the diagram"
                  onClick={() => onShow([jump.event])}
                >
                  {`At ${lengthWords(run.trace.at(jump.event))}`}
                </button>
                {`: ${jumpSentence(run, jump)}`}
              </p>
            </li>
          ))}
        </ul>
      )}
      {report?.isExercised && <p className={page['note']}>{meaningWords(report)}</p>}
      {/* Receives the focus when the focused button is removed. */}
      <div
        className={styles['going']}
        tabIndex={-1}
        onClick={({ currentTarget }) => currentTarget.focus({ preventScroll: true })}
      >
        {chances && <Going chances={chances} />}
      </div>
    </div>
  );
}

function courseWords(chances: Chances, { isObservation }: Explored['verdict']): string {
  const { points, jumps, isOver, isExercised } = chances;
  if (!isExercised)
    return 'The claim was not exercised: its premise occurred in none of these runs.';
  const [start = 0, end = 0] = [points[0]?.chance, points.at(-1)?.chance];
  if (points.every(({ chance }) => chance === end)) {
    if (isObservation) return 'Every run ended the same way, from every starting point.';
    return `${end === 1 ? 'Every' : 'No'} run violated the claim, from any starting point.`;
  }
  const course = `The probability starts at ${percent(start)} and ends at ${percent(end)}.`;
  if (jumps.length > 0 || !isOver) return course;
  return `${course} No single event changes it by more than the sampling error.`;
}

function meaningWords({ runs }: Chances): string {
  // Two standard errors in the worst case.
  const error = Math.ceil(100 / Math.sqrt(runs));
  return (
    `Each point keeps the random choices made so far and resamples the rest ${grouped(runs)} ` +
    `times (at most ±\u00a0${error} percentage points, with 95% confidence). A message’s delay ` +
    'or a timer’s length is chosen when it starts, so the probability can jump before anything ' +
    'visible happens.'
  );
}

function Going({ chances }: { readonly chances: Reported<Chances> }) {
  const { report, isRunning, trouble } = chances;
  if (isRunning) {
    const words = report?.runs ? `${grouped(report.runs)} runs from each point` : 'Sampling';
    return <Progress label={words} fraction={null} onStop={chances.stop} />;
  }
  if (trouble || report?.isFinest) return null;
  const more = (): void => chances.begin(4 * Math.max(report?.events ?? 0, FIRST_EVENTS / 4));
  return (
    <p>
      <button type="button" className={controls['button']} onClick={more}>
        {report?.runs ? 'Refine the curve' : 'Draw the curve'}
      </button>
    </p>
  );
}
