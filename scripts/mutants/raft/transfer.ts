/** A mistake for each rule of handing over. */
import { edit, type Mutant } from '../mutant.ts';
import { ELECTIONS, LEADER, PARTS, SERVER, TABLES, TRANSFER } from './files.ts';

export const TRANSFER_MUTANTS: readonly Mutant[] = [
  {
    name: 'raft: takes commands while it hands over',
    edits: [edit(LEADER, 'return transfers ? [elsewhere] : [];', 'return transfers ? [] : [];')],
    tests: PARTS,
  },
  {
    name: 'raft: hands over to a server that lacks entries',
    edits: [edit(TRANSFER, ' && matchIndex[transfer.to] === lastIndex(server)', '')],
    tests: PARTS,
  },
  {
    name: 'raft: stands because a leader of old wanted it',
    edits: [edit(ELECTIONS, 'term === server.currentTerm && mayStand', 'mayStand')],
    tests: TABLES,
  },
  {
    name: 'raft: hands over to a learner',
    edits: [edit(TRANSFER, ' && isVoter(server.configuration, target)', '')],
    tests: PARTS,
  },
  {
    name: 'raft: hands over for ever',
    edits: [
      edit(
        LEADER,
        '[send(transferFailed), update(transfer.endTransfer)]',
        '[send(transferFailed)]',
      ),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: changes members while it hands over',
    edits: [edit(LEADER, '!server.transfer && membership.isChangeDue', 'membership.isChangeDue')],
    tests: PARTS,
  },
  {
    name: 'raft: leaves joint consensus while it hands over',
    edits: [
      edit(LEADER, '!server.transfer && membership.mayLeaveJoint', 'membership.mayLeaveJoint'),
    ],
    tests: PARTS,
  },
  {
    name: 'raft: asks whether it would win although it was told to stand',
    edits: [
      edit(
        SERVER,
        'TimeoutNow: timeoutNow()',
        'TimeoutNow: settings.preVote ? stand(settings) : timeoutNow()',
      ),
    ],
    tests: PARTS,
  },
];
