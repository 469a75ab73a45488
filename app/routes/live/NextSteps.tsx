/** The buttons of the next steps. A suggestion that the user chose pauses before each step. */
import { useEffect, type MouseEvent } from 'react';
import { useStore } from 'zustand';
import { unreachable } from '../../../sim-core/base/assert.ts';
import type { Suggestion } from '../../../sim-core/lesson/live.ts';
import { act, locate } from '../../panels/live/acting.ts';
import { findProgress, startSuggestion, takeStep } from '../../panels/live/following.ts';
import { showOtherOrder } from '../../panels/live/other-order.ts';
import { useLiveData } from '../../panels/live/use-live.ts';
import {
  finishLive,
  playLive,
  seekLive,
  skipLive,
  skipToNextCaption,
} from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { shownCaption, skipReading } from '../../session/live/shown-caption.ts';
import type { ClientPoint } from '../../timeline/props.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { releaseFocus } from '../../ui/page/leave-focus.ts';
import { openInLab } from './lab-links.ts';
import { returnTo, visitLesson } from './lesson-visit.ts';
import { ListButton, ListItem } from './ListButton.tsx';
import { downloadRunFile } from './run-file.ts';
import { describeSuggestion, hasSkipStalled, listNextSteps, type NextStep } from './next-steps.ts';
import styles from './caption.module.css';

/** @param isBrief true to leave the second step to More */
export function NextSteps({ isBrief }: { readonly isBrief: boolean }) {
  const [main, other] = useNextSteps();
  const stopsAt = useStore(live, (state) => {
    const progress = findProgress(state);
    return progress?.isChosen && progress.next ? progress.due : null;
  });
  useEffect(() => {
    live.setState({ stopsAt });
    return () => live.setState({ stopsAt: null });
  }, [stopsAt]);
  const second = isBrief ? undefined : other;
  return (
    <section className={styles['next']} aria-label="Things to try" onMouseDown={releaseFocus}>
      {second && second.type !== 'more' && <Button {...toButtonProps(second)} />}
      {main && <Button look="primary" data-main {...toButtonProps(main)} />}
      {second?.type === 'more' && (
        <ListButton name={second.label}>
          <SuggestionItems />
        </ListButton>
      )}
    </section>
  );
}

export function SecondStepItem() {
  const [, step] = useNextSteps();
  if (!step || step.type === 'more' || step.type === 'back') return null;
  return <ListItem onChoose={(at) => take(step, at)}>{step.label}</ListItem>;
}

export function SuggestionItems() {
  const suggestions = useStore(live, ({ setup }) => setup?.suggestions);
  return suggestions?.map((one) => (
    <ListItem key={one.title} title={describeSuggestion(one)} onChoose={() => start(one)}>
      {one.title}
    </ListItem>
  ));
}

function useNextSteps(): readonly NextStep[] {
  const { caption } = useStore(shownCaption);
  return useLiveData((state) => listNextSteps(state, caption));
}

function toButtonProps(step: NextStep) {
  // The button changes with its step, so a double click would take two steps.
  const onClick = (click: MouseEvent): void => {
    if (click.detail < 2 && !live.getState().isComputing) void take(step, locate(click));
  };
  return { title: step.about, children: step.label, onClick };
}

async function take(step: NextStep, at: ClientPoint): Promise<void> {
  switch (step.type) {
    case 'now':
      return seekLive(Infinity);
    case 'play':
      return playLive();
    case 'skip':
      return skipWait();
    case 'latest':
      return skipReading();
    case 'ahead':
      return skipLive(step.to);
    case 'step':
      return takeStep(at);
    case 'finish':
      return finishLive();
    case 'download':
      return downloadRunFile();
    case 'why':
      return openInLab({ claim: step.claim });
    case 'reverse':
      return showOtherOrder(step.race);
    case 'repair':
      if (await act(at, step.action)) playLive();
      return;
    case 'try':
      return start(step.suggestion);
    case 'back':
      return returnTo(step.system);
    case 'more':
      return;
    default:
      return unreachable(step);
  }
}

function start(suggestion: Suggestion): Promise<void> {
  const { lesson, variant } = suggestion;
  return lesson ? visitLesson(lesson, variant) : startSuggestion(suggestion);
}

async function skipWait(): Promise<void> {
  const { isPlaying, view } = live.getState();
  await skipToNextCaption();
  if (hasSkipStalled(live.getState(), view?.narration.current ?? null)) await skipToNextCaption();
  if (isPlaying) playLive();
}
