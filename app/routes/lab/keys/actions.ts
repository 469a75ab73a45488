/** Navigation actions of the shortcuts and the command palette. They load after the diagram. */
import { currentSpan, findFigureView } from '../../../session/span.ts';
import { goTo, inspectedEvent, setView, player } from '../../../session/player.ts';
import { findOtherEnd } from '../../../model/axis/other-end.ts';
import type { Direction } from '../../../model/axis/steps.ts';
import { hasSpec } from '../../../model/run/open-run.ts';
import { isMarked } from '../../../model/text/tone.ts';
import { vary } from '../../../session/change-run.ts';
import { getTimeScale } from '../../../model/axis/time-scale.ts';
import { fit, fitTo, isWhole, pan, zoom } from '../../../model/axis/view.ts';
import { showVerdict, withRun } from '../../../session/navigate.ts';

export function nextVariant(): void {
  withRun((run) => {
    if (!hasSpec(run)) return;
    const { variants } = run.lesson;
    void vary(({ variant }) => {
      const next = (variants.findIndex(({ id }) => id === variant) + 1) % variants.length;
      return { variant: variants[next]?.id ?? variant };
    });
  });
}

/** Moves to the other end of the inspected event's message. */
export function followMessage(by: Direction): void {
  withRun(({ trace, spans }) => {
    const from = inspectedEvent(player.getState(), trace);
    const other = findOtherEnd(trace, spans.messages, from, by);
    if (other !== null) player.setState(goTo(other, trace));
  });
}

/** Scales the visible time range by a factor, around the playhead. */
export function zoomBy(factor: number): void {
  withRun((run) => {
    const { view, at, axis } = player.getState();
    const scale = getTimeScale(currentSpan(run), axis);
    const next = zoom(view ?? fit(scale), at, factor, scale);
    player.setState(setView(isWhole(next, scale) ? null : next));
  });
}

/** Pans by a fraction of the visible range. */
export function panBy(fraction: number): void {
  withRun((run) => {
    const { view, axis } = player.getState();
    if (!view) return;
    player.setState(setView(pan(view, fraction, getTimeScale(currentSpan(run), axis))));
  });
}

/**
 * Zooms from the whole run to the selected event and its message or, without a selection, to the
 * run's figure. From any other view, shows the whole run.
 */
export function fitSelection(): void {
  withRun((run) => {
    const { trace, spans } = run;
    const { view, selected, axis } = player.getState();
    if (view !== null || selected === null) {
      player.setState(setView(view === null ? findFigureView(run) : null));
      return;
    }
    const ends = ([-1, 1] as const).map((by) => findOtherEnd(trace, spans.messages, selected, by));
    const times = [selected, ...ends].filter((event) => event !== null).map((it) => trace.at(it));
    player.setState(
      setView(fitTo(times, getTimeScale(player.getState().excerpt?.trace ?? trace, axis))),
    );
  });
}

/** Cycles through the verdicts that are marked on the axis, most severe first. */
export function nextVerdict(): void {
  withRun(({ verdicts }) => {
    const shown = verdicts.filter(isMarked);
    const candidates = shown.length > 0 ? shown : verdicts;
    const index = candidates.findIndex(({ claim }) => claim === player.getState().claim);
    const next = candidates[(index + 1) % candidates.length];
    if (next) showVerdict(next);
  });
}
