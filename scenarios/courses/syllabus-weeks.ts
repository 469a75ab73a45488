/** The weeks of the syllabus course, with a note on each lesson that the semester course lacks. */
import type { SketchStep } from '../../sim-core/teaching/pack.ts';
import { prose } from '../shared/vocabulary.ts';
import { CLOCK_SKETCHES, CONSISTENCY_SKETCHES, CUT_SKETCHES, RAFT_SKETCHES } from './sketches.ts';

export interface Week {
  readonly title: string;
  readonly goals: string;
  /** Lesson ids in order, separated by spaces. An id without a family is a classic. */
  readonly lessons: string;
  readonly sketches?: readonly SketchStep[];
  /** The id of a coding assignment. */
  readonly assignment?: string;
}

export const WEEKS: readonly Week[] = [
  {
    title: 'Failure models and RPC',
    goals: prose`Explain why a lost reply cannot be told from a lost request, and compare
      at-most-once with at-least-once execution.`,
    lessons: 'two-generals store/lost-reply rpc/executed-twice rpc/retry-storm',
  },
  {
    title: 'MapReduce and failure detectors',
    goals: prose`Run a job on workers that may be slow or dead, and explain why a timeout can
      suspect a live node.`,
    lessons: 'proxy/master-worker proxy/straggler ring/member-dies ring/false-suspicion',
  },
  {
    title: 'Time',
    goals: prose`Define happens-before, compute Lamport and vector timestamps, and state what clock
      skew does to last write wins.`,
    lessons: 'lamport-clocks physical-clocks vector-clocks',
    sketches: CLOCK_SKETCHES,
    assignment: 'vector-clocks',
  },
  {
    title: 'Broadcast and global state',
    goals: prose`Distinguish FIFO, causal and total order, recognise a consistent cut, and take a
      snapshot of a running system.`,
    lessons: 'store/client-order causal-broadcast snapshot',
    sketches: CUT_SKETCHES,
    assignment: 'causal-broadcast',
  },
  {
    title: 'Replication',
    goals: prose`Say when a replicated write has committed, and fail over without losing a write or
      serving a stale read.`,
    lessons: 'store/one-copy primary-backup chain-replication',
  },
  {
    title: 'Consistency and CAP',
    goals: prose`Judge a history against linearizability, sequential and causal consistency, state
      the CAP theorem, and explain what overlapping quorums guarantee.`,
    lessons: 'kvs/stale-follower consistency-models store/split-ring quorums',
    sketches: CONSISTENCY_SKETCHES,
    assignment: 'quorums',
  },
  {
    title: 'Dynamo',
    goals: prose`Place keys by consistent hashing, spread updates and deletes by gossip, and design
      a merge that converges.`,
    lessons: 'store/ring-lookup store/migration-hole gossip crdts',
    assignment: 'crdts',
  },
  {
    title: 'Consensus and FLP',
    goals: prose`Explain why Paxos never chooses two values, what FLP rules out, and how randomness
      restores progress.`,
    lessons: 'paxos raft/election',
    assignment: 'paxos',
  },
  {
    title: 'Raft',
    goals: prose`State when a log entry is committed, what a server must persist, and why a leader
      counts only entries of its own term.`,
    lessons: 'raft/replication raft/leader-in-the-minority raft/forgotten-vote raft/figure-8',
    sketches: RAFT_SKETCHES,
  },
  {
    title: 'Services on Raft',
    goals: prose`Add client sessions, linearizable reads, snapshots and membership changes to a
      replicated log.`,
    lessons: 'raft/duplicate-command raft/stale-read raft/snapshot raft/membership',
  },
  {
    title: 'Coordination and caches',
    goals: prose`Protect a resource with leases and fencing tokens, and say what watches and caches
      may miss.`,
    lessons: 'locks/lease kvs/watch-chaining store/update-delay',
  },
  {
    title: 'Transactions',
    goals: prose`Recognise a lost update, a deadlock and write skew, and test serializability with a
      dependency graph.`,
    lessons: 'store/counter store/two-entries locks/lock-order snapshot-isolation',
  },
  {
    title: 'Atomic commit and Spanner',
    goals: prose`Explain when two-phase commit blocks, how a replicated coordinator helps, and how
      commit wait gives external consistency.`,
    lessons: 'two-phase-commit ring/master-dies commit-wait',
    assignment: 'two-phase-commit',
  },
  {
    title: 'Byzantine faults',
    goals: prose`Explain the bound of 3f + 1 nodes, and compare its certainty with the probabilistic
      finality of proof of work.`,
    lessons: 'byzantine-generals nakamoto',
  },
];

/** By the classic's name. Students see a note before they answer, so it reveals no outcome. */
export const CLASSIC_NOTES: Readonly<Record<string, string>> = {
  'two-generals': 'After each message, ask what each general knows about the other.',
  'lamport-clocks': 'Select an event and look at its light cone. Which events lie outside it?',
  'physical-clocks': 'Compare the skew between two clocks with the latency of one message.',
  'vector-clocks': 'Have the room compute the vector of a receive before you show it.',
  'causal-broadcast': 'List the pairs of posts that each order constrains.',
  snapshot: 'Follow one transfer. On which side of the cut are its two ends?',
  'primary-backup': 'Ask which servers know about the new view, and when they learn of it.',
  'chain-replication': 'Ask at which moment a write takes effect, and who knows it then.',
  'consistency-models': 'Have the room look for one order of all operations that fits the results.',
  quorums: 'Mark the replicas that have the new value at the start of each read.',
  gossip: 'Ask how a replica can tell a deleted entry from one that it has never seen.',
  crdts: 'Write down both carts after each edit, and merge them by hand.',
  paxos: 'Track each acceptor’s promise. What does a new ballot do to the previous one?',
  'snapshot-isolation': 'Write down the rows that each transaction reads and writes.',
  'two-phase-commit': 'For each moment of the crash, ask what a participant can safely do.',
  'commit-wait': 'Place each timestamp on the axis of true time.',
  'byzantine-generals': 'Cover every lane but one. What can that lieutenant conclude?',
  nakamoto: 'Ask the room to estimate the odds before you run 100 seeds.',
};
