/** Wording of the reasons for a lost or delayed message. A recording may give any other reason. */
import type { Reason } from '../../../sim-core/trace/event.ts';

/** Returns the label next to a lost message's ✕. */
export function getLossLabel(why: string): string {
  return REASONS[why]?.lost ?? (why === '' ? 'lost' : `lost: ${why}`);
}

/** Returns the label of a delayed message. */
export function getDelayLabel(why: string): string {
  return REASONS[why]?.delayed ?? 'delayed';
}

/** Describes why a message was lost or delayed. */
export function describeReason(why: string): string {
  return REASONS[why]?.clause ?? (why || 'reason unknown');
}

type Wording = Partial<Record<'clause' | 'lost' | 'delayed', string>>;

const REASONS: Readonly<Record<string, Wording>> = {
  loss: { clause: 'the link dropped it', lost: 'lost' },
  partition: { delayed: 'held: partition' },
  you: { clause: 'your edit', lost: 'dropped by you', delayed: 'delayed by you' },
  retransmission: { clause: 'it must be retransmitted', delayed: 'resent' },
  clog: { clause: 'the link is clogged', delayed: 'held: clogged' },
  reset: { clause: 'the connection was reset', lost: 'lost: connection reset' },
  down: { clause: 'the recipient was down', lost: 'lost: node down' },
  full: { clause: 'the link was full', lost: 'lost: link full' },
  closed: { clause: 'the recipient was closed' },
} satisfies Record<Reason, Wording>;
