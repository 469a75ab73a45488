/** Button that plays the known part of a question's run again, or pauses it. */
import { useStore } from 'zustand';
import type { QuestionState } from '../../model/run/question-state.ts';
import { arriveAtQuestion } from '../../session/asking.ts';
import { current } from '../../session/current.ts';
import { togglePlay } from '../../session/navigate.ts';
import { isAtEnd, keepPinned, player } from '../../session/player.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { PauseIcon, PlayIcon } from '../../ui/controls/icons.tsx';

export function Replay({ asking }: { readonly asking: QuestionState }) {
  const playing = useStore(player, (state) => state.playing);
  const isFinished = useStore(player, hasFinished);
  return (
    <Button title="Space" onClick={() => playOrReplay(asking)}>
      {playing ? <PauseIcon /> : <PlayIcon />}
      {playing ? 'Pause' : isFinished ? 'Play again' : 'Play'}
    </Button>
  );
}

/** A replay starts where the figure starts, which may be long after the run does. */
export function playOrReplay(asking: QuestionState): void {
  if (hasFinished()) player.setState(keepPinned(() => arriveAtQuestion(asking, false).player));
  else togglePlay();
}

function hasFinished(state = player.getState()): boolean {
  const { run } = current.getState();
  return run !== null && isAtEnd(state, run.trace);
}
