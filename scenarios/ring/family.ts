/** What this family is, what it teaches, and how its runs are to be read. */
import type { Family } from '../../sim-core/run/family.ts';
import { RAFT_SAYS, RAFT_STEPS } from '../raft-words.ts';
import { DOCUMENT } from './document.ts';
import { LESSONS } from './lessons.ts';

export const FAMILY: Family = {
  id: 'ring',
  title: 'The ring resize',
  about: 'A Master stops its members, gives their jobs to new owners, and lets them go on.',
  place: 6,
  documents: [DOCUMENT],
  lessons: LESSONS,
  protocols: ['ring', 'locks', 'raft', 'program'],
  guide: {
    keeps: [{ shape: 'ring', master: 'master', member: 'member', title: 'Ring' }],
    steps: RAFT_STEPS,
    words: {
      term: 'epoch',
      // What the servers of the record answer is a whole record.
      says: { ...RAFT_SAYS, ClientReply: '{status}' },
      // On a lane it is worth a word when a member stands still, and why.
      states: {
        normal: '',
        working: '',
        idle: '',
        starting: '',
        out: 'not in the ring',
        // Of a member with a thread for its jobs, and a lock on its list.
        quiet: '',
        waking: '',
        resting: '',
        listening: '',
        finishing: '',
        locking: 'waits for the list',
        lockingAgain: 'waits for the list',
        stopping: 'phase 1',
        cutting: 'phase 2',
        releasing: 'phase 3',
        stopped: 'stands still',
        synchronised: 'stands still',
        catchingUp: 'catching up',
        givingUp: 'giving up',
      },
      phase: 'phase',
      messages: { 'SYNC 0': 'health check' },
      // Of SYNC: what is in its `data`.
      of: ['data'],
      fields: { name: '', data: '' },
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
      'member-stands-for-ever': 'A member never went on',
      'job-never-run': 'A job was never run',
      'resumed-meets-unsynchronised': 'The ring went on before all members were ready',
      'two-member-lists-at-work': 'Two members worked by different lists',
      'master-believes-all-is-well': 'The Master did not notice that a member had stopped',
      'executed-twice': 'A job was run twice',
      'ring-stopped-for-ever': 'The whole ring stopped, and never went on',
      'living-member-dropped': 'A living member was taken for dead',
      'two-masters': 'Two Masters acted at once',
      'sync_to-below-done': 'The ring was cut before a job that had been run',
      'result-recorded-twice': 'A job was given two results',
      'handed-in-once-run-twice': 'One job was run under two numbers',
      deadlock: 'a deadlock',
    },
    terms: {
      SYNC: 'The message by which the Master stops the ring, cuts it, and lets it go on.',
      sync_to: 'The last job that is run by the old list of members.',
    },
  },
};
