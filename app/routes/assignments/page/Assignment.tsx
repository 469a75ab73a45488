/** Opens the assignment that a link names. A teacher's code first has to declare it. */
import { useEffect, useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { ASSIGNMENTS } from '../../../../scenarios/assignments/all.ts?data';
import { Fetching } from '../../../ui/controls/Fetching.tsx';
import { closeIdleSandboxes } from '../../../session/client.ts';
import { protocolStore } from '../../../session/protocol-store.ts';
import { packs } from '../../../session/courses/packs.ts';
import { findAssignment, type LinkedAssignment } from './find-assignment.ts';
import { useLesson } from './use-sandbox.ts';
import { Workbench } from './Workbench.tsx';

export interface AssignmentProps {
  readonly query: string;
  /** Renders the page for a link that opens no assignment. */
  readonly refuse: (problem: string) => ReactNode;
}

export function Assignment({ query, refuse }: AssignmentProps) {
  const opened = useStore(packs, (state) => state.opened);
  const found = useMemo(() => findAssignment(query, opened), [query, opened]);
  useEffect(() => closeSandboxes, []);
  if (!found.ok) return refuse(found.error);
  const linked = found.value;
  const { name, code } = linked;
  if (code !== null) return <Own key={`${name} ${code}`} {...{ linked, code, refuse }} />;
  const card = ASSIGNMENTS.find(({ id }) => id === name);
  return card && <Workbench key={name} linked={linked} title={card.title} assignment={card} />;
}

interface OwnProps extends Pick<AssignmentProps, 'refuse'> {
  readonly linked: LinkedAssignment;
  readonly code: string;
}

function Own({ linked, code, refuse }: OwnProps) {
  const lesson = useLesson(code);
  if (!lesson) return <Fetching />;
  if (!lesson.ok) return refuse(`The assignment in this link has an error. ${lesson.error}`);
  const { title, assignment } = lesson.value;
  if (!assignment) return refuse(NO_ASSIGNMENT);
  return <Workbench linked={linked} title={linked.stepTitle ?? title} assignment={assignment} />;
}

const NO_ASSIGNMENT =
  'The code in this link is not an assignment: it does not call sim.assignment.';

/** If the next screen is the playground, it closes the sandboxes that it does not need. */
function closeSandboxes(): void {
  if (protocolStore.getState().status === 'none') closeIdleSandboxes();
}
