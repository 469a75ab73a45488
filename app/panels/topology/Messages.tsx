/**
 * Focusable list of in-flight messages. The canvas draws them, and this list makes them accessible.
 */
import { use, type CSSProperties } from 'react';
import { handlePointer } from '../editing/handle-pointer.ts';
import { describeEvent } from '../../model/text/sentences.ts';
import { count as counted } from '../../../sim-core/base/text/format.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { handleClick } from './edits.ts';
import { LiveHandlersContext } from './live-handlers.ts';
import { describeProgress } from './scene/node-text.ts';
import type { MessageMark, Traffic } from './scene/scene.ts';
import { contains } from '../../model/canvas/geometry.ts';
import { getBodyBox, listControls, type Layout } from './scene/seats.ts';
import { getPoint, useLongPress } from './use-long-press.ts';
import styles from './topology.module.css';
import controls from '../../ui/style/controls.module.css';

export interface MessagesProps {
  readonly run: OpenRecording;
  readonly traffic: Traffic;
  readonly layout: Layout;
  /** During playback, messages move too fast to focus and are only counted. */
  readonly playing: boolean;
}

/** The events table lists the rest. */
const MAX_MESSAGES = 60;

export function Messages({ run, traffic: { messages }, layout, playing }: MessagesProps) {
  const shown = playing ? [] : messages.slice(0, MAX_MESSAGES);
  const covers = [...listControls(layout), ...layout.at.map((body) => getBodyBox(body))];
  const words = messages.length === 0 ? 'No messages' : counted(messages.length, 'message');
  return (
    <>
      <p className={controls['hidden']}>{words} in flight</p>
      {shown.length > 0 && (
        <ol className={styles.messages} aria-label="In flight">
          {shown.map((mark) => (
            <Message
              key={mark.event}
              run={run}
              mark={mark}
              isOverButton={covers.some((box) => contains(box, mark.at))}
            />
          ))}
        </ol>
      )}
    </>
  );
}

interface MessageProps {
  readonly run: OpenRecording;
  readonly mark: MessageMark;
  readonly isOverButton: boolean;
}

/**
 * A button for keyboards and screen readers. The pointer uses hit testing on the canvas instead,
 * unless another button would take its click.
 */
function Message({ run, mark, isOverButton }: MessageProps) {
  const { event, at, fraction, left, held } = mark;
  const live = use(LiveHandlersContext);
  const open = live?.open ?? handlePointer;
  const tools = useLongPress((point) => open(run, { on: 'event', event }, point));
  const place: CSSProperties = { left: at.x, top: at.y };
  const words = [describeEvent(run.trace, event), held, describeProgress(fraction, left)];
  return (
    <li style={place} data-over={isOverButton || undefined}>
      <button
        type="button"
        aria-label={words.filter((part) => part !== '').join(', ')}
        {...tools}
        onClick={(click) => {
          click.stopPropagation();
          if (live) return live.open(run, { on: 'event', event }, getPoint(click));
          handleClick(run, event, { on: 'event', event }, getPoint(click));
        }}
      />
    </li>
  );
}
