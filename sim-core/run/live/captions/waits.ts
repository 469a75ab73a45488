/** Calls that cannot end for now: their obstacles, and their place in the current caption. */
import type { NodeId } from '../../../base/names.ts';
import { partition } from '../../../network/faults.ts';
import { stateFault } from '../../../trace/faults/descriptors.ts';
import { MAX_REASON_LENGTH, MAX_TEXT_LENGTH } from './caption.ts';
import type { Call, Draft, Scene } from './narrator.ts';
import { describeAbsence, isSeparated, nameNode, nameNodes, startSentence } from './node-words.ts';
import { nameCall } from './tell-calls.ts';
import type { Telling } from './telling.ts';

/** The obstacle of each call that has one, oldest call first. */
export type Waits = ReadonlyMap<Call, string>;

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
  if (draft.isWhole) return draft;
  const own = draft.call && waits.get(draft.call);
  if (draft.call && own !== undefined && draft.kind === 'result' && !draft.keepsReason)
    return { ...draft, text: `${draft.text} ${draft.call.node} does not know yet.`, reason: own };
  const [call, reason = ''] = [...waits].find(([one]) => one !== draft.call) ?? [];
  if (!call) return draft;
  const isWaiting = own !== undefined;
  const isNext = draft.call?.end && draft.call.node === call.node;
  const name = isNext ? `${nameNode(call.node)}’s next call` : nameCall(call, telling);
  const mention = `${startSentence(name)} ${isWaiting ? 'waits too' : 'still waits'}.`;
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

/** Names every obstacle, because removing only one would not end the wait. */
function findObstacle(call: Call, scene: Scene): string | null {
  const isPaused = scene.getStatus(call.node) === 'paused';
  const others =
    call.receivers.length > 1
      ? [findMissingReceivers(call, scene)]
      : [findStoppedMessage(call, scene), findAbsentReceiver(call, scene)];
  const effect = others.some(Boolean) ? '' : ', so it handles no reply';
  const pause = isPaused ? `${nameNode(call.node)} is paused${effect}.` : null;
  return (
    [pause, ...others]
      .filter((one) => one !== null)
      .map(startSentence)
      .join(' ') || null
  );
}

function findStoppedMessage({ node, begin, sent, lost }: Call, scene: Scene): string | null {
  if (!sent) return null;
  const describe = (from: NodeId, to: NodeId): string => {
    const noun = to === node ? 'reply' : 'message';
    return `${nameNode(from)}’s ${from === node ? 'request' : noun} to ${nameNode(to)}`;
  };
  // The call no longer waits for the messages of an earlier attempt.
  const held = scene.held.find(({ index, request }) => {
    return (
      index === sent.index || (index > sent.index && request !== '' && request === begin.request)
    );
  });
  if (held) return `You are holding ${describe(held.node, held.peer)}.`;
  if (!lost) return null;
  const message = describe(lost.peer, lost.node);
  if (lost.why === 'you') return `You dropped ${message}.`;
  // The receiver's absence says more than the loss that it caused.
  if (lost.node === sent.peer && scene.getStatus(sent.peer) === 'down') return null;
  if (lost.why === 'partition' && isSeparated(scene, node, sent.peer)) return null;
  return `${message} was lost${lost.why === 'reset' ? ' with a broken connection' : ''}.`;
}

function findAbsentReceiver({ node, sent, isAnswered }: Call, scene: Scene): string | null {
  if (!sent) return null;
  const client = nameNode(node);
  const peer = nameNode(sent.peer);
  if (scene.getStatus(sent.peer) !== 'up' && !isAnswered)
    return `${client} called ${peer}, which is ${describeAbsence(scene, sent.peer, node)}.`;
  return isSeparated(scene, node, sent.peer)
    ? `${stateFault(partition([node], [sent.peer]), { nameNodes })}.`
    : null;
}

/** A broadcast often needs only a majority, so the loss of a minority is no obstacle. */
function findMissingReceivers({ node, receivers }: Call, scene: Scene): string | null {
  const reached = receivers.filter((one) => describeAbsence(scene, one, node) === '').length;
  if (2 * reached > receivers.length) return null;
  return `${nameNode(node)} reaches ${reached} of the ${receivers.length} nodes that it asked.`;
}
