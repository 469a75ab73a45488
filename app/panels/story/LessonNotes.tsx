/** The end of the story of a user's lesson: its concept, its fix and the ways on. */
import { useStore } from 'zustand';
import { withoutEdits } from '../../../sim-core/spec/spec.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { findFix } from '../../model/run/race.ts';
import { linkToCode } from '../../model/run/students-links.ts';
import { findAssignmentLink } from '../../session/protocol/assignment-link.ts';
import { openVariant } from '../../session/change-run.ts';
import { current } from '../../session/current.ts';
import { Button } from '../../ui/controls/Button.tsx';
import controls from '../../ui/style/controls.module.css';
import { Concept } from './Concept.tsx';
import { Prose } from './Prose.tsx';
import styles from './story.module.css';

export function LessonNotes({ run }: { readonly run: OpenRun }) {
  const forStudents = useStore(current, (state) => state.forStudents);
  const { lesson } = run;
  const fix = findFix(run);
  const assignment = forStudents ? findAssignmentLink(lesson) : null;
  const fixed = assignment === null ? fix?.variant : null;
  return (
    <>
      <Concept lesson={lesson} />
      {fix && (
        <>
          <h3 className={controls['heading']}>{fix.variant ? 'The fix' : 'Is there a fix?'}</h3>
          <p>
            <Prose text={fix.text} />
          </p>
        </>
      )}
      {fix && fixed && (
        <Button data-leaves-story onClick={() => void openVariant(fixed.id, { seed: fix.seed })}>
          See the fix
        </Button>
      )}
      {forStudents && <StudentsWays run={run} assignment={assignment} />}
    </>
  );
}

interface StudentsWaysProps {
  readonly run: OpenRun;
  readonly assignment: string | null;
}

function StudentsWays({ run: { lesson, spec }, assignment }: StudentsWaysProps) {
  const ways = [
    ['Go to the assignment', assignment],
    [
      'Back to the question',
      lesson.hasQuestion ? linkToCode(spec.code ?? '', { ask: true }) : null,
    ],
    ['Open the code in the playground', writeLink({ spec: withoutEdits(spec), view: {} })],
  ] as const;
  return ways.map(
    ([title, href]) =>
      href !== null && (
        <p key={title} className={styles['another']}>
          <a href={href}>{title}</a>
        </p>
      ),
  );
}
