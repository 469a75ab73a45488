/** Captions and screen reader text for the sockets panel. */
import { count } from '../../../../../sim-core/base/text/format.ts';
import { isFilled, type Queue, type QueuedMessage } from '../../../../model/trace-index/sockets.ts';
import type { SocketLink } from '../../../../model/trace-index/sockets.ts';

const STAGES: readonly QueuedMessage['stage'][] = ['to be sent', 'underway', 'to be read'];

/** Returns "C#1 to be sent" or "full: 4 of 4, 2 dropped". Returns '' for an idle queue. */
export function formatCaption(queue: Queue): string {
  const { messages, taken, places, dropped } = queue;
  const counted = STAGES.flatMap((stage) => {
    const [first, ...others] = messages.filter((one) => one.stage === stage);
    if (!first) return [];
    const label = stage === 'underway' ? 'in flight' : stage;
    return `${(others.length === 0 && first.request) || others.length + 1} ${label}`;
  });
  const held = isFilled(queue) ? [`full: ${taken} of ${places}`] : counted;
  return [...held, ...(dropped.length > 0 ? [`${dropped.length} dropped`] : [])].join(', ');
}

/** Returns the reason that a link is down, or '' if it is connected. */
export function formatLinkStatus({ standing }: SocketLink): string {
  if (standing === 'up') return '';
  return standing === 'connecting' ? 'not connected' : standing;
}

/** "From C to S: 1 to be sent, room for 1000 messages, not connected" */
export function describeQueue(queue: Queue, link: SocketLink): string {
  const { from, to, places } = queue;
  const room = places === 0 ? 'no limit' : `room for ${count(places, 'message')}`;
  const parts = [formatCaption(queue) || 'empty', room, formatLinkStatus(link)];
  return `From ${from.node} to ${to.node}: ${parts.filter((one) => one !== '').join(', ')}`;
}
