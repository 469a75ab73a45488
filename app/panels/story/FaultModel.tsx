/** The fault model of a fixed or correct variant: what it tolerates, and what it assumes. */
import { CARDS } from '../../../scenarios/cards.ts';
import { capitalise, count } from '../../../sim-core/base/text/format.ts';
import { describeTolerance } from '../../../sim-core/lesson/words/describe-tolerance.ts';
import { OURS, type Assumption } from '../../../sim-core/lesson/fault-model.ts';
import type { Tolerance } from '../../../sim-core/lesson/tolerance.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { formatClaimName } from '../../model/text/claim-text.ts';
import { Prose } from './Prose.tsx';
import styles from './fault-model.module.css';

export interface FaultModelProps {
  /** Any run of the lesson. */
  readonly run: OpenRun;
  readonly variant: string;
  /** Takes one line until it is opened, to leave room for a figure. */
  readonly isCollapsed?: boolean;
}

export function FaultModel({ run, variant, isCollapsed = false }: FaultModelProps) {
  const tolerance = run.tolerates?.[variant];
  if (!tolerance) return null;
  const { assumptions } = tolerance;
  const counted = count(assumptions.length, 'assumption');
  return (
    <div role="group" aria-label="Fault model" className={styles['model']}>
      {!isCollapsed && <Guarantees run={run} tolerance={tolerance} />}
      {(isCollapsed || assumptions.length > 0) && (
        <details>
          <summary>
            {isCollapsed ? `Fault model: what it tolerates, and ${counted}` : counted}
          </summary>
          {isCollapsed && <Guarantees run={run} tolerance={tolerance} />}
          <ul>
            {assumptions.map((assumption, index) => (
              <li key={index}>
                <Prose text={assumption.sentence} />{' '}
                <small>
                  {describeScope(assumption, run)} <LessonLink run={run} about={assumption} />
                </small>
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  );
}

/** Links to the lesson about an assumption, unless that lesson is open. */
export function LessonLink({ run, about }: { readonly run: OpenRun; readonly about: Assumption }) {
  const card = CARDS.find(({ id }) => id === about.lesson && id !== run.lesson.id);
  return card && <a href={`#/${card.id}`}>{`Lesson: ${card.title}`}</a>;
}

function Guarantees({ run, tolerance }: { readonly run: OpenRun; readonly tolerance: Tolerance }) {
  const describeClaim = (claim: string): string => {
    const info = run.lesson.claims.find(({ name }) => name === claim);
    const sentence = run.trace.data.guide?.guarantees?.[claim] ?? info?.sentence ?? claim;
    if (info?.kind !== 'never') return sentence;
    const absence = run.trace.data.guide?.didNotHappen?.[claim];
    return absence ?? `Never: ${sentence}`;
  };
  const second = tolerance.main === 'safety' ? 'progress' : 'safety';
  return ([tolerance.main, second] as const).map((guarantee) => {
    const text = describeTolerance(tolerance, guarantee, describeClaim);
    return (
      text && (
        <p key={guarantee}>
          <strong>{capitalise(guarantee)}:</strong> <Prose text={text} />
        </p>
      )
    );
  });
}

function describeScope({ neededFor, claims = [], source }: Assumption, run: OpenRun): string {
  const names = run.verdicts.filter(({ claim }) => claims.includes(claim)).map(formatClaimName);
  const isNamed = names.length > 0 && names.length === claims.length;
  const scope = isNamed ? ` (“${names.join('”, “')}”)` : '';
  const origin = source === OURS ? 'Lightcone’s own assumption' : `Source: ${source}`;
  return `Needed for ${neededFor}${scope}. ${origin}.`;
}
