/**
 * The diagram, connected to the player store. It passes the view state to `Timeline` and writes the
 * user's navigation back to the store.
 */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { handlePointer } from '../editing/handle-pointer.ts';
import type { EditTarget } from '../editing/offers/edit-context.ts';
import {
  arrange,
  clearSelection,
  setView,
  player,
  seek,
  selectNode,
} from '../../session/player.ts';
import { selectInFrame } from '../../session/story-steps.ts';
import { findFrame } from '../../model/figure/frames/frames.ts';
import { openFrame, type OpenFrame } from '../../model/figure/frames/open-frame.ts';
import { getFrameProps } from './frame-props.ts';
import { current } from '../../session/current.ts';
import { getTimeScale } from '../../model/axis/time-scale.ts';
import { computeHighlights } from '../../model/run/highlights.ts';
import { getDiagramSettings, hasStatechart } from '../../model/run/diagram-settings.ts';
import { ShowAllToggle } from './ShowAllToggle.tsx';
import { fetchPreviousRun, fetchSentences, useDeferred } from './use-deferred.ts';
import { hasSpec, type OpenRecording, type OpenRun } from '../../model/run/open-run.ts';
import { isDefaultArrangement, type Arrangement } from '../../model/run/arrangement.ts';
import { describeValueChange } from '../../model/trace-index/lane-values.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { getInset } from '../../timeline/insets/inset.ts';
import { Timeline } from '../../timeline/Timeline.tsx';
import type { TimeView } from '../../model/axis/view.ts';
import { showVerdict } from '../../session/navigate.ts';
import type { TimeScale, TimedRun } from '../../model/axis/axis.ts';
import type { MenuPlace } from '../../timeline/actions.ts';
import type { Pairing, TimelineProps } from '../../timeline/props.ts';
import type { Selection } from '../../model/figure/fold/overview.ts';

const NO_EVENTS: readonly number[] = [];
const NO_VERDICTS: OpenRecording['verdicts'] = [];

export interface DiagramProps {
  readonly run: OpenRecording;
  /** Set if this diagram is one of two compared runs. */
  readonly half?: ComparedDiagram | null;
}

export interface ComparedDiagram {
  readonly selected: number | null;
  readonly view: TimeView | null;
  readonly onView: (view: TimeView | null) => void;
  readonly differs: Uint8Array | null;
  /** The messages of this run's overview. */
  readonly shown: Selection | null;
  /** The lanes until the user arranges them, or null for the run's own. */
  readonly lanes: Arrangement | null;
  /** This run's part of the current frame, or null for the overview. */
  readonly frame?: OpenFrame | null;
  /** This run's scale on the shared axis. */
  readonly pace: TimeScale;
  /** The combined time span of both runs. */
  readonly span: TimedRun;
  /** True for the active run, whose light cone is shown. */
  readonly isActive: boolean;
  readonly above: NonNullable<TimelineProps['above']>;
  readonly pairing: Pairing;
  /** Makes this run the active one. Called before any other action. */
  readonly activate: () => void;
}

export function Diagram({ run, half = null }: DiagramProps) {
  const frame = useFrame(run, half);
  const excerpt = useStore(player, (state) => state.excerpt);
  const { trace, spans, verdicts } = frame ?? excerpt ?? run;
  const at = useStore(player, (state) => state.at);
  const stepped = useStore(player, (state) => state.stepped);
  const view = useStore(player, (state) => (half ? half.view : state.view));
  const selected = useStore(player, (state) =>
    validEvent(half ? half.selected : state.selected, trace.length),
  );
  const cone = useStore(player, (state) => state.cone && (half?.isActive ?? true));
  const causes = useStore(player, (state) => (half?.isActive === false ? NO_EVENTS : state.causes));
  const claim = useStore(player, (state) => state.claim);
  const order = useStore(player, (state) => state.order);
  const axis = useStore(player, (state) => state.axis);
  const showAll = useStore(player, (state) => state.all);
  const lanes = useStore(player, (state) => state.lanes);
  const highlights = useMemo(
    () => computeHighlights(frame ?? run, { selected, claim, order, cone }),
    [frame, run, selected, claim, order, cone],
  );
  const handlers = useHandlers(run, half);
  const before = usePreviousRun(half || !hasSpec(run) ? null : run);
  const { covered, decided, pace: timeScale } = usePrediction(run);
  return (
    <Timeline
      trace={trace}
      spans={spans}
      view={view}
      playhead={at}
      stepped={half && !half.isActive ? null : stepped}
      selection={selected}
      // Verdicts would give away the outcome.
      verdicts={covered ? NO_VERDICTS : verdicts}
      {...highlights}
      axis={axis}
      timeScale={half?.pace ?? timeScale}
      covered={covered}
      inset={covered || half ? null : getInset(run)}
      decided={decided}
      arrangement={lanes?.lanes.length === trace.nodes.length ? lanes : (half?.lanes ?? null)}
      previousRun={before?.previousRun ?? null}
      options={getDiagramSettings(run)}
      showsSteps={!covered}
      showsAll={showAll}
      differs={half?.differs ?? before?.comparison.differsB ?? null}
      causes={causes}
      {...(half && { above: half.above, pairing: half.pairing, shown: half.shown })}
      {...handlers}
      {...(frame && getFrameProps(frame, half?.pace))}
    >
      <ShowAllToggle />
    </Timeline>
  );
}

