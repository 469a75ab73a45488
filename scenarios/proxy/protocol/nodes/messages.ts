/**
 * Messages: `Message` and `SessionMessage` with their original field names
 * (`maro/communication/message.py`). Replying differs between versions:
 *
 *               v0.1                                  v0.2 and v0.3
 *     reply     a new message; the old one stays      the message that was received is changed
 *     source    the sender's name                     the old `destination`; for a broadcast,
 *                                                     that is the *type*
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';

export type SessionType = 'task' | 'notification';

/** Stages are only labels. No code checks their order, and no call waits for one. */
export type SessionStage =
  | 'task_request'
  | 'task_receive'
  | 'task_complete'
  | 'notification_request'
  | 'notification_receive';

export type Message = {
  readonly tag: string;
  /** Set by the sender and never verified. */
  readonly source: string;
  readonly destination: string;
  /** Called `body` in v0.3. */
  readonly payload: Json;
  readonly session_id: string;
  readonly message_id: string;
  /** Present only in a `SessionMessage`, as is the stage. */
  readonly session_type?: SessionType;
  readonly session_stage?: SessionStage;
};

/** 0.2.0a1 is an intermediate release. Its messages behave as in v0.2. */
export type Version = 'v0.1' | '0.2.0a1' | 'v0.2' | 'v0.3';

export interface Reply {
  readonly tag?: string;
  readonly payload?: Json;
  /** Marks the first of two replies: the task is received but not done. */
  readonly ack_reply?: boolean;
}

/** Creates the reply to a message, with a new `message_id`. */
export function replyTo(
  message: Message,
  { tag, payload, ack_reply = false }: Reply,
  sender: { readonly version: Version; readonly self: NodeId; readonly message_id: string },
): Message {
  const { session_type } = message;
  const { version, self, message_id } = sender;
  const isV01 = version === 'v0.1';
  return {
    tag: tag || message.tag,
    source: isV01 ? self : message.destination,
    destination: message.source,
    payload: payload ?? (isV01 ? {} : null),
    session_id: message.session_id,
    message_id,
    // v0.1 labels the reply to a notification as part of a task session.
    ...(session_type && { session_type: isV01 ? 'task' : session_type }),
    ...(session_type && { session_stage: getReplyStage(session_type, ack_reply) }),
  };
}

function getReplyStage(session_type: SessionType, isAck: boolean): SessionStage {
  if (session_type === 'notification') return 'notification_receive';
  return isAck ? 'task_receive' : 'task_complete';
}

/**
 * Returns the received message as it is after a reply. v0.2 and v0.3 mutate it, so a
 * process that replies twice addresses the second reply to itself.
 */
export function afterReply(message: Message, sent: Message, version: Version): Message {
  return version === 'v0.1' ? message : sent;
}
