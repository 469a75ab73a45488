/**
 * State machines of the event's node, with one tab per part. Shows the current state, the
 * transitions taken and the source of their rules.
 */
import { Tabs } from 'radix-ui';
import { lazy, Suspense, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { NodeChart, StepTaken } from '../../../../sim-core/run/charts.ts';
import { load } from '../../../page/loads.ts';
import { player } from '../../../session/player.ts';
import type { OpenRun } from '../../../run/open-run.ts';
import { useCharts, useSteps } from './answers.ts';
import { chartWords, partsAfter, stepsOf } from '../../../survey/changes.ts';
import { openFold } from '../../../controls/folds.ts';
import { Fold } from '../../../controls/Fold.tsx';
import type { Use } from '../source/find-rule.ts';
import { withTimerNames } from './chart-words.ts';
import { ChartWaits } from './ChartWaits.tsx';
import { ChartWindow } from './ChartWindow.tsx';
import { Enlarged } from './Enlarged.tsx';
import { litAt } from './lit.ts';
import { Taken } from './Taken.tsx';
import { firstToRead, usesIn } from './uses.ts';
import styles from './chart.module.css';

export interface ChartSectionProps {
  readonly run: OpenRun;
  readonly event: number;
}

export default function ChartSection({ run, event }: ChartSectionProps) {
  const { trace, spec } = run;
  const charts = useCharts(spec);
  const playing = useStore(player, (state) => state.playing);
  const steps = useMemo(() => (playing ? [] : stepsOf(trace, event)), [trace, event, playing]);
  const taken = useSteps(spec, steps);
  const node = trace.nodes[trace.lane(event)]?.name ?? '';
  const parts = partsAfter(trace, event).map(({ name }) => name);
  const [chosen, setChosen] = useState<Chosen>({ event: -1, part: '' });
  const acting = trace.event(steps.at(-1) ?? event).part;
  const mine = chosen.event === event ? chosen.part : acting;
  const part = parts.includes(mine) ? mine : (parts[0] ?? '');
  const chart = charts && chartOf(charts, node, part);
  if (!charts) return <ChartWaits />;
  if (!chart) return null;
  return (
    <Tabs.Root value={part} onValueChange={(name) => setChosen({ event, part: name })}>
      {parts.length > 1 && <PartTabs parts={parts} node={node} />}
      <Tabs.Content value={part} tabIndex={-1}>
        <PartChart key={part} run={run} event={event} part={part} chart={chart} taken={taken} />
      </Tabs.Content>
    </Tabs.Root>
  );
}

/** The tab that the user chose. It applies until the event changes. */
interface Chosen {
  readonly event: number;
  readonly part: string;
}

/** An instance such as `watcher#7` uses the state machine of its part. */
function chartOf(charts: readonly NodeChart[], node: string, part: string): NodeChart | null {
  const name = part.split('#')[0];
  return charts.find((one) => one.node === node && one.picture.part === name) ?? null;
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

interface PartChartProps extends ChartSectionProps {
  readonly part: string;
  readonly chart: NodeChart;
  readonly taken: readonly StepTaken[] | null;
}

function PartChart({ run: { trace, protocols }, event, part, chart, taken }: PartChartProps) {
  const { node } = chart;
  const words = trace.data.guide?.words;
  const picture = useMemo(() => withTimerNames(chart.picture, words), [chart, words]);
  const lit = useMemo(() => litAt(trace, event, part, taken ?? []), [trace, event, part, taken]);
  const [asked, setAsked] = useState<Asked>({ event: -1, use: null });
  const state = partsAfter(trace, event).find(({ name }) => name === part)?.value ?? '';
  const label = `State machine of ${node}’s ${part}: in ${chartWords(state)}`;
  const mine = taken?.filter(({ step }) => trace.event(step).part === part) ?? null;
  const use = asked.event === event ? asked.use : firstToRead(usesIn(picture, mine ?? []));
  const ask = (one: Use) => {
    setAsked({ event, use: one });
    openFold('source', true);
  };
  return (
    <>
      <ChartWindow picture={picture} detail="afar" lit={lit} label={label}>
        <Enlarged picture={picture} lit={lit} label={label} />
      </ChartWindow>
      <Taken picture={picture} steps={mine} use={use} onUse={ask} />
      {use && (
        <Fold name="source" title="Source of" of={use.rule} defaultOpen={false}>
          <Suspense fallback={<p className={styles['refused']}>Loading the source …</p>}>
            <RuleSource protocols={protocols} picture={picture} use={use} />
          </Suspense>
        </Fold>
      )}
    </>
  );
}

interface Asked {
  readonly event: number;
  readonly use: Use | null;
}

const RuleSource = lazy(load(() => import('../source/RuleSource.tsx')));