function useFrame(run: OpenRecording, half: ComparedDiagram | null): OpenFrame | null {
  const step = useStore(player, (state) => state.step);
  if (half) return half.frame ?? null;
  const frame = step === null ? undefined : findFrame(run, step);
  return frame ? openFrame(run, frame) : null;
}

/** Returns null if there is no previous run to overlay, or the edit changed nothing. */
function usePreviousRun(run: OpenRun | null) {
  const previous = useStore(current, (state) => state.previousRun);
  const code = useDeferred(fetchPreviousRun);
  const before = previous && run && code?.compareWithPrevious(previous, run);
  return before?.comparison.first ? before : null;
}

function useHandlers(run: OpenRecording, half: ComparedDiagram | null) {
  const sentences = useDeferred(fetchSentences);
  return useMemo(() => {
    const describe = (event: number): string => {
      if (!sentences) return '';
      const traceIndex = getTraceIndex(run.trace, run.spans);
      const now = describeValueChange(traceIndex, getDiagramSettings(run), event);
      return `${sentences.describeTimedEvent(run.trace, event)}${now}`;
    };
    return { ...createHandlers(run, half), describe };
  }, [run, half, sentences]);
}

function createHandlers(run: OpenRecording, half: ComparedDiagram | null) {
  const { trace, verdicts } = run;
  return {
    onSelect: (event: number | null) => {
      half?.activate();
      player.setState(event === null ? clearSelection() : selectInFrame(event, trace));
    },
    onNode: (lane: number) => {
      half?.activate();
      if (hasStatechart(run, lane)) player.setState(selectNode(lane));
    },
    onView: half?.onView ?? ((view: TimeView | null) => player.setState(setView(view))),
    onSeek: (at: number) => player.setState(seek(at, half?.span ?? trace)),
    onVerdict: (claim: string) => {
      half?.activate();
      const verdict = verdicts.find((candidate) => candidate.claim === claim);
      if (verdict) showVerdict(verdict);
    },
    onArrange: (lanes: Arrangement) =>
      player.setState(arrange(isDefaultArrangement(lanes, trace) ? null : lanes)),
    onTools: (target: EditTarget, at: MenuPlace) => {
      half?.activate();
      handlePointer(run, target, at);
    },
  };
}

/**
 * Returns the prediction state: whether the rest of the run is hidden and, once the answer is
 * revealed, the deciding event.
 */
function usePrediction(run: OpenRecording) {
  const asking = useStore(current, (state) => (state.place === 'lab' ? state.asking : null));
  const axis = useStore(player, (state) => state.axis);
  return useMemo(() => {
    if (!asking) return { covered: false, decided: null, pace: null };
    const { isRevealed } = asking;
    const { whole, question } = asking.example ?? asking;
    const { decides = null, label = '' } = question?.answer ?? {};
    const covered = !isRevealed;
    return {
      covered,
      decided:
        isRevealed && decides !== null && !hasCaption(whole, decides)
          ? { event: decides, words: label }
          : null,
      // Use the whole run's scale, so that nothing moves when the rest is revealed.
      pace: run.trace === whole.trace ? null : getTimeScale(whole.trace, axis),
    };
  }, [asking, axis, run]);
}

/** True if a step's caption already names what happens on the event's lane at that moment. */
function hasCaption({ beats, trace }: OpenRecording, event: number): boolean {
  return beats.some(({ label, event: own }) => {
    return (
      label &&
      own >= 0 &&
      trace.at(own) === trace.at(event) &&
      trace.lane(own) === trace.lane(event)
    );
  });
}

function validEvent(event: number | null, length: number): number | null {
  return event !== null && event < length ? event : null;
}
