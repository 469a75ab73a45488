/** Text descriptions of event patterns, which trigger faults. */
import type { EventKind } from '../../kernel/events/event.ts';
import type { Pattern } from '../../kernel/events/pattern.ts';
import { describeNode } from '../../trace/faults/phrases.ts';

/** "the 2nd fact leads of S1 with term 3, after the 1st crash of S2" */
export function describePattern(pattern: Pattern): string {
  const { kind, enters, why, data, nth = 1, after } = pattern;
  const fields = Object.entries(data ?? {}).map(([field, value]) => `${field} ${String(value)}`);
  const words = [
    `the ${formatOrdinal(nth)} ${NOUNS[kind] ?? kind}`,
    ...(MESSAGES.includes(kind) ? describeMessage(pattern) : describeNodeAndType(pattern)),
    enters === undefined ? '' : `into ${enters}`,
    why === undefined ? '' : `(${why})`,
    fields.length === 0 ? '' : `with ${fields.join(', ')}`,
  ];
  const description = words.filter((word) => word !== '').join(' ');
  return after === undefined ? description : `${description}, after ${describePattern(after)}`;
}

const MESSAGES: readonly EventKind[] = ['send', 'deliver', 'lose', 'duplicate', 'delay'];

/** "of AppendEntries to S2 from S1". The event's own node comes first, as in the event table. */
function describeMessage({ kind, node, part, peer, type }: Pattern): string[] {
  const [nodePreposition, peerPreposition] = kind === 'send' ? ['by', 'to'] : ['to', 'from'];
  return [
    `of ${type ?? 'a message'}`,
    node === undefined ? '' : `${nodePreposition} ${describePart(node, part)}`,
    peer === undefined ? '' : `${peerPreposition} ${describeNode(peer)}`,
  ];
}

function describeNodeAndType({ node, part, peer, type = '' }: Pattern): string[] {
  return [
    type,
    node === undefined ? '' : `of ${describePart(node, part)}`,
    peer === undefined ? '' : `from ${describeNode(peer)}`,
  ];
}

/** Nouns for the event kinds whose names are not nouns. */
const NOUNS: Partial<Readonly<Record<EventKind, string>>> = {
  send: 'sending',
  deliver: 'delivery',
  lose: 'loss',
  duplicate: 'duplication',
  take: 'start of work on',
  timerSet: 'setting of timer',
  timerFired: 'firing of timer',
  timerCancelled: 'cancellation of timer',
  persist: 'write',
  synced: 'sync',
  open: 'opening',
  close: 'closing',
  begin: 'call of',
  end: 'end of',

  heal: 'partition heal',
  linkDown: 'broken connection',
  linkUp: 'new connection',
  clock: 'clock change',
  slowSync: 'disk speed change',
  blocked: 'block',
  unblocked: 'end of a block',
};

export function formatOrdinal(n: number): string {
  const tens = n % 100;
  const ones = n % 10;
  if (tens >= 11 && tens <= 13) return `${n}th`;
  return `${n}${ones === 1 ? 'st' : ones === 2 ? 'nd' : ones === 3 ? 'rd' : 'th'}`;
}

function describePart(node: string, part: string | undefined): string {
  return part === undefined ? describeNode(node) : `${describeNode(node)}’s ${part}`;
}
