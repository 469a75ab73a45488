/** Where the chance jumps, in words, and what the curve means. */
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
  /** Null: the run goes by steps. */
  readonly chances: Reported<Chances> | null;
  readonly onShow: (events: readonly number[]) => void;
}

export function Jumps({ run, verdict, chances, onShow }: JumpsProps) {
  const report = chances?.report?.runs ? chances.report : null;
  return (
    <div className={styles['told']}>
      <h3 className={controls['heading']}>The luck that mattered</h3>
      {!chances && <p>This run goes by steps: they decide what happens, and luck does not.</p>}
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
                  title="Show it in the diagram"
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
      {/* It takes the focus from a button that is gone. */}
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
    if (isObservation) return 'Every run ended the same way, from whichever moment on.';
    return `${end === 1 ? 'Every' : 'No'} run violated the claim, from whichever moment on.`;
  }
  const course = `The chance is ${percent(start)} at the start, and ${percent(end)} at the end.`;
  if (jumps.length > 0 || !isOver) return course;
  return `${course} No single event moves it by more than sampling explains.`;
}

function meaningWords({ runs }: Chances): string {
  // Two standard errors, where they are greatest.
  const error = Math.ceil(100 / Math.sqrt(runs));
  return (
    `Each point keeps all luck drawn so far, and draws the rest anew ${grouped(runs)} times: ` +
    `±\u00a0${error} points at most, with 95\u00a0% confidence. How long a message or a timer ` +
    'takes is drawn when it begins, so the chance can jump before anything is seen to happen.'
  );
}

function Going({ chances }: { readonly chances: Reported<Chances> }) {
  const { report, isRunning, trouble } = chances;
  if (isRunning) {
    const words = report?.runs ? `${grouped(report.runs)} runs from each moment` : 'Other luck';
    return <Progress words={words} share={null} onStop={chances.stop} />;
  }
  if (trouble || report?.isFinest) return null;
  const more = (): void => chances.begin(4 * Math.max(report?.events ?? 0, FIRST_EVENTS / 4));
  return (
    <p>
      <button type="button" className={controls['button']} onClick={more}>
        {report?.runs ? 'Sharpen the curve' : 'Draw the curve'}
      </button>
    </p>
  );
}
