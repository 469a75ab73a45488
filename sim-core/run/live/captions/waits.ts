/** Calls that cannot end for now: their obstacles, and their place in the current caption. */
import type { TraceEvent } from '../../../trace/event.ts';
import type { Call, Draft, Scene } from './narrator.ts';
import { nameCall } from './tell-calls.ts';
import type { Telling } from './telling.ts';

/** The obstacle of each call that has one, oldest call first. */
export type Waits = ReadonlyMap<Call, string>;

const MAX_TEXT_LENGTH = 76;
const MAX_REASON_LENGTH = 110;

export function findWaits({ scene, narrator }: Telling): Waits {
  const waits = new Map<Call, string>();
  for (const call of scene.calls) {
    const generic = findObstacle(call, scene);
    const reason = narrator.explainWait ? narrator.explainWait(call, scene, generic) : generic;
    if (reason !== null) waits.set(call, reason);
  }
  return waits;
}

/** Adds the oldest call that waits, and usually gives its obstacle as the reason. */
export function mentionWait(draft: Draft, waits: Waits, telling: Telling): Draft {
  const own = draft.call && waits.get(draft.call);
  if (draft.call && own !== undefined && draft.kind === 'result' && !draft.keepsReason)
    return { ...draft, text: `${draft.text} ${draft.call.node} does not know yet.`, reason: own };
  const [call, reason = ''] = [...waits].find(([one]) => one !== draft.call) ?? [];
  if (!call) return draft;
  const isWaiting = own !== undefined;
  const isNext = draft.call?.end && draft.call.node === call.node;
  const name = isNext ? `${call.node}’s next call` : nameCall(call, telling);
  const mention = `${name} ${isWaiting ? 'waits too' : 'still waits'}.`;
  if (draft.call && draft.keepsReason) {
    // After the mention, the reason would seem to be about the call that waits.
    const both = `${draft.reason} ${mention}`.trim();
    return both.length <= MAX_REASON_LENGTH ? { ...draft, reason: both } : draft;
  }
  const text = `${draft.text} ${mention}`;
  const fits = text.length <= MAX_TEXT_LENGTH;
  if (isWaiting || draft.keepsReason || draft.kind === 'finding')
    return fits ? { ...draft, text } : draft;
  return fits ? { ...draft, text, reason } : { ...draft, reason: `${mention} ${reason}` };
}

function findObstacle(call: Call, scene: Scene): string | null {
  const { node, begin, sent, lost, isAnswered, receivers } = call;
  if (scene.getStatus(node) === 'paused') return `${node} is paused, so it handles no reply.`;
  if (receivers.length > 1) return findMissingReceivers(call, scene);
  const describe = (from: string, to: string): string => {
    if (from === node) return `${node}’s request to ${to}`;
    return `${from}’s ${to === node ? 'reply' : 'message'} to ${to}`;
  };
  const isOwn = (one: TraceEvent): boolean =>
    one.index === sent?.index || (one.request !== '' && one.request === begin.request);
  const held = scene.held.find(isOwn);
  if (held) return `You are holding ${describe(held.node, held.peer)}.`;
  if (lost?.why === 'you') return `You dropped ${describe(lost.peer, lost.node)}.`;
  if (!sent) return null;
  const { peer } = sent;
  const status = scene.getStatus(peer);
  const cut = scene.isCut(node, peer) ? ' and behind a partition' : '';
  if (status !== 'up' && !isAnswered)
    return `${node} sent it to ${peer}, which is ${status}${cut}.`;
  if (lost?.why === 'reset')
    return `${describe(lost.peer, lost.node)} was lost with a broken connection.`;
  if (scene.isCut(node, peer) || scene.isCut(peer, node))
    return `A partition separates ${node} from ${peer}.`;
  return lost && `${describe(lost.peer, lost.node)} was lost.`;
}

/** A broadcast often needs only a majority, so the loss of a minority is no obstacle. */
function findMissingReceivers({ node, receivers }: Call, scene: Scene): string | null {
  const reached = receivers.filter((one) => scene.canReach(node, one)).length;
  if (2 * reached > receivers.length) return null;
  return `${node} reaches ${reached} of the ${receivers.length} nodes that it asked.`;
}
