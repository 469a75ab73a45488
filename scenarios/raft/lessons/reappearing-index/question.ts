/** Question: two leaders have put different writes at the same index. Which client gets the ack? */
import { matchesFields, type Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import type { RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

const ACK_FROM_S1: Pattern = {
  kind: 'send',
  node: 'S1',
  type: 'ClientReply',
  data: { status: 'OK' },
};

export const question: Question = {
  stop: (run) => findReplacement(run),

  ask: () => ({
    text: prose`On S1, entry 2 is A’s write of *2*. On the others, it is B’s write of *3*, and S1
      is about to adopt their entry. When S1 applies entry 2, to whom does it reply *ok*?`,
    choices: [
      { text: 'To neither client', because: 'A’s write is gone, and B never contacted S1.' },
      { text: 'To client A', because: 'A is waiting for entry 2.' },
      { text: 'To client B', because: 'Entry 2 is B’s write.' },
    ],
  }),
  order: [1, 2, 0],

  tell(run) {
    const replacement = findReplacement(run);
    const after = run.events.slice(replacement?.index ?? Infinity);
    const ok = after.find((event) => matchesFields(ACK_FROM_S1, event)) ?? null;
    const applied = after.find(({ node, type }) => node === 'S1' && type === 'applied') ?? null;
    return {
      right: ok ? (ok.peer === 'A' ? 1 : 2) : 0,
      happened: ok
        ? `S1 replies *ok* to ${ok.peer}, whose write is gone.`
        : 'S1 replies *ok* to neither client.',
      because: ok
        ? prose`S1 remembers that A is waiting for entry 2. S1 does not check whose write is there
          now.`
        : prose`Entry 2 now has a different term, so it is not the entry that A was waiting for.`,
      decides: applied,
      label: 'entry 2 is applied',
      shows: ok ?? applied,
    };
  },

  next: {
    ask: 'Which of Raft’s guarantees is violated?',
    answer: 'None: all logs agree. The bug is in who gets the ack.',
  },
};

/** Returns the message in which S1 receives B's write as entry 2. */
function findReplacement(run: RunHistory): TraceEvent | null {
  const arrived = run.all({ kind: 'deliver', node: 'S1', type: 'AppendEntries' });
  return arrived.find((event) => getWriter(2, event) === 'B') ?? null;
}

/** Returns the client whose command this message carries at the given index. */
function getWriter(index: number, { data }: TraceEvent): string | null {
  const { prevLogIndex, entries } = data as unknown as AppendFields;
  return entries[index - prevLogIndex - 1]?.command?.clientId ?? null;
}

/** See `scenarios/raft/protocol/nodes/messages.ts`. */
interface AppendFields {
  readonly prevLogIndex: number;
  readonly entries: readonly { readonly command: { readonly clientId: string } | null }[];
}
