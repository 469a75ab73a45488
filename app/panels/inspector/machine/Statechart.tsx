/** A node's statechart at one event, with one tab per part. The live screen has it too. */
import { Tabs } from 'radix-ui';
import { useMemo, useState } from 'react';
import type {
  ExplainedStep,
  StateDiagram,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import type { RunSpec } from '../../../../sim-core/spec/spec.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { findInputRange, partsAfter } from '../../../model/trace-index/changes.ts';
import { listChildViews } from './child-machines.ts';
import { getHighlights } from './highlights.ts';
import { withTimerNames } from './machine-text.ts';
import { MachineDialog } from './MachineDialog.tsx';
import { MachinePlaceholder } from './MachinePlaceholder.tsx';
import { MachineWindow } from './MachineWindow.tsx';
import { findMainPart } from './main-part.ts';
import { findDiagram, useMachines } from './queries.ts';
import styles from './machine.module.css';

export interface StatechartProps {
  readonly spec: RunSpec;
  readonly trace: Trace;
  readonly lane: number;
  /** The node's latest event, or -1 if it has not started. */
  readonly event: number;
  /** The steps whose transitions are highlighted. */
  readonly taken?: readonly ExplainedStep[] | null;
  /** The step of the selected event. Its part is shown, in place of the node's main part. */
  readonly step?: number | undefined;
}

export function Statechart(props: StatechartProps) {
  const { spec, trace, lane, event, step } = props;
  const machines = useMachines(spec);
  // The user's choice of a tab lasts until another node or event is selected.
  const [choice, setChoice] = useState({ subject: '', part: '' });
  if (!machines) return <MachinePlaceholder />;
  const { name: node = '', parts: declared = [] } = trace.nodes[lane] ?? {};
  const running = event < 0 ? [] : partsAfter(trace, event);
  const parts = running.length > 0 ? running.map(({ name }) => name) : declared;
  const subject = `${node} ${step}`;
  const acting = step === undefined ? '' : trace.event(step).part;
  const wanted = choice.subject === subject ? choice.part : acting;
  const part = parts.includes(wanted) ? wanted : findMainPart(machines, node, parts);
  const diagram = findDiagram(machines, node, part);
  const snapshot = event < 0 ? null : trace.stateAt(lane, findInputRange(trace, event).last);
  const isDown = snapshot?.parts.every(({ value }) => value === null);
  const state = running.find(({ name }) => name === part)?.value ?? 'no state';
  const subjectName = part === node ? node : `${node}’s ${part}`;
  const label = `State machine of ${subjectName}: ${isDown ? 'the node is down' : `in ${state}`}`;
  const children = event < 0 ? [] : listChildViews(trace, event);
  return (
    <Tabs.Root
      className={styles['statechart'] ?? ''}
      value={part}
      onValueChange={(name) => setChoice({ subject, part: name })}
    >
      {parts.length > 1 && (
        <Tabs.List className={styles['parts'] ?? ''} aria-label={`Parts of ${node}`}>
          {parts.map((name) => (
            <Tabs.Trigger key={name} value={name}>
              {name}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
      )}
      <Tabs.Content value={part} tabIndex={-1}>
        {diagram && <PartChart {...props} part={part} diagram={diagram} label={label} />}
      </Tabs.Content>
      {children.length > 0 && (
        <ul className={styles['children']} aria-label="Child machines">
          {children.map(({ name, value }, place) => (
            <li key={`${place} ${name}`}>
              {name}: <b>{value}</b>
            </li>
          ))}
        </ul>
      )}
    </Tabs.Root>
  );
}

interface PartChartProps extends StatechartProps {
  readonly part: string;
  readonly diagram: StateDiagram;
  readonly label: string;
}

function PartChart({ trace, event, taken, part, diagram, label }: PartChartProps) {
  const words = trace.data.guide?.words;
  const named = useMemo(() => withTimerNames(diagram, words), [diagram, words]);
  const shown = { diagram: named, lit: getHighlights(trace, event, part, taken ?? []), label };
  return (
    <MachineWindow {...shown} detail="afar">
      <MachineDialog {...shown} />
    </MachineWindow>
  );
}
