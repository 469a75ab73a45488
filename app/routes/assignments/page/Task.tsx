/** The assignment's task and rules, where it comes from, and how to hand it in. */
import { useStore } from 'zustand';
import { listRules, type Assignment } from '../../../../sim-core/conventions/assignment.ts';
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import { course } from '../../../session/course.ts';
import type { LinkedAssignment } from './find-assignment.ts';
import styles from './workbench.module.css';

export interface TaskProps {
  readonly linked: LinkedAssignment;
  readonly assignment: Assignment;
}

export function Task({ linked, assignment }: TaskProps) {
  const { open } = useStore(course);
  const isStep = open?.stops.some(
    ({ kind, name }) => kind === 'assignment' && name === linked.name,
  );
  const { task, roles, source } = assignment;
  const graded = `Only the code of ${formatList(roles.map((role) => `“${role}”`))} is graded.`;
  return (
    <section className={styles['task']} aria-label="Task" tabIndex={0}>
      <p>
        <SafeText text={task} />
      </p>
      <small>
        <SafeText text={[graded, ...listRules(assignment)].join(' ')} />
      </small>
      <small>
        {source && <SafeText text={`The rule is from ${source.replace(/\.$/, '')}. `} />}
        <Origin linked={linked} isStep={isStep === true} />{' '}
        {open && isStep ? (
          <>
            Your code is part of the answers that you hand in from{' '}
            <a href={`#/teach?course=${open.id}`}>the course</a>.
          </>
        ) : (
          'To hand in your code, send your teacher the file or the link.'
        )}
      </small>
    </section>
  );
}

function Origin({
  linked: { name, code },
  isStep,
}: Pick<TaskProps, 'linked'> & { isStep: boolean }) {
  if (code === null) {
    return (
      <>
        See <a href={`#/classics/${name}`}>the lesson</a>.
      </>
    );
  }
  const origin = isStep ? 'your course' : 'a link';
  return <span>{`This assignment comes from ${origin}, not from Lightcone.`}</span>;
}
