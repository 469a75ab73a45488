/** The family's sources and display names. Its live cluster loads them without the lessons. */
import type { FamilyInfo } from '../../sim-core/lesson/family.ts';
import { RAFT_SAYS, RAFT_STEPS } from '../raft/protocol/words.ts';
import { DOCUMENT } from '../shared/ring-document.ts';
import { FAULT_MODEL } from './fault-model.ts';
import { LABELS } from './lessons/labels.ts';
import { CORRECTIONS } from './corrections.ts';

export const FAMILY: FamilyInfo = {
  id: 'ring',
  title: 'Cluster resizing',
  about: 'A Master stops its members, reassigns their jobs, and resumes them.',
  declaresEvents: true,
  hasStrictRates: true,
  documents: [DOCUMENT],
  faultModel: FAULT_MODEL,
  protocols: ['ring/protocol', 'locks/protocol', 'raft/protocol', 'shared/program'],
  corrections: CORRECTIONS,
  guide: {
    lanes: {
      Master: 'coordinator',
      Deputy: 'standby',
      Record: 'job store',
      servers: 'Raft server',
    },
    transport: ['SUBSCRIBE'],
    keeps: [{ shape: 'ring', master: 'master', member: 'member', title: 'Ring' }],
    steps: {
      ...RAFT_STEPS,
      facts: {
        'believes the ring is stopped': 'is stopped for a resize',
        'believes the ring is running': 'finishes the resize',
        'believes members': 'regards the ring as running, with the members {value}',
        'believes members nothing': 'has no list of members',
        'believes sync_to': '',
        'noticed silence': 'declares {value} dead',
      },
    },
    labels: LABELS,
    words: {
      term: 'epoch',
      ownTerms: { R1: 'term', R2: 'term', R3: 'term' },
      roles: { leads: 'Master', follows: 'member' },
      leadsAcrossTerms: true,
      // Replies from the record servers contain the whole record, so show only the status.
      says: { ...RAFT_SAYS, ClientReply: '{status}' },
      // Lanes are labelled only when a member is stopped or blocked.
      states: {
        normal: '',
        working: '',
        idle: '',
        starting: '',
        out: 'not in the ring',
        // States of a member that has a job thread and a lock on its list.
        quiet: '',
        waking: '',
        resting: '',
        listening: '',
        finishing: '',
        locking: 'waits for the lock',
        lockingAgain: 'waits for the lock',
        stopping: 'phase 1',
        cutting: 'phase 2',
        releasing: 'phase 3',
        stopped: 'stopped',
        synchronised: 'stopped',
        catchingUp: 'catching up',
        givingUp: 'aborting',
        gathering: 'waits for subscribers',
        settling: 'recording results',
        deputy: 'standby',
        handingIn: 'submitting',
        givenUp: 'gave up',
      },
      timers: {
        patience: 'timeout',
        again: 'retry',
        alive: 'heartbeat',
        silence: 'failover timeout',
        check: 'health check',
        wakes: 'wake-up',
        first: 'first part of job',
        rest: 'rest of job',
      },
      values: {
        'stands still': 'is stopped',
        'is at work': 'is running',
        refused: 'rejected',
        known: 'duplicate',
      },
      phase: 'phase',
      messages: { 'SYNC 0': 'health check' },
      // Show the fields inside a SYNC's `data`.
      of: ['data'],
      fields: { name: '', data: '', said: 'serial' },
      reads: {
        sync_to: 'data.sync_to',
        members: 'data.members',
        again: 'data.again',
        current_job: 'data.current_job',
        ack: 'data.ack',
      },
    },
    claims: {
      'stopped-before-phase-2': 'all members have stopped before phase 2',
    },
    happened: {
      'member-stands-for-ever': 'A member stayed stopped',
      'job-never-run': 'A job was never run',
      'resumed-meets-unsynchronised': 'The ring resumed before all members were ready',
      'two-member-lists-at-work': 'Two members used different lists',
      'master-believes-all-is-well': 'The Master overlooked a stopped member',
      'executed-twice': 'A job was run twice',
      'ring-stopped-for-ever': 'The ring got stuck',
      'living-member-dropped': 'A live member was declared dead',
      'two-masters': 'Two Masters acted at once',
      'sync_to-below-done': 'The new list covered a job that had already run',
      'result-recorded-twice': 'A job got two results',
      'handed-in-once-run-twice': 'One job was run under two numbers',
      deadlock: 'A deadlock occurred',
    },
    didNotHappen: {
      'member-stands-for-ever': 'No member stayed stopped forever',
      'job-never-run': 'No job was skipped',
      'resumed-meets-unsynchronised': 'The ring never resumed before all members were ready',
      'two-member-lists-at-work': 'Members never used different lists',
      'master-believes-all-is-well': 'The Master never overlooked a stopped member',
      'executed-twice': 'No job was run twice',
      'ring-stopped-for-ever': 'The ring never got stuck',
      'living-member-dropped': 'No live member was declared dead',
      'two-masters': 'Two Masters never acted at once',
      'sync_to-below-done': 'No new list reassigned a job that had already run',
      'result-recorded-twice': 'No job got two results',
      'handed-in-once-run-twice': 'No job was run under two numbers',
      deadlock: 'No deadlock occurred',
    },
    terms: {
      SYNC:
        'The message that the Master uses to stop the ring, send the new member list, and ' +
        'resume.',
      sync_to: 'The cut: the last job that is assigned by the old member list.',
    },
  },
};
