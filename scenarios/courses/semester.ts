/**
 * A fourteen-week course with one lecture and one lab a week. Client-visible behaviour comes before
 * the mechanism behind it, and a failing fix comes before the working one. Until week nine, each
 * week has one kind of fault.
 */
import type { Pack, SketchStep, Step } from '../../sim-core/teaching/pack.ts';
import { prose } from '../shared/vocabulary.ts';
import { createLessonStep } from './lesson-step.ts';
import { CLOCK_SKETCHES, CONSISTENCY_SKETCHES, CUT_SKETCHES, RAFT_SKETCHES } from './sketches.ts';

interface Week {
  readonly title: string;
  readonly goals: string;
  /** The family of each lesson whose name has no prefix. */
  readonly family: string;
  /** Lesson names in order, separated by spaces. */
  readonly lessons: string;
  readonly sketches?: readonly SketchStep[];
  /** Its model answer is in `docs/guide/semester.md`. */
  readonly task: string;
}

const WEEKS: readonly Week[] = [
  {
    title: '1. Order and time',
    goals: prose`Read a space-time diagram, tell ordered events from concurrent ones, and explain
      why a linearizable store can still surprise its clients.`,
    family: 'store',
    lessons: 'client-order put-versus-update shared-value',
    sketches: [...CLOCK_SKETCHES, ...CUT_SKETCHES],
    task: prose`In “Put versus update”, choose “both put (create if absent)” and find a seed where
      A’s write is rejected. Select the event at which A learns this, and use its light cone to
      explain the rejection.`,
  },
  {
    title: '2. Check, then act',
    goals: prose`Recognise a check-then-act race, fix it with a conditional write, and state the
      limits of compare-and-swap and of a mutex.`,
    family: 'store',
    lessons: 'counter last-seat take-all aba thread-safe',
    task: prose`Write a compare-and-swap loop that adds one to a counter while two other clients do
      the same. Argue that no increment is lost and that every client finishes.`,
  },
  {
    title: '3. Multiple entries',
    goals: prose`Identify a store’s unit of atomicity, and keep related values consistent without
      transactions.`,
    family: 'store',
    lessons: 'two-entries unless-otherwise-noted streaming one-writer update-delay',
    task: prose`In “Two entries that must match”, choose “a version, written last” and seed 2. Make
      B accept a mismatched pair with as few edits as you can. Explain why “seqlock” does not have
      this flaw.`,
  },
  {
    title: '4. Missing replies',
    goals: prose`Treat a timeout as an unknown outcome, say what an acknowledgement guarantees, and
      make a retry safe.`,
    family: 'store',
    lessons: 'lost-reply reply-means-done rpc/blocked-forever rpc/reconnect rpc/executed-twice',
    task: prose`Make a table that compares at-most-once, at-least-once and exactly-once execution.
      For each, state what the client and the server do, and what the client knows after a reply and
      after giving up.`,
  },
  {
    title: '5. Load',
    goals: prose`Explain head-of-line blocking and retry storms, and choose between dropping,
      blocking and flow control.`,
    family: 'rpc',
    lessons: 'one-at-a-time kvs/slow-handler retry-storm pubsub/slow-subscriber',
    task: prose`In “Many clients at once”, choose “fixed timeout” and vary the number of clients.
      Find the threshold at which clients start to give up, and explain it.`,
  },
  {
    title: '6. Deadlock',
    goals: 'Draw a wait-for graph, tell deadlock from starvation, and remove a cycle by design.',
    family: 'locks',
    lessons: prose`reentrant lock-order readers-writer kvs/blocked-reactor rpc/call-cycle
      queries/pool-deadlock proxy/crossed-sends`,
    task: prose`Draw the wait-for cycle of each lesson, and name what is held and what is awaited.
      Which lesson has no cycle, and what goes wrong there instead?`,
  },
  {
    title: '7. Notifications',
    goals: prose`Tell state from events, and design a subscription that works for late and restarted
      subscribers.`,
    family: 'kvs',
    lessons: prose`pubsub/slow-joiner watch-chaining replacement-updates centralised-triggers
      notify-and-persist global-notification`,
    task: prose`Choose a change notification scheme for three services: a configuration reloader, a
      job scheduler and a cache. Say what each does after a restart.`,
  },
  {
    title: '8. Replicas and versions',
    goals: prose`State the session guarantees, tell them from linearizability, and carry causality
      between clients with a version.`,
    family: 'kvs',
    lessons: prose`stale-follower out-of-band-trigger out-of-order-lookups unheard-write
      request-response commit-merge`,
    sketches: CONSISTENCY_SKETCHES,
    task: prose`Among the lessons so far, find one run that violates read-your-writes, and one with
      a stale read that does not. Explain the difference.`,
  },
  {
    title: '9. Failure detection',
    goals: prose`Explain why a timeout cannot tell a crashed process from a slow one, and make a
      lease safe with fencing tokens.`,
    family: 'store',
    lessons: 'locks/lease put-as-lock rpc/paranoid-pirate ring/false-suspicion queries/dead-owner',
    task: prose`In “A lock that expires”, find a run of “fencing tokens, writes only” that loses an
      update. Then explain what the file must check to be safe.`,
  },
  {
    title: '10. Coordination through shared state',
    goals: prose`Coordinate processes through a shared registry, and predict what happens when an
      owner or the registry fails.`,
    family: 'queries',
    lessons: prose`run-poll-get run-it-again ask-the-database lock-too-late check-then-wait
      cancel-and-rerun redis-lost`,
    task: prose`Write a one-page decision record for this week’s query service. How does it avoid
      running a query twice, which alternatives did you reject, and which failures remain?`,
  },
  {
    title: '11. Scatter-gather',
    goals: prose`Distribute work and collect the replies, size a quorum, and match each reply to its
      sender and round.`,
    family: 'proxy',
    lessons: prose`master-worker notification and-or sixty-percent fast-worker straggler
      ack-for-result swallowed-message rejoin`,
    task: prose`In “The fast worker”, choose “count updates” and write a condition that waits for
      one update from each worker. What does your condition do if a worker crashes, and what would
      you change?`,
  },
  {
    title: '12. Data migration',
    goals: prose`Move data and ownership without losing writes, and keep a cluster safe through
      restarts, partitions and lost messages.`,
    family: 'store',
    lessons: prose`ring-lookup migration-hole one-copy replica-read split-ring ring/resize
      ring/stale-ack ring/lost-release`,
    task: prose`In “A ring is resized”, after which phases must the Master wait for all replies, and
      why? Answer first for a reliable network, and then for one that loses messages.`,
  },
  {
    title: '13. Consensus',
    goals: prose`Explain Raft’s elections, replication and commit rule, and name the property that
      each rule protects.`,
    family: 'raft',
    lessons: prose`ring/member-dies ring/master-dies election replication leader-in-the-minority
      disruptive-server partial-partition forgotten-vote truncation figure-8`,
    sketches: RAFT_SKETCHES,
    task: prose`Choose a variant that removes one rule from Raft. Find a run that fails, shrink it
      in Explore, and show at which step the rule would have prevented the failure.`,
  },
  {
    title: '14. Consensus in practice',
    goals: prose`Add linearizable reads, client sessions, snapshots and membership changes to Raft
      without breaking its guarantees.`,
    family: 'raft',
    lessons: prose`stale-read read-token-reuse duplicate-command expired-session reappearing-index
      handing-over snapshot recovery new-voter membership jobs rpc/should-you-use-this`,
    task: prose`Present a design of your own. State its guarantees and assumptions, and show the
      worst run that you can find for it in the closest lesson.`,
  },
];

export const SEMESTER: Pack = {
  id: 'semester',
  title: 'Distributed systems in fourteen weeks',
  text: prose`There are two sessions a week. The first presents the lessons, and in the second
    students modify them. Each week has learning goals, readings and a task whose result is a link
    or a page. Each lesson has a note on what to ask the room or look for.`,
  steps: WEEKS.flatMap(listSteps),
};

function listSteps({ title, goals, family, lessons, sketches = [], task }: Week): readonly Step[] {
  const steps = lessons.split(' ').map((name): Step => {
    return createLessonStep(name.includes('/') ? name : `${family}/${name}`);
  });
  return [{ heading: title, text: `Goals: ${goals}\n\nTo submit: ${task}` }, ...steps, ...sketches];
}
