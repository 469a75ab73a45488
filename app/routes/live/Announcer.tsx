/** Tells a screen reader where a pause or a step has stopped. */
import { useStore } from 'zustand';
import { formatTime } from '../../../sim-core/base/time.ts';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import { findVisibleEvent } from '../../session/live/controls.ts';
import { live, type LiveState } from '../../session/live/live.ts';
import controls from '../../ui/style/controls.module.css';

export function Announcer() {
  const words = useStore(live, describePresent);
  return (
    <div className={controls['hidden']} role="status" aria-live="polite" data-announcer>
      {words}
    </div>
  );
}

/** A message may carry a whole record, which is too much to read aloud. */
const LONG_FIELDS = / \(.{60,}\)/;

/** Events follow each other too fast to be read while the run plays. */
function describePresent({ run, view, isPlaying }: LiveState): string {
  if (!run || !view || isPlaying) return 'Playing.';
  const event = findVisibleEvent(run.trace, Infinity);
  const sentence = event < 0 ? '' : describeTimedEvent(run.trace, event);
  const last = sentence && ` Last event: ${sentence.replace(LONG_FIELDS, '')}`;
  return `Paused at ${formatTime(view.at)}.${last}`;
}
