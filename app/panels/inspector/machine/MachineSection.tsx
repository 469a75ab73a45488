/**
 * State machines of the event's node, with one tab per part. Shows the current state, the
 * transitions taken and the source of their rules.
 */
import { Tabs } from 'radix-ui';
import { lazy, Suspense, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { NodeMachine, ExplainedStep } from '../../../../sim-core/run/inspect-machines.ts';
import { load } from '../../../ui/page/loads.ts';
import { player } from '../../../session/player.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { useMachines, useSteps } from './queries.ts';
import { formatState, partsAfter, findInputSteps } from '../../../model/trace-index/changes.ts';
import { openFold } from '../../../ui/controls/folds.ts';
import { Fold } from '../../../ui/controls/Fold.tsx';
import type { RuleUse } from '../source/find-rule.ts';
import { withTimerNames } from './machine-text.ts';
import { MachinePlaceholder } from './MachinePlaceholder.tsx';
import { MachineWindow } from './MachineWindow.tsx';
import { MachineDialog } from './MachineDialog.tsx';
import { getHighlights } from './highlights.ts';
import { Transitions } from './Transitions.tsx';
import { pickDefaultRule, listRuleUses } from './rule-uses.ts';
import styles from './machine.module.css';

export interface MachineSectionProps {
  readonly run: OpenRun;
  readonly event: number;
}

export default function MachineSection({ run, event }: MachineSectionProps) {
  const { trace, spec } = run;
  const machines = useMachines(spec);
  const playing = useStore(player, (state) => state.playing);
  const steps = useMemo(
    () => (playing ? [] : findInputSteps(trace, event)),
    [trace, event, playing],
  );
  const taken = useSteps(spec, steps);
  const node = trace.nodes[trace.lane(event)]?.name ?? '';
  const parts = partsAfter(trace, event).map(({ name }) => name);
  const [chosen, setChosen] = useState<TabChoice>({ event: -1, part: '' });
  const acting = trace.event(steps.at(-1) ?? event).part;
  const mine = chosen.event === event ? chosen.part : acting;
  const part = parts.includes(mine) ? mine : (parts[0] ?? '');
  const machine = machines && findMachine(machines, node, part);
  if (!machines) return <MachinePlaceholder />;
  if (!machine) return null;
  return (
    <Tabs.Root value={part} onValueChange={(name) => setChosen({ event, part: name })}>
      {parts.length > 1 && <PartTabs parts={parts} node={node} />}
      <Tabs.Content value={part} tabIndex={-1}>
        <PartMachine
          key={part}
          run={run}
          event={event}
          part={part}
          machine={machine}
          taken={taken}
        />
      </Tabs.Content>
    </Tabs.Root>
  );
}

/** The tab that the user chose. It applies until the event changes. */
interface TabChoice {
  readonly event: number;
  readonly part: string;
}

/** An instance such as `watcher#7` uses the state machine of its part. */
function findMachine(
  machines: readonly NodeMachine[],
  node: string,
  part: string,
): NodeMachine | null {
  const name = part.split('#')[0];
  return machines.find((one) => one.node === node && one.diagram.part === name) ?? null;
}

function PartTabs({ parts, node }: { readonly parts: readonly string[]; readonly node: string }) {
  return (
    <Tabs.List className={styles['parts'] ?? ''} aria-label={`Parts of ${node}`}>
      {parts.map((name) => (
        <Tabs.Trigger key={name} value={name}>
          {name}
        </Tabs.Trigger>
      ))}
    </Tabs.List>
  );
}

interface PartMachineProps extends MachineSectionProps {
  readonly part: string;
  readonly machine: NodeMachine;
  readonly taken: readonly ExplainedStep[] | null;
}

function PartMachine({ run: { trace, protocols }, event, part, machine, taken }: PartMachineProps) {
  const { node } = machine;
  const words = trace.data.guide?.words;
  const diagram = useMemo(() => withTimerNames(machine.diagram, words), [machine, words]);
  const lit = useMemo(
    () => getHighlights(trace, event, part, taken ?? []),
    [trace, event, part, taken],
  );
  const [choice, setChoice] = useState<RuleChoice>({ event: -1, use: null });
  const state = partsAfter(trace, event).find(({ name }) => name === part)?.value ?? '';
  const label = `State machine of ${node}’s ${part}: in ${formatState(state)}`;
  const mine = taken?.filter(({ step }) => trace.event(step).part === part) ?? null;
  const use =
    choice.event === event ? choice.use : pickDefaultRule(listRuleUses(diagram, mine ?? []));
  const showRule = (one: RuleUse) => {
    setChoice({ event, use: one });
    openFold('source', true);
  };
  return (
    <>
      <MachineWindow diagram={diagram} detail="afar" lit={lit} label={label}>
        <MachineDialog diagram={diagram} lit={lit} label={label} />
      </MachineWindow>
      <Transitions diagram={diagram} steps={mine} use={use} onUse={showRule} />
      {use && !words?.isLiteral && (
        <Fold name="source" title="Source of" of={use.rule} defaultOpen={false}>
          <Suspense fallback={<p className={styles['refused']}>Loading the source …</p>}>
            <RuleSource protocols={protocols} diagram={diagram} use={use} />
          </Suspense>
        </Fold>
      )}
    </>
  );
}

interface RuleChoice {
  readonly event: number;
  readonly use: RuleUse | null;
}

const RuleSource = lazy(load(() => import('../source/RuleSource.tsx')));
