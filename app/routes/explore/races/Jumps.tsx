/** List of the jumps in the probability curve, with an explanation of the curve. */
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import controls from '../../../ui/style/controls.module.css';
import type { ProbabilityCurve } from '../../../../sim-core/reports/sample.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import page from '../explore.module.css';
import type { ExploreTarget } from '../target.ts';
import { Progress } from '../Finding.tsx';
import { formatPercent } from '../percent.ts';
import { describeJump, listChanges, type CurveChange } from './jump-text.ts';
import styles from './orders.module.css';
import { FIRST_EVENTS, type ReportState } from './use-report.ts';
import { formatRoundedTime } from '../../../../sim-core/base/time.ts';

export interface JumpsProps extends ExploreTarget {
  /** Null if the run follows a list of steps. */
  readonly chances: ReportState<ProbabilityCurve> | null;
  readonly onShow: (events: readonly number[]) => void;
}

export function Jumps({ run, verdict, chances, onShow }: JumpsProps) {
  const report = chances?.report?.runs ? chances.report : null;
  return (
    <div className={styles['told']}>
      <h3 className={controls['heading']}>Random choices that mattered</h3>
      {!chances && <p>This run follows a fixed list of steps, so it makes no random choices.</p>}
      {chances?.trouble && <p role="alert">{chances.trouble}</p>}
      {report && <p>{describeCurve(report, verdict)}</p>}
      {report && report.jumps.length > 0 && (
        <ul className={styles['list']}>
          {listChanges(report).map((change, index) => (
            <Change
              key={change.jump?.event ?? `drift ${index}`}
              run={run}
              change={change}
              onShow={onShow}
            />
          ))}
        </ul>
      )}
      {report?.isExercised && <p className={page['note']}>{explainSampling(report)}</p>}
      {/* Receives the focus when the focused button is removed. */}
      <div
        className={styles['going']}
        tabIndex={-1}
        onClick={({ currentTarget }) => currentTarget.focus({ preventScroll: true })}
      >
        {chances && <SamplingProgress chances={chances} />}
      </div>
    </div>
  );
}

interface ChangeProps extends Pick<JumpsProps, 'run' | 'onShow'> {
  readonly change: CurveChange;
}

function Change({ run, change: { from, to, jump }, onShow }: ChangeProps) {
  return (
    <li>
      <span className={styles['jump']}>{`${formatPercent(from)} → ${formatPercent(to)}`}</span>
      {jump ? (
        <p>
          <button
            type="button"
            className={styles['when']}
            title="Show in the diagram"
            onClick={() => onShow([jump.event])}
          >
            {`At ${formatRoundedTime(run.trace.at(jump.event))}`}
          </button>
          {`: ${describeJump(run, jump)}`}
        </p>
      ) : (
        <p className={page['note']}>The samples cannot attribute this change to one event.</p>
      )}
    </li>
  );
}

function describeCurve(
  chances: ProbabilityCurve,
  { isObservation }: ExploreTarget['verdict'],
): string {
  const { points, jumps, isOver, isExercised } = chances;
  if (!isExercised)
    return 'The claim was not exercised: its premise occurred in none of these runs.';
  const start = points[0]?.chance ?? 0;
  const end = points.at(-1)?.chance ?? 0;
  if (points.every(({ chance }) => chance === end)) {
    if (isObservation) return 'Every run ended the same way, from every starting point.';
    return `${end === 1 ? 'Every' : 'No'} run violated the claim, from any starting point.`;
  }
  const summary =
    `The probability starts at ${formatPercent(start)} ` + `and ends at ${formatPercent(end)}.`;
  if (jumps.length > 0 || !isOver) return summary;
  return `${summary} No single event changes it by more than the sampling error.`;
}

function explainSampling({ runs }: ProbabilityCurve): string {
  // Two standard errors in the worst case.
  const error = Math.ceil(100 / Math.sqrt(runs));
  return (
    'For each point, the run is replayed to that moment and continued at random ' +
    `${formatNumber(runs)} times. The margin of error is at most ${error} percentage points ` +
    '(95% confidence). A message’s delay or a timer’s length is chosen when it starts, so the ' +
    'probability can jump before anything visible happens.'
  );
}

function SamplingProgress({ chances }: { readonly chances: ReportState<ProbabilityCurve> }) {
  const { report, isRunning, trouble } = chances;
  if (isRunning) {
    const words = report?.runs ? `${formatNumber(report.runs)} runs from each point` : 'Sampling';
    return <Progress label={words} fraction={null} onStop={chances.stop} />;
  }
  if (trouble || report?.isFinest) return null;
  const more = (): void => chances.begin(4 * Math.max(report?.events ?? 0, FIRST_EVENTS / 4));
  return (
    <p>
      <Button onClick={more}>{report?.runs ? 'Refine the curve' : 'Draw the curve'}</Button>
    </p>
  );
}
