/**
 * Inspector panel. Shows the selected verdict and event: its details, its causes, its effect on the
 * node, and the available edits.
 */
import { lazy, Suspense, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { load } from '../../ui/page/loads.ts';
import { Section } from '../../ui/failures/Section.tsx';
import { EditActions } from '../editing/EditActions.tsx';
import { Interventions } from '../editing/Interventions.tsx';
import { clearSelection, inspectedEvent, player } from '../../session/player.ts';
import { hasSpec, isEditable, type OpenRecording } from '../../model/run/open-run.ts';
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
  if (index < 0 || index >= trace.length) return null;
  const node = trace.nodes[trace.lane(index)];
  return (
    <div className={styles['inspector']} data-recorded={run.recorded ? '' : undefined}>
      <Section name="The event" about={index}>
        <VerdictDetails run={run} />
        <Head run={run} event={index} />
        {isEditable(run) && <EditActions run={run} event={index} />}
      </Section>
      <div className={styles['folds']}>
        <Section name="The event details" about={index}>
          <AboutEvent run={run} event={index} />
        </Section>
        <Fold name="why" title="Why?" defaultOpen about={index}>
          <Why run={run} event={index} />
        </Fold>
        {node && openRun && (
          <Fold
            name="chart"
            title="State machine"
            landmark="Chart"
            defaultOpen={hasSelection}
            about={index}
          >
            <Suspense fallback={<MachinePlaceholder />}>
              <MachineSection run={openRun} event={index} />
            </Suspense>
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
const MachineSection = lazy(load(() => import('./machine/MachineSection.tsx')));

interface HeadProps {
  readonly run: OpenRecording;
  readonly event: number;
}

function Head({ run, event: index }: HeadProps) {
  const { trace } = run;
  const line = (hasSpec(run) ? run.lines : trace.data.annotations?.line)?.[index] ?? 0;
  const hasSelection = useStore(player, (state) => state.selected !== null);
  const clearable = useStore(player, ({ selected, claim }) => selected !== null || claim !== null);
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
