/**
 * Inspector panel. Shows the selected verdict and event: its details, its causes, its effect on the
 * node, and the available edits.
 */
import { lazy, Suspense } from 'react';
import { useStore } from 'zustand';
import { timeWords } from '../../../sim-core/base/time.ts';
import { load } from '../../page/loads.ts';
import { Section } from '../../failures/Section.tsx';
import { Hand } from '../../editing/Hand.tsx';
import { Interventions } from '../../editing/Interventions.tsx';
import { clearSelection, inspectedEvent, player } from '../../session/player.ts';
import { hasRecipe, takesEdits, type OpenRecording } from '../../run/open-run.ts';
import { AboutEvent } from './about/AboutEvent.tsx';
import { ChartWaits } from './chart/ChartWaits.tsx';
import { Fold } from '../../controls/Fold.tsx';
import { Judged } from './Judged.tsx';
import { NodeState } from './NodeState.tsx';
import { sentenceOf } from '../../words/sentences.ts';
import { termsIn } from '../../words/terms.ts';
import { formatKind } from '../../words/words.ts';
import { Why } from './Why.tsx';
import styles from './inspector.module.css';
import controls from '../../style/controls.module.css';

export function Inspector({ run }: { readonly run: OpenRecording }) {
  const { trace } = run;
  const made = hasRecipe(run) ? run : null;
  const index = useStore(player, (state) => inspectedEvent(state, trace));
  const chosen = useStore(player, (state) => state.selected !== null);
  if (index < 0 || index >= trace.length) return null;
  const node = trace.nodes[trace.lane(index)];
  return (
    <div className={styles['inspector']}>
      <Section name="The event" about={index}>
        <Judged run={run} />
        <Head run={run} event={index} />
        {takesEdits(run) && <Hand run={run} event={index} />}
      </Section>
      <div className={styles['folds']}>
        <Section name="The event details" about={index}>
          <AboutEvent run={run} event={index} />
        </Section>
        <Fold name="why" title="Why?" defaultOpen about={index}>
          <Why run={run} event={index} />
        </Fold>
        {node && made && (
          <Fold
            name="chart"
            title="State machine"
            landmark="Chart"
            defaultOpen={chosen}
            about={index}
          >
            <Suspense fallback={<ChartWaits />}>
              <ChartSection run={made} event={index} />
            </Suspense>
          </Fold>
        )}
        {node && (
          <Fold name="context" title="State of" of={node.name} defaultOpen about={index}>
            <NodeState run={run} event={index} />
          </Fold>
        )}
      </div>
      {made && <Interventions run={made} />}
    </div>
  );
}

/**
 * Loaded lazily, because the state machine view and its layout engine are large and the space-time
 * diagram does not need them.
 */
const ChartSection = lazy(load(() => import('./chart/ChartSection.tsx')));

interface HeadProps {
  readonly run: OpenRecording;
  readonly event: number;
}

function Head({ run: { trace }, event: index }: HeadProps) {
  const chosen = useStore(player, (state) => state.selected !== null);
  const clearable = useStore(player, ({ selected, claim }) => selected !== null || claim !== null);
  const event = trace.event(index);
  const sentence = sentenceOf(event);
  return (
    <>
      <div className={styles['head']}>
        <h2 className={controls['heading']}>{chosen ? 'Selected event' : 'Last event'}</h2>
        {clearable && (
          <button
            type="button"
            className={controls['link']}
            aria-label="Clear selection"
            title="Clear selection (Esc)"
            onClick={() => player.setState(clearSelection())}
          >
            clear
          </button>
        )}
      </div>
      <p className={styles['sentence']}>
        {sentence
          .split(/( \(.+\))/)
          .map((words) => (words.startsWith(' (') ? <span key={words}>{words}</span> : words))}
      </p>
      <p className={styles['fine']}>
        <code>{formatKind(event.kind)}</code> · event {event.index} · {timeWords(event.at)}
      </p>
      {termsIn(sentence, trace.data.guide?.terms).map(([name, about]) => (
        <p key={name} className={styles['fine']}>
          <strong>{name}</strong>: {about}
        </p>
      ))}
    </>
  );
}
