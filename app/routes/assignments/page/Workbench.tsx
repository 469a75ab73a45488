/** An assignment in the playground's layout: the task and the editor, beside the run or result. */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { Assignment } from '../../../../sim-core/conventions/assignment.ts';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import { Section } from '../../../ui/failures/Section.tsx';
import type { GradingRequest } from '../../../worker/assignment-messages.ts';
import { EditorFrame } from '../../playground/EditorFrame.tsx';
import { PlaygroundLayout } from '../../lab/playground/PlaygroundLayout.tsx';
import { isSourceFile } from '../../../session/protocol/source-file.ts';
import { Controls } from './Controls.tsx';
import type { LinkedAssignment } from './find-assignment.ts';
import { listErrors } from './list-errors.ts';
import { Outcome, type SelectedEvent } from './Outcome.tsx';
import { StudentFile } from './student-file.ts';
import { Task } from './Task.tsx';
import { useGrading } from './use-grading.ts';
import { useOwnRun } from './use-sandbox.ts';

export interface WorkbenchProps {
  readonly linked: LinkedAssignment;
  readonly title: string;
  readonly assignment: Assignment;
}

export function Workbench(props: WorkbenchProps) {
  const { linked, title, assignment } = props;
  const [request, setRequest] = useState<GradingRequest | null>(null);
  const grade = (source: string): void => setRequest(toRequest(linked, source));
  const [file] = useState(() => new StudentFile(linked, assignment.task, grade));
  const source = useStore(file.draft) ?? linked.starter;
  const [seed, setSeed] = useState<number | null>(null);
  const own = useOwnRun(source, seed);
  const grading = useGrading(request);
  const isOutdated = request !== null && request.source !== source;
  const [selected, setSelected] = useState<SelectedEvent | null>(null);
  const errors = useMemo(
    () => listErrors(own, isOutdated ? null : grading, assignment.roles),
    [own, isOutdated, grading, assignment],
  );
  const status = useStatus(file);
  usePage(file);
  const isWorking = grading?.status === 'working';
  const editor = (
    <EditorFrame
      {...{ editor: file.editor, source, errors, status }}
      areErrorsFresh={own.source === source}
      selected={selected?.event ?? null}
      line={selected?.source === source ? selected.line : 0}
    >
      <Task {...props} />
      <Controls
        {...{ file, linked, title, source, isWorking }}
        onGrade={() => (isWorking ? setRequest(null) : grade(source))}
      />
    </EditorFrame>
  );
  return (
    <PlaygroundLayout
      parent={<a href="#/assignments">Assignments</a>}
      title={<SafeText text={title} />}
      editor={editor}
    >
      <Section name="The result" about={grading ?? own}>
        <Outcome
          {...{ own, request, grading, isOutdated, roles: assignment.roles }}
          onSeed={setSeed}
          onSelect={setSelected}
        />
      </Section>
    </PlaygroundLayout>
  );
}

function toRequest({ name, starter, code }: LinkedAssignment, source: string): GradingRequest {
  return {
    assignment: code === null ? { id: name } : { source: starter, isTrusted: false },
    source,
  };
}

function useStatus({ draft, isPreview }: StudentFile): string {
  const isSaved = useStore(draft) !== null;
  const canSave = useStore(draft.status, ({ problem }) => problem === null);
  return isSaved && canSave && !isPreview ? 'Saved in this browser.' : 'Edits run as you type.';
}

/** Starts the editor, and takes Ctrl+Enter and dropped source files from the whole page. */
function usePage(file: StudentFile): void {
  useEffect(() => file.start(), [file]);
  useEffect(() => {
    // On a touch screen, the focus would open a keyboard over the task.
    const isFree = document.activeElement === document.body;
    if (isFree && matchMedia('(pointer: fine)').matches) file.editor.offerFocus();
    const controller = new AbortController();
    const { signal } = controller;
    const onDrop = (event: DragEvent): void => {
      const dropped = event.dataTransfer?.files[0];
      if (event.defaultPrevented || !dropped || !isSourceFile(dropped)) return;
      event.preventDefault();
      void file.openFile(dropped);
    };
    const onKey = (event: KeyboardEvent): void => {
      const isGrade = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
      if (!isGrade || event.defaultPrevented || event.target instanceof HTMLAnchorElement) return;
      event.preventDefault();
      file.grade();
    };
    document.addEventListener('drop', onDrop, { signal });
    document.addEventListener('keydown', onKey, { signal });
    return () => controller.abort();
  }, [file]);
}
