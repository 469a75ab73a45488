/** A message that was overtaken, and a server that deletes too much. */
import {
  A_COMMAND_COMMITS,
  COMMITTED_ENTRY_LOST,
  SAFETY,
} from '../../../sim-core/protocols/raft/claims/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { raftPaper, safe } from '../safe.ts';

const dies = { kind: 'crash' } as const;

const written: Beat = {
  when: { kind: 'end', node: 'A', why: 'ok' },
  text: 'A’s write is on a majority: it is committed, and A is told ok. A writes on and on.',
};

const elected: Beat = {
  when: { kind: 'fact', type: 'leads', after: dies },
  text: 'The other two have a new leader. From now on its log is the one that counts.',
};

const dead: readonly Beat[] = [{ when: dies, text: 'The leader dies.' }, elected];

export const lesson: Lesson = {
  id: 'raft/truncation',
  title: 'A message that was overtaken',
  alsoCalled: ['log truncation', 'stale AppendEntries', 'reordered messages', 'outdated RPC'],
  theme: 'consensus',
  question:
    'An old message arrives late, and has fewer entries than the log. What happens to the rest?',
  source: raftPaper('Figure 2: AppendEntries RPC'),
  text: [
    prose`\`AppendEntries\` says: after this entry, these follow. It is tempting to delete all that
      is there, and to put in what the message brings. That goes well as long as messages arrive in
      their order, because each brings all that was deleted, and more.`,
    prose`But a message can be late. It does not know of the entries that came after it, and so they
      are gone. The server had told the leader that it has them, and the leader has counted on it: A
      was told ok. Nor does the leader send them again. For all it knows, the server has them.`,
    prose`If the leader dies now, a server without these entries can be elected, and a write that
      was acknowledged is lost.`,
    prose`The paper says *if*: only if an entry of the log *conflicts* with one of the message, the
      same index and another term, is it deleted with all that follow it. An old message of the same
      leader conflicts with nothing.`,
  ],
  advice: prose`If an existing entry conflicts with a new one (same index but different terms),
    delete the existing entry and all that follow it.`,
  challenge: prose`A late message costs A a write. Lose one message of the leader, so that no write
    is lost.`,
  goal: {
    variant: 'always',
    by: 'hand',
    keeps: ['committed-entry-lost'],
    why: prose`A message that never arrives does no harm here: its entries come with the next one.
      One that comes late does.`,
  },
  seed: 24,
  parameters: [
    {
      name: 'late',
      title: 'A late message takes up to',
      unit: 'ms',
      least: 20,
      most: 400,
      usual: 200,
    },
  ],
  picture: {
    messages: ['AppendEntries', 'ClientReply'],
    holds: [
      { name: 'last entry', part: 'raft', path: ['log', '-1', 'command', 'command', 'value'] },
    ],
  },
  claims: [COMMITTED_ENTRY_LOST, A_COMMAND_COMMITS, ...SAFETY],
  variants: [
    {
      id: 'always',
      title: 'deletes always',
      ends: 'a write lost',
      expect: {
        ...safe,
        'leader-completeness': sometimes(28),
        'state-machine-safety': sometimes(24),
        'committed-entry-lost': sometimes(28),
        'a-command-commits': holds,
      },
      story: [
        written,
        {
          when: { kind: 'fact', type: 'truncated' },
          unless: { kind: 'fact', type: 'leads', nth: 2 },
          text: prose`A message brings entries that this server has already. It deletes them and all
            that follow, and puts in what the message has. If the message is an old one, newer
            entries are missing now.`,
        },
        ...dead,
        {
          when: { violated: 'committed-entry-lost' },
          text: prose`The new leader does not have all that A was told ok for: it had deleted an
            entry because of an old message.`,
        },
      ],
      otherwise: 'No write was lost this time: the new leader had all of them, or had them again.',
    },
    {
      id: 'on-conflict',
      title: 'deletes on a conflict',
      ends: 'safe',
      expect: { ...safe, 'committed-entry-lost': holds, 'a-command-commits': holds },
      story: [
        written,
        {
          when: dies,
          text: prose`The leader dies. However late a message came, it conflicted with no entry, and
            so none was deleted.`,
        },
        elected,
      ],
    },
  ],
};
