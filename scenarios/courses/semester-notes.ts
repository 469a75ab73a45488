/**
 * The semester course's note on each lesson. Students see a note before they answer, so it says
 * what to ask or look for, and never what happens.
 */
import { prose } from '../shared/vocabulary.ts';

export const NOTES: Readonly<Record<string, string>> = {
  'store/client-order': prose`Ask what order means for calls that overlap. Compare the order of
    sending with the order of arrival.`,
  'store/put-versus-update': prose`Ask what an ok promises a client, and for how long. Follow the
    value on the server’s lane.`,
  'store/shared-value': prose`Compare the messages with those of the previous lesson. Who decides
    what counts as a conflict?`,
  'store/counter': prose`Have the room list the orders in which two reads and two writes can reach
    the server.`,
  'store/last-seat': prose`Mark when each client checks the seat and when it books. What does a
    client know in between?`,
  'store/take-all': 'Ask where each letter is at every moment: in flight, in the box or with A.',
  'store/aba': 'Ask what A wants to be sure of, and then what the server actually compares.',
  'store/thread-safe': prose`Have someone define thread safety first. Which stretch of the diagram
    does the definition cover?`,
  'store/two-entries': 'Have the room write down every order of the two writes and the two reads.',
  'store/unless-otherwise-noted': prose`Count the nodes that the call visits. At which moment does
    the call take effect?`,
  'store/streaming': prose`Ask what the conflict tells A. Would the same reaction suit an
    append-only log?`,
  'store/one-writer': 'Compare what each client means to change with what its write contains.',
  'store/update-delay': prose`Measure the age of A’s price when the order arrives. How small could
    that age be?`,
  'store/lost-reply': 'Cover every lane except A’s. Which different runs look the same from there?',
  'store/reply-means-done': prose`Ask where the entry is when the reply leaves. Which failures does
    that place survive?`,
  'rpc/blocked-forever': prose`Ask where the request can be when the server crashes, and who still
    has a copy.`,
  'rpc/reconnect': prose`Trace each reply back to its request. What information does C have to do
    the same?`,
  'rpc/executed-twice': prose`List the reasons why a reply can be missing. How far did the server
    get in each case?`,
  'rpc/one-at-a-time': 'Split B’s response time into network, queueing and service time.',
  'kvs/slow-handler': prose`Watch the service’s queue. Ask where students have met an event loop
    before.`,
  'rpc/retry-storm': prose`Have the room compute when the last client’s first request finishes, and
    compare that with the timeout.`,
  'pubsub/slow-subscriber': prose`Ask what any system can do when a producer outruns a consumer. Who
    pays in each case?`,
  'locks/reentrant': 'Ask what the lock knows about the thread that holds it.',
  'locks/lock-order': 'Have two students act out the threads with two pens, one step at a time.',
  'locks/readers-writer': prose`Ask which pairs of operations may safely overlap. In each variant,
    watch who waits longest.`,
  'kvs/blocked-reactor': 'Ask what each service is able to do while its own call is outstanding.',
  'rpc/call-cycle': prose`Ask what a test of each service alone would show. Then look at both
    threads together.`,
  'queries/pool-deadlock': prose`Treat each thread as a resource. Which query holds one, and which
    needs one?`,
  'proxy/crossed-sends': prose`Compare the gap between the two sends with the time that a message
    takes.`,
  'pubsub/slow-joiner': prose`Find the event at which P learns of B. Where is that event relative to
    the first number?`,
  'kvs/watch-chaining': prose`Ask what a watch promises. Compare the start of the second watch with
    wreck’s writes.`,
  'kvs/replacement-updates': prose`Ask whether the scheduler needs the latest value or every value.
    Which does a key provide?`,
  'kvs/centralised-triggers': prose`List the addresses that db really had. Compare them with the
    ones that A uses.`,
  'kvs/notify-and-persist': prose`Ask where the announcement is a second after it was made, and who
    can still find it.`,
  'kvs/global-notification': prose`Have the room count the messages on one edge of the tree before
    they count the rest.`,
  'kvs/stale-follower': prose`Ask which replicas are known to have the write when A gets its
    acknowledgement.`,
  'kvs/out-of-band-trigger': prose`Trace the path of the data and the path of the trigger. What
    orders the two?`,
  'kvs/out-of-order-lookups': prose`Ask what an ordered connection guarantees about requests, and
    what about responses.`,
  'kvs/unheard-write': 'Ask how the store decides which watchers to notify of a write.',
  'kvs/request-response': prose`Ask what the restarted clerk knows, and where that knowledge comes
    from.`,
  'kvs/commit-merge': prose`Ask what a version number identifies. Count the commits, and then the
    versions.`,
  'locks/lease': 'Ask who knows that the lease has ended, and when each of them finds out.',
  'store/put-as-lock': prose`Have the room list what a lock must guarantee. Which items are safety,
    and which are liveness?`,
  'rpc/paranoid-pirate': prose`Compare the queue’s list of workers with what the workers are really
    doing.`,
  'ring/false-suspicion': prose`Ask what the Master can conclude from silence. Then read the run
    from A’s lane alone.`,
  'queries/dead-owner': 'Ask whose job it is to change the mark, and what the others can observe.',
  'queries/run-poll-get': prose`Ask where the query’s state is stored, and which process gets each
    request.`,
  'queries/run-it-again': prose`Separate two questions: is it safe to repeat the query, and what
    does it cost?`,
  'queries/ask-the-database': 'Ask what the I in ACID stands for, and what that means for B.',
  'queries/lock-too-late': prose`Draw the life of a query from submission to result. Which part does
    the lock cover?`,
  'queries/check-then-wait': prose`Mark the two checks on the lane of Redis, and then the moment at
    which the state changes.`,
  'queries/cancel-and-rerun': prose`Ask what a cancellation actually stops, and what a report says
    about its sender.`,
  'queries/redis-lost': prose`List what Redis knew before the crash. Which of those facts exist
    anywhere else?`,
  'proxy/master-worker': prose`Have the room sketch the diagram before you show it. When does each
    worker start?`,
  'proxy/notification': 'Compare what the master’s call expects with what the worker’s code does.',
  'proxy/and-or': prose`Ask when a rule is first checked. When would you want to hear about a
    mistake in one?`,
  'proxy/sixty-percent': prose`Have the room compute the quorum by hand, for several numbers of
    workers.`,
  'proxy/fast-worker': 'Ask what the master means to wait for, and then what its condition says.',
  'proxy/straggler': prose`Follow the slowest worker’s reply. What does the master know about that
    reply?`,
  'proxy/ack-for-result': 'Ask what a reply can mean. Which meaning does the master assume?',
  'proxy/swallowed-message': prose`List every place where the master reads its socket, and what it
    does with a message there.`,
  'proxy/rejoin': 'Ask how the master finds a worker, and how old that information can be.',
  'store/ring-lookup': prose`Compare who owns the key at each lookup with who owns it when the
    request arrives.`,
  'store/migration-hole': prose`Mark when the ownership moves and when the data moves. Where does
    each request fall?`,
  'store/one-copy': prose`Count the live copies after every event. How long does it take to make
    another?`,
  'store/replica-read': prose`Ask what it means for a node to be back. Compare the values on the two
    replicas’ lanes.`,
  'store/split-ring': prose`Give each half of the room one side of the partition, and ask what it
    observes.`,
  'ring/resize': prose`Ask what the Master learns from the replies in each phase, and who needs that
    information.`,
  'ring/stale-ack': 'Ask what a reply says about its sender, and for how long that stays true.',
  'ring/lost-release': 'Ask how the sender of a protocol’s last message can know that it arrived.',
  'ring/member-dies': 'Ask which event on the Master’s lane could tell it about the crash.',
  'ring/master-dies': prose`Ask what a stopped member knows, and what it could safely do alone.
    Relate this to two-phase commit.`,
  'raft/election': prose`Compare the spread of the timeouts with the message latency. Count the
    votes in each term.`,
  'raft/replication': prose`Ask which logs hold the write when A gets its reply, and who can win the
    next election.`,
  'raft/leader-in-the-minority': prose`Count the servers on each side. What does a leader need
    before it replies?`,
  'raft/disruptive-server': 'Follow the term number on every lane, during the fault and after it.',
  'raft/partial-partition': prose`Draw the remaining links on the board. Which servers can reach a
    majority?`,
  'raft/forgotten-vote': prose`Have the room prove that a term has at most one leader. Which
    assumptions does the proof use?`,
  'raft/truncation': prose`Follow one follower’s log, message by message. What has that follower
    told the leader?`,
  'raft/figure-8': prose`Review the election restriction first. At each step, ask which servers
    could win an election.`,
  'raft/stale-read': prose`Ask how a leader knows that it is still the leader, and how old that
    knowledge is.`,
  'raft/read-token-reuse': prose`Trace each acknowledgement back to its heartbeat. When was that
    heartbeat sent?`,
  'raft/duplicate-command': prose`Recall week 4. What does a replicated log guarantee about a
    client’s retries?`,
  'raft/expired-session': prose`Ask what a state machine’s next state may depend on. List this one’s
    inputs.`,
  'raft/reappearing-index': prose`Ask what identifies a log entry, before it is committed and
    afterwards.`,
  'raft/handing-over': prose`Ask how the followers find out that the leader has gone. Measure A’s
    longest wait.`,
  'raft/snapshot': prose`Compare the follower’s last index with the leader’s first. What does the
    follower need?`,
  'raft/recovery': 'Ask what S2 had promised before the crash, and who relies on those promises.',
  'raft/new-voter': prose`Have the room compute the majority before and after the change. Who can
    acknowledge a new entry?`,
  'raft/membership': prose`List the majorities of every configuration that some server uses, and
    compare them.`,
  'raft/jobs': prose`Separate what a worker has done from what the log records. What does the next
    worker know?`,
  'rpc/should-you-use-this': prose`Agree on the requirements before you look. Then compare the
    guarantees and cost of each design.`,
};
