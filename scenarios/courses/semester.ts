/**
 * A fourteen-week course with one lecture and one lab a week. Client-visible behaviour comes before
 * the mechanism behind it, and a failing fix comes before the working one. Until week nine, each
 * week has one kind of fault.
 */
import type { Pack, Step } from '../../sim-core/teaching/pack.ts';
import { prose } from '../vocabulary.ts';

export const SEMESTER: Pack = {
  id: 'semester',
  title: 'Distributed systems in fourteen weeks',
  text: prose`There are two sessions a week. The first presents the lessons, and in the second
    students modify them. Each week ends with a task whose result is a link or a page.`,
  steps: [
    ...week('1. Order and time', 'store', 'client-order put-versus-update shared-value', {
      task: 'Find a seed where A’s write is rejected. Explain why, using one light cone.',
    }),
    ...week('2. Check, then act', 'store', 'counter last-seat take-all aba thread-safe', {
      task: 'Write a compare-and-swap loop that is correct with two other clients running.',
    }),
    ...week(
      '3. Multiple entries',
      'store',
      'two-entries unless-otherwise-noted streaming one-writer update-delay',
      { task: 'Break “a version, written last” with as few edits as you can.' },
    ),
    ...week(
      '4. Missing replies',
      'store',
      'lost-reply reply-means-done rpc/blocked-forever rpc/reconnect rpc/executed-twice',
      { task: 'Make a table that compares the guarantees of at-most-once and at-least-once.' },
    ),
    ...week('5. Load', 'rpc', 'one-at-a-time kvs/slow-handler retry-storm pubsub/slow-subscriber', {
      task: 'Change one parameter until the system collapses. Where is the threshold?',
    }),
    ...week(
      '6. Deadlock',
      'locks',
      prose`reentrant lock-order readers-writer kvs/blocked-reactor rpc/call-cycle
        queries/pool-deadlock proxy/crossed-sends`,
      {
        task:
          'These lessons show the same wait cycle in different forms. Draw it once and name its ' +
          'parts in each lesson.',
      },
    ),
    ...week(
      '7. Notifications',
      'kvs',
      prose`pubsub/slow-joiner watch-chaining replacement-updates centralised-triggers
        notify-and-persist global-notification`,
      { task: 'Choose a change notification scheme for three services that you know.' },
    ),
    ...week(
      '8. Replicas and versions',
      'kvs',
      prose`stale-follower out-of-band-trigger out-of-order-lookups unheard-write
        request-response commit-merge`,
      { task: 'Find a run that violates read-your-writes, and one that only appears to.' },
    ),
    ...week(
      '9. Failure detection',
      'store',
      'locks/lease put-as-lock rpc/paranoid-pirate ring/false-suspicion queries/dead-owner',
      { task: 'Break a lease. Then explain what the resource must check to be safe.' },
    ),
    ...week(
      '10. Coordination through shared state',
      'queries',
      prose`run-poll-get run-it-again ask-the-database lock-too-late check-then-wait
        cancel-and-rerun redis-lost`,
      { task: 'Write the decision record that this system should have had.' },
    ),
    ...week(
      '11. Scatter-gather',
      'proxy',
      prose`master-worker notification and-or sixty-percent fast-worker straggler ack-for-result
        swallowed-message rejoin`,
      { task: 'Write the condition table for a job of your own.' },
    ),
    ...week(
      '12. Data migration',
      'store',
      prose`ring-lookup migration-hole one-copy replica-read split-ring ring/resize
        ring/stale-ack ring/lost-release`,
      { task: 'Which phases of a resize must wait for one another, and why?' },
    ),
    ...week(
      '13. Consensus',
      'raft',
      prose`ring/member-dies ring/master-dies election replication leader-in-the-minority
        disruptive-server partial-partition forgotten-vote truncation figure-8`,
      { task: 'Remove one rule from Raft, and find a run that fails without it.' },
    ),
    ...week(
      '14. Consensus in practice',
      'raft',
      prose`stale-read read-token-reuse duplicate-command expired-session reappearing-index
        handing-over snapshot recovery new-voter membership jobs rpc/should-you-use-this`,
      {
        task:
          'Present a design of your own: its guarantees, and the worst seed that you can find ' +
          'for it.',
      },
    ),
  ],
};

interface WeekOptions {
  readonly task: string;
}

/** @param names lesson names in order. A name without a family prefix belongs to `family`. */
function week(
  title: string,
  family: string,
  names: string,
  { task }: WeekOptions,
): readonly Step[] {
  const lessons = names
    .split(' ')
    .map((name) => ({ lesson: name.includes('/') ? name : `${family}/${name}` }));
  return [{ heading: title, text: `To submit: ${task}` }, ...lessons];
}
