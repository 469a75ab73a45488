/**
 * Inspector panel. Shows the selected verdict and event: its details, its causes, its effect on the
 * node, and the available edits.
 */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { hasStatechart } from '../../model/run/diagram-settings.ts';
import { Section } from '../../ui/failures/Section.tsx';
import { EditActions } from '../editing/EditActions.tsx';
import { Interventions } from '../editing/Interventions.tsx';
import { clearSelection, inspectedEvent, player } from '../../session/player.ts';
import { hasSpec, isEditable, type OpenRecording, type OpenRun } from '../../model/run/open-run.ts';
import { AboutEvent } from './about/AboutEvent.tsx';
import { MachinePlaceholder } from './machine/MachinePlaceholder.tsx';
import { Fold } from '../../ui/controls/Fold.tsx';
import { VerdictDetails } from './VerdictDetails.tsx';
import { NodeState } from './NodeState.tsx';
import { describeEvent } from '../../model/text/sentences.ts';
import { findTerms } from '../../model/text/terms.ts';
import { formatKind } from '../../model/text/format-data.ts';
import { isClassic } from '../code/is-classic.ts';
import { LazyProtocolSource } from '../code/LazyProtocolSource.tsx';
import { Why } from './Why.tsx';
import { getContent } from '../../../sim-core/trace/annotations.ts';
import { hasNodeStates } from '../../session/tabs.ts';
import { formatTraceTime } from '../../model/text/trace-time.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './inspector.module.css';
import controls from '../../ui/style/controls.module.css';
import { describeLine } from '../../../sim-core/base/source-line.ts';

export function Inspector({ run }: { readonly run: OpenRecording }) {
  const { trace } = run;
  const openRun = hasSpec(run) ? run : null;
  const index = useStore(player, (state) => inspectedEvent(state, trace));
  const hasSelection = useStore(player, (state) => state.selected !== null);
  const isPinned = useStore(player, (state) => state.isPinned);
  const isAboutVerdict = useStore(player, ({ claim, lane }) => claim !== null && lane === null);
  if (index < 0 || index >= trace.length) return null;
  const node = trace.nodes[trace.lane(index)];
  const chart = openRun && <Chart run={openRun} event={index} />;
  return (
    <div className={styles['inspector']} data-recorded={run.recorded ? '' : undefined}>
      {!isAboutVerdict && (
        <div className={styles['chart']} data-large={isPinned || undefined}>
          {chart}
        </div>
      )}
      <Section name="The event" about={index}>
        <VerdictDetails run={run} />
        <Head run={run} event={index} />
        {isEditable(run) && <EditActions run={run} event={index} />}
      </Section>
      <div className={styles['folds']}>
        {isAboutVerdict && chart}
        <Section name="The event details" about={index}>
          <AboutEvent run={run} event={index} />
        </Section>
        <Fold name="why" title="Why?" defaultOpen about={index}>
          <Why run={run} event={index} />
        </Fold>
        {node && openRun && (
          <Fold name="transitions" title="Transitions" defaultOpen={hasSelection} about={index}>
            <TransitionsSection run={openRun} event={index} />
          </Fold>
        )}
        {openRun && isClassic(openRun.lesson.id) && (
          <Fold name="source" title="Source of" of="the protocol" defaultOpen={false} about={index}>
            <LazyProtocolSource lessonId={openRun.lesson.id} />
          </Fold>
        )}
        {node && hasNodeStates(trace) && (
          <Fold name="context" title="State of" of={node.name} defaultOpen about={index}>
            <NodeState run={run} event={index} />
          </Fold>
        )}
      </div>
      {openRun && <Interventions run={openRun} />}
    </div>
  );
}

/**
 * Loaded lazily, because the state machine view and its layout engine are large and the space-time
 * diagram does not need them.
 */
const MachineSection = lazyComponent(
  async () => (await import('./machine/MachineSection.tsx')).MachineSection,
  <MachinePlaceholder />,
);
const TransitionsSection = lazyComponent(
  async () => (await import('./machine/TransitionsSection.tsx')).TransitionsSection,
  null,
);

function Chart({ run, event }: { readonly run: OpenRun; readonly event: number }) {
  const { trace } = run;
  const followed = useStore(player, ({ selected, lane, isPinned }) =>
    selected === null || isPinned ? lane : null,
  );
  const hasSelection = useStore(player, ({ selected, lane }) => (selected ?? lane) !== null);
  const lane = followed ?? trace.lane(event);
  if (!hasStatechart(run, lane)) return null;
  return (
    <Fold
      name="chart"
      title="State machine of"
      of={trace.nodes[lane]?.name ?? ''}
      landmark="Chart"
      defaultOpen={hasSelection}
      about={event}
    >
      <MachineSection run={run} lane={lane} />
    </Fold>
  );
}

interface HeadProps {
  readonly run: OpenRecording;
  readonly event: number;
}

function Head({ run, event: index }: HeadProps) {
  const { trace } = run;
  const line = (hasSpec(run) ? run.lines : trace.data.annotations?.line)?.[index] ?? 0;
  const hasSelection = useStore(player, (state) => state.selected !== null);
  const clearable = useStore(
    player,
    ({ selected, claim, lane }) => (selected ?? claim ?? lane) !== null,
  );
  const event = trace.event(index);
  const sentence = describeEvent(trace, index);
  const content = getContent(trace.data);
  // Brackets in a log line or in a span's name are part of that text.
  const isQuoted = content === 'spans' || (run.recorded !== null && event.kind === 'note');
  return (
    <>
      <div className={styles['head']}>
        <h2 className={controls['heading']}>{hasSelection ? 'Selected event' : 'Last event'}</h2>
        {clearable && (
          <Button
            look="link"
            aria-label="Clear selection"
            title="Clear selection (Esc)"
            onClick={() => player.setState(clearSelection())}
          >
            clear
          </Button>
        )}
      </div>
      <p className={styles['sentence']} data-network={event.node === '' || undefined}>
        {isQuoted ? sentence : dimBrackets(sentence)}
      </p>
      <p className={styles['fine']}>
        <code>{formatKind(event.kind, content)}</code> · event {event.index} ·{' '}
        {formatTraceTime(trace, event.at)}
        {line > 0 && ` · ${run.recorded ? `line ${line} of the file` : describeLine(line)}`}
      </p>
      {findTerms(sentence, trace.data.guide?.terms).map(([name, about]) => (
        <p key={name} className={styles['fine']}>
          <strong>{name}</strong>: {about}
        </p>
      ))}
    </>
  );
}

function dimBrackets(sentence: string): readonly ReactNode[] {
  return sentence
    .split(/( \(.+\))/)
    .map((words) => (words.startsWith(' (') ? <span key={words}>{words}</span> : words));
}
