/** The transitions that an event caused in its node's parts, and the source of their rules. */
import { lazy, Suspense, useState } from 'react';
import { useStore } from 'zustand';
import type { StateDiagram } from '../../../../sim-core/run/display/inspect-machines.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { findInputSteps } from '../../../model/trace-index/changes.ts';
import { player } from '../../../session/player.ts';
import { Fold } from '../../../ui/controls/Fold.tsx';
import { openFold } from '../../../ui/controls/folds.ts';
import { load } from '../../../ui/page/loads.ts';
import type { RuleUse } from '../source/find-rule.ts';
import { withTimerNames } from './machine-text.ts';
import { findDiagram, useMachines, useSteps } from './queries.ts';
import { listRuleUses, pickDefaultRule } from './rule-uses.ts';
import { Transitions } from './Transitions.tsx';
import styles from './machine.module.css';

interface TransitionsSectionProps {
  readonly run: OpenRun;
  readonly event: number;
}

interface RuleChoice {
  readonly event: number;
  readonly diagram: StateDiagram;
  readonly use: RuleUse | null;
}

export function TransitionsSection({ run, event }: TransitionsSectionProps) {
  const { trace, spec, protocols } = run;
  const machines = useMachines(spec);
  const playing = useStore(player, (state) => state.playing);
  const taken = useSteps(spec, playing ? [] : findInputSteps(trace, event));
  const [choice, setChoice] = useState<RuleChoice | null>(null);
  if (!machines || !taken) return <p className={styles['refused']}>Replaying up to this event …</p>;
  const words = trace.data.guide?.words;
  const steps = taken.flatMap((step) => {
    const { node, part } = trace.event(step.step);
    const diagram = findDiagram(machines, node, part);
    return diagram && step.microsteps.length > 0
      ? { step, diagram: withTimerNames(diagram, words) }
      : [];
  });
  const defaults = steps.map(({ step, diagram }) => {
    return { diagram, use: pickDefaultRule(listRuleUses(diagram, [step])) };
  });
  const shown = choice?.event === event ? choice : defaults.findLast(({ use }) => use);
  const showRule = (diagram: StateDiagram, use: RuleUse): void => {
    setChoice({ event, diagram, use });
    openFold('source', true);
  };
  return (
    <>
      <div className={styles['taken']} role="group" aria-label="Transitions taken">
        {steps.length === 0 && <p className={styles['refused']}>{playing ? '…' : 'None.'}</p>}
        {steps.map(({ step, diagram }) => (
          <Transitions
            key={step.step}
            diagram={diagram}
            step={step}
            use={shown?.diagram.part === diagram.part ? shown.use : null}
            onUse={(use) => showRule(diagram, use)}
          />
        ))}
      </div>
      {shown?.use && !words?.isLiteral && (
        <Fold name="source" title="Source of" of={shown.use.rule} defaultOpen={false}>
          <Suspense fallback={<p className={styles['refused']}>Loading the source …</p>}>
            <RuleSource protocols={protocols} diagram={shown.diagram} use={shown.use} />
          </Suspense>
        </Fold>
      )}
    </>
  );
}

const RuleSource = lazy(load(() => import('../source/RuleSource.tsx')));
