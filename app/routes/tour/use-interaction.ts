/** The user's actions in one step of the tour: selecting an event, and dropping a message. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { MessageName } from '../../../sim-core/spec/spec.ts';
import { findNeighbour, listVisibleEvents, type Direction } from '../../model/axis/steps.ts';
import { messageAt } from '../../panels/editing/offers/message.ts';
import { keyName } from '../../ui/page/key-name.ts';
import { describeCauses, describeSelection } from './narration.ts';
import type { Subject } from './steps.ts';
import { findSend, SECOND_BOOKING, type TourRun } from './tour-run.ts';

export interface Interaction {
  readonly selected: number | null;
  /** Response to the user's last action, or '' if there is none. */
  readonly status: string;
  readonly select: (event: number | null) => void;
  /** Drops the message of an event, or says why it cannot. */
  readonly drop: (event: number | null) => void;
}

/** State that lasts until the step or the run changes. */
interface State {
  readonly subject: Subject;
  readonly shown: TourRun | null;
  readonly selected: number | null;
  readonly refusal: string | null;
}

/** @param onDrop called with the message to drop, or with null to restore the run */
export function useInteraction(
  subject: Subject,
  shown: TourRun | null,
  onDrop: (message: MessageName | null) => void,
): Interaction {
  const [stored, setState] = useState<State | null>(null);
  const isCurrent = stored?.subject === subject && stored.shown === shown;
  const state = isCurrent ? stored : getInitialState(subject, shown);
  const isInteractive = subject === 'causes' || subject === 'drop';
  const select = (selected: number | null): void => {
    // A click that misses every event keeps the causes on the screen.
    if (!isInteractive || (subject === 'causes' && selected === null)) return;
    setState({ ...state, selected, refusal: null });
  };
  const drop = (event: number | null): void => {
    if (subject !== 'drop' || !shown) return;
    const message = messageAt(shown.run.trace, event ?? -1);
    if (message && !shown.dropped) onDrop(message);
    else setState({ ...state, refusal: shown.dropped ? ONE_AT_A_TIME : NO_MESSAGE });
  };
  useKeys(isInteractive, {
    arrowleft: () => select(findNext(state, -1)),
    arrowright: () => select(findNext(state, 1)),
    delete: () => drop(state.selected),
    backspace: () => drop(state.selected),
    escape: () => select(null),
  });
  const status = state.refusal ?? describeState(state);
  return { selected: state.selected, status, select, drop };
}

const NO_MESSAGE = 'No message is selected. Press → until a message is sent or arrives.';
const ONE_AT_A_TIME = 'The tour drops one message at a time. Choose “Undo” first.';

function getInitialState(subject: Subject, shown: TourRun | null): State {
  const selected = shown && subject === 'causes' ? findSend(shown.run, SECOND_BOOKING) : null;
  return { subject, shown, selected, refusal: null };
}

/** Returns the next or previous event. At either end of the run, returns the selection. */
function findNext({ shown, selected }: State, by: Direction): number | null {
  if (!shown) return null;
  const { trace } = shown.run;
  const from = selected ?? (by === 1 ? -1 : trace.length);
  return findNeighbour(listVisibleEvents(trace, false), from, by) ?? selected;
}

function describeState({ subject, shown, selected }: State): string {
  if (!shown || selected === null) return '';
  if (subject === 'causes') return describeCauses(shown.run, selected);
  const canDrop = !shown.dropped && messageAt(shown.run.trace, selected) !== null;
  const advice = canDrop ? ' Press Delete, or choose “Drop” in its menu.' : '';
  return `${describeSelection(shown.run, selected)}${advice}`;
}

/** @param actions by key name, as `keyName` returns it */
function useKeys(isEnabled: boolean, actions: Readonly<Record<string, () => void>>): void {
  const press = useEffectEvent((event: KeyboardEvent) => {
    const act = actions[keyName(event)];
    if (!isEnabled || !act) return;
    event.preventDefault();
    act();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => press(event);
    addEventListener('keydown', listener);
    return () => removeEventListener('keydown', listener);
  }, []);
}
