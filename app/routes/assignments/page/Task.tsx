/** The assignment's task and rules, where it comes from, and how to hand it in. */
import { listRules, type Assignment } from '../../../../sim-core/base/assignment.ts';
import { formatList } from '../../../../sim-core/base/format.ts';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import type { CourseStep } from './CourseStep.tsx';
import type { LinkedAssignment } from './find-assignment.ts';
import styles from './workbench.module.css';

export interface TaskProps {
  readonly linked: LinkedAssignment;
  readonly assignment: Assignment;
  readonly step: CourseStep | null;
}

export function Task({ linked, assignment, step }: TaskProps) {
  const { task, roles, source } = assignment;
  const graded = `Only the code of ${formatList(roles.map((role) => `“${role}”`))} is graded.`;
  return (
    <section className={styles['task']} aria-label="Task" tabIndex={0}>
      <p>
        <SafeText text={task} />
      </p>
      {step?.text && <p>{step.text}</p>}
      <small>
        <SafeText text={[graded, ...listRules(assignment)].join(' ')} />
      </small>
      <small>
        {source && <SafeText text={`The rule is from ${source.replace(/\.$/, '')}. `} />}
        <Origin linked={linked} step={step} />{' '}
        {step ? (
          <>
            <em>Submit</em> in <a href={step.course.href}>the course</a> hands in your code.
          </>
        ) : (
          'To hand in your code, send your teacher the file or the link.'
        )}
      </small>
    </section>
  );
}

function Origin({ linked: { name, code }, step }: Omit<TaskProps, 'assignment'>) {
  if (code === null) {
    return (
      <>
        See <a href={`#/classics/${name}`}>the lesson</a>.
      </>
    );
  }
  const origin = step ? 'your course' : 'a link';
  return <span>{`This assignment comes from ${origin}, not from Lightcone.`}</span>;
}
