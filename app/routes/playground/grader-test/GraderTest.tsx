/** For a teacher's assignment: the button that tests its grader, and the report. */
import { useStore } from 'zustand';
import { describeMutation, listProblems } from '../../../../grading/mutants/report.ts';
import { suggestComment, summarizeMutants } from '../../../../grading/mutants/report.ts';
import type { MutantReport, Survivor } from '../../../../grading/mutants/report.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import { closeGraderTest, graderTest, startGraderTest } from './grader-test.ts';
import styles from './grader-test.module.css';

export interface GraderTestProps {
  /** The editor's text. */
  readonly source: string;
  readonly onLine: (line: number) => void;
}

export function GraderTest({ source, onLine }: GraderTestProps) {
  const test = useStore(graderTest);
  const isWorking = test !== null && test.report === null;
  const report = test?.report;
  return (
    <section className={styles['test']} aria-label="Test of the grader">
      <p className={styles['bar']}>
        <Button onClick={() => (isWorking ? closeGraderTest() : void startGraderTest(source))}>
          {isWorking ? 'Stop' : 'Test the grader'}
        </Button>
        <span>{test ? test.progress : 'Does a slightly wrong solution still pass?'}</span>
        {report && (
          <Button look="link" onClick={closeGraderTest}>
            Close the report
          </Button>
        )}
      </p>
      <div role="status" className={styles['report']} tabIndex={report ? 0 : undefined}>
        {report && test.source !== source && (
          <p data-problem>This report is out of date. You have edited the code since.</p>
        )}
        {report?.ok === false && (
          <p data-problem>
            <SafeText text={report.error} />
          </p>
        )}
        {report?.ok && <Report report={report.value} onLine={onLine} />}
      </div>
    </section>
  );
}

function Report({ report, onLine }: { report: MutantReport } & Pick<GraderTestProps, 'onLine'>) {
  const summary = summarizeMutants(report);
  return (
    <>
      {summary && <p>{summary}</p>}
      {listProblems(report).map((problem) => (
        <p key={problem} data-problem>
          <SafeText text={problem} />
        </p>
      ))}
      {report.survivors.length > 0 && (
        <ul aria-label="Surviving mutants">
          {report.survivors.map((survivor, index) => (
            <li key={index}>
              <button type="button" onClick={() => onLine(survivor.line)}>
                <strong>{`Line ${survivor.line}: `}</strong>
                <WithCode text={`${describeMutation(survivor)}.`} />
              </button>
              <Reason survivor={survivor} />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function Reason({ survivor }: { readonly survivor: Survivor }) {
  return (
    <small>
      {survivor.mark === 'unread' && 'The grader gave no mark. '}
      {survivor.reason === null ? (
        <>
          If it is correct, write above its line: <code>{suggestComment(survivor)}</code>
        </>
      ) : (
        <WithCode text={survivor.reason} />
      )}
    </small>
  );
}

/** Shows the text between backticks as code. */
function WithCode({ text }: { readonly text: string }) {
  return text.split('`').map((piece, index) => {
    const safe = <SafeText key={index} text={piece} />;
    return index % 2 === 0 ? safe : <code key={index}>{safe}</code>;
  });
}
