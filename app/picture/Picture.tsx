/**
 * The diagram, connected to the player store. It passes the view state to `Timeline` and writes the
 * user's navigation back.
 *
 * A lesson names the messages and values that matter. The values are drawn on the lanes, and other
 * messages are dimmed until the user turns on "Show all".
 */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { useBefore } from '../editing/before.ts';
import { heldEdit, pointAt } from '../editing/do.ts';
import { holding } from '../editing/holding.ts';
import type { EditTarget } from '../editing/offers/place.ts';
import { toolOf } from '../editing/tools.ts';
import { timedSentence } from '../words/sentences.ts';
import { arrange, clearSelection, goTo, lookAt, player, seek } from '../session/player.ts';
import { current } from '../session/current.ts';
import { paceOf } from '../axis/pace.ts';
import { argumentOf } from '../run/argument.ts';
import { pictureOf } from '../run/lesson-picture.ts';
import { Everything } from './Everything.tsx';
import { hasRecipe, type OpenRecording } from '../run/open-run.ts';
import { isAsAtFirst, type Arrangement } from '../run/arrangement.ts';
import { nowHeld } from '../survey/held.ts';
import { surveyOf } from '../survey/survey.ts';
import { Timeline } from '../timeline/Timeline.tsx';
import type { TimeView } from '../axis/view.ts';
import { showVerdict } from '../session/navigate.ts';
import type { Pace, TimedRun } from '../axis/axis.ts';
import type { ClientPoint } from '../timeline/props.ts';

const NOTHING: readonly number[] = [];
const NO_VERDICTS: OpenRecording['verdicts'] = [];

export interface PictureProps {
  readonly run: OpenRecording;
  /** Set if this diagram is one of two compared runs. */
  readonly half?: PictureHalf | null;
}

export interface PictureHalf {
  readonly selected: number | null;
  readonly view: TimeView | null;
  readonly onView: (view: TimeView | null) => void;
  readonly differs: Uint8Array | null;
  /** This run's scale on the shared axis. */
  readonly pace: Pace;
  /** The combined time span of both runs. */
  readonly span: TimedRun;
  /** True for the active run, whose light cone is shown. */
  readonly isActive: boolean;
  /** Makes this run the active one. Called before any other action. */
  readonly activate: () => void;
}

export function Picture({ run, half = null }: PictureProps) {
  const { trace, spans, verdicts } = run;
  const at = useStore(player, (state) => state.at);
  const stepped = useStore(player, (state) => state.stepped);
  const view = useStore(player, (state) => (half ? half.view : state.view));
  const selected = useStore(player, (state) =>
    within(half ? half.selected : state.selected, trace.length),
  );
  const cone = useStore(player, (state) => state.cone && (half?.isActive ?? true));
  const causes = useStore(player, (state) => (half?.isActive === false ? NOTHING : state.causes));
  const claim = useStore(player, (state) => state.claim);
  const order = useStore(player, (state) => state.order);
  const axis = useStore(player, (state) => state.axis);
  const all = useStore(player, (state) => state.all);
  const lanes = useStore(player, (state) => state.lanes);
  const argument = useMemo(
    () => argumentOf(run, { selected, claim, order, cone }),
    [run, selected, claim, order, cone],
  );
  const hands = useMemo(() => handsOn(run, half), [run, half]);
  const before = useBefore(half || !hasRecipe(run) ? null : run);
  const { covered, decided, pace } = useAsked(run);
  const aim = useStore(holding, (state) => toolOf(state.tool)?.aim ?? null);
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
      {...argument}
      axis={axis}
      timeScale={half?.pace ?? pace}
      covered={covered}
      decided={decided}
      arrangement={lanes?.lanes.length === trace.nodes.length ? lanes : null}
      previousRun={before?.ghost ?? null}
      picture={pictureOf(run, all)}
      differs={half?.differs ?? before?.comparison.differsB ?? null}
      causes={causes}
      aim={aim}
      {...hands}
    >
      {pictureOf(run, false)?.messages && <Everything />}
    </Timeline>
  );
}

function handsOn(run: OpenRecording, half: PictureHalf | null) {
  const { trace, verdicts } = run;
  return {
    onSelect: (event: number | null) => {
      half?.activate();
      player.setState(event === null ? clearSelection() : goTo(event, trace));
    },
    onView: half?.onView ?? ((view: TimeView | null) => player.setState(lookAt(view))),
    onSeek: (at: number) => player.setState(seek(at, half?.span ?? trace)),
    onVerdict: (claim: string) => {
      half?.activate();
      const verdict = verdicts.find((known) => known.claim === claim);
      if (verdict) showVerdict(verdict);
    },
    onArrange: (lanes: Arrangement) =>
      player.setState(arrange(isAsAtFirst(lanes, trace) ? null : lanes)),
    onTools: (target: EditTarget, at: ClientPoint) => {
      half?.activate();
      pointAt(run, target, at);
    },
    describeEdit: (target: EditTarget) => heldEdit(run, target)?.title ?? 'Nothing to do here.',
    describe: (event: number) => {
      const now = nowHeld(surveyOf(trace, run.spans), pictureOf(run, false), event);
      return `${timedSentence(trace.event(event))}${now}`;
    },
  };
}

/**
 * Returns the prediction state: whether the rest of the run is hidden and, once the answer is
 * revealed, the deciding event.
 */
function useAsked(run: OpenRecording) {
  const asking = useStore(current, (state) => (state.place === 'lab' ? state.asking : null));
  const axis = useStore(player, (state) => state.axis);
  return useMemo(() => {
    if (!asking) return { covered: null, decided: null, pace: null };
    const { whole, given, isRevealed, question } = asking;
    const { decides, label = '' } = question.answer;
    const covered = isRevealed ? null : given ? ('played' as const) : ('asked' as const);
    return {
      covered,
      decided: isRevealed && decides !== null ? { event: decides, words: label } : null,
      // Use the whole run's scale, so that nothing moves when the rest is revealed.
      pace: run.trace === whole.trace ? null : paceOf(whole.trace, axis),
    };
  }, [asking, axis, run]);
}

function within(event: number | null, length: number): number | null {
  return event !== null && event < length ? event : null;
}
