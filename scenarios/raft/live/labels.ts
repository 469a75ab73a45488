/** Labels of live Raft's messages. The live timeline shows the shortest one that applies. */
import type { LabelTemplates } from '../../../sim-core/trace/guide.ts';
import { LABELS } from '../lessons/labels.ts';

const COMMAND = 'entries.0.command.command';

export const MESSAGE_LABELS: LabelTemplates = {
  ...LABELS.messages,
  AppendEntries: [
    '{entries.length=0}heartbeat',
    `{entries.length=1}append x={${COMMAND}.value}`,
    `{entries.length=1}add {${COMMAND}.newServer}`,
    `{entries.length=1}remove {${COMMAND}.oldServer}`,
    `{entries.length=1}{${COMMAND}=}{entries.0.isGiven=}append no-op`,
    '{entries.length=1}append an entry',
    'append {entries.length} entries',
  ],
  AppendEntriesReply: [
    '{success=yes}{request.entries.length=0}ack',
    '{success=yes}stored',
    '{success=no}{conflict=}rejected: term {term}',
    'mismatch at entry {conflict.prevLogIndex}',
  ],
  InstallSnapshot: ['snapshot of 1–{lastIndex}'],
  InstallSnapshotReply: ['{matchIndex=0}rejected', 'has the snapshot'],
  RequestVoteReply: ['{voteGranted=yes}vote', '{voteGranted=no}vote denied'],
};
