/** A mistake for each rule of a log with a beginning. */
import { edit, type Mutant } from '../mutant.ts';
import {
  ANSWERS,
  CALLS,
  LAWS,
  LOG,
  OPTIONS,
  PARTS,
  RULES,
  RULE_TESTS,
  SERVER,
  SNAPSHOTS,
} from './files.ts';

export const SNAPSHOT_MUTANTS: readonly Mutant[] = [
  {
    name: 'raft: does not know the term at the end of its snapshot',
    edits: [
      edit(
        LOG,
        'snapshot && index === snapshot.lastIndex ? snapshot.lastTerm : UNKNOWN',
        'UNKNOWN',
      ),
    ],
    tests: LAWS,
  },
  {
    name: 'raft: compares what a snapshot stands for',
    edits: [edit(RULES, 'if (prevLogIndex < snapshotIndex(server)) return true;', '')],
    tests: RULE_TESTS,
  },
  {
    name: 'raft: a snapshot throws away what follows it',
    edits: [edit(SNAPSHOTS, ' || termAt(server, last) === lastTerm', '')],
    tests: ANSWERS,
  },
  {
    name: 'raft: an old snapshot takes a server back',
    edits: [edit(SNAPSHOTS, 'last <= server.commitIndex || ', '')],
    tests: PARTS,
  },
  {
    name: 'raft: forgets the snapshot when it restarts',
    edits: [edit(SERVER, 'snapshot === null ? server : {', 'true ? server : {')],
    tests: LAWS,
  },
  {
    name: 'raft: a snapshot has the newest members, and not those of its last entry',
    edits: [
      edit(
        SNAPSHOTS,
        'configuration: configurationAt(server, lastApplied)',
        'configuration: server.configuration',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: answers for a snapshot that is not on its disk',
    edits: [
      edit(
        CALLS,
        '        update(snapshots.installSnapshot),\n        ...heard,\n        persist(),',
        '        update(snapshots.installSnapshot),\n        ...heard,',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: a snapshot stands for entries that are not applied',
    edits: [edit(SNAPSHOTS, 'lastIndex: lastApplied,', 'lastIndex: firstIndex + log.length - 1,')],
    tests: PARTS,
  },
  {
    name: 'raft: cuts its log before the snapshot is on the disk',
    edits: [edit(OPTIONS, "'snapshot', 'log', 'firstIndex']", "'log', 'firstIndex', 'snapshot']")],
    tests: PARTS,
  },
  {
    name: 'raft: sends no snapshot for entries that are gone',
    edits: [edit(SNAPSHOTS, "mistake !== 'sends no snapshots'", 'false')],
    tests: ANSWERS,
  },
  {
    name: 'raft: takes a snapshot from a leader of an older term',
    edits: [
      edit(
        CALLS,
        '    { guard: when(rules.isStale), actions: reply(snapshots.refuseSnapshot) },\n',
        '',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: a snapshot puts no election off',
    edits: [
      edit(
        CALLS,
        'update(snapshots.installSnapshot),\n        ...heard,',
        'update(snapshots.installSnapshot),',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: installs a snapshot without its sessions',
    edits: [edit(SNAPSHOTS, '    sessions: data.sessions,\n', '')],
    tests: PARTS,
  },
  {
    name: 'raft: installs a snapshot without its members',
    edits: [edit(SNAPSHOTS, '...data },\n    configuration,\n', '...data },\n')],
    tests: PARTS,
  },
  {
    name: 'raft: a snapshot does not have the cluster’s time',
    edits: [edit(SNAPSHOTS, 'log[lastApplied - firstIndex]?.clock ?? 0', '0')],
    tests: PARTS,
  },
  {
    name: 'raft: installs a snapshot, and keeps a log that differs',
    edits: [
      edit(
        SNAPSHOTS,
        '    log: NO_ENTRIES,\n    firstIndex: last + 1,\n',
        '    firstIndex: last + 1,\n',
      ),
    ],
    tests: ANSWERS,
  },
  {
    name: 'raft: a place before its snapshot has the term of an empty log',
    edits: [edit(LOG, 'UNKNOWN = -1', 'UNKNOWN = 0')],
    tests: PARTS,
  },
  {
    name: 'raft: writes a snapshot before its term',
    edits: [
      edit(
        OPTIONS,
        "'currentTerm', 'votedFor', 'snapshot'",
        "'snapshot', 'currentTerm', 'votedFor'",
      ),
    ],
    tests: PARTS,
  },
];
