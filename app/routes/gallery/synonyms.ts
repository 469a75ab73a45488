/**
 * Search synonyms. Each entry maps terms that users type to phrases that appear in lessons. Both
 * may have several words, and a word also matches longer words that start with it.
 */
export interface Synonym {
  readonly typed: readonly string[];
  /** Phrases from titles, claims, variants or ids. One match is enough. */
  readonly phrases: readonly string[];
}

export const SYNONYMS: readonly Synonym[] = [
  {
    typed: [
      'linearizable',
      'linearizability',
      'linearisability',
      'linearisable',
      'strong consistency',
    ],
    phrases: ['linearizability', 'linearizable'],
  },
  {
    typed: ['lost update', 'lost write', 'last write wins', 'overwritten'],
    phrases: ['update lost', 'lost silently', 'undoes another', 'letter lost', 'silent conflict'],
  },
  {
    typed: ['double spend', 'double booking', 'overbooking', 'oversold'],
    phrases: ['booked twice', 'served twice', 'applied twice'],
  },
  {
    typed: ['stale read', 'stale data', 'outdated', 'eventual consistency', 'staleness'],
    phrases: ['replica from before', 'older than acknowledged', 'old price', 'older after newer'],
  },
  {
    typed: ['lease', 'ttl', 'expiration', 'expiry', 'fencing token'],
    phrases: ['lock expires', 'lock never free'],
  },
  {
    typed: ['mutual exclusion', 'mutex', 'critical section', 'distributed lock', 'semaphore'],
    phrases: ['two holders', 'as a lock', 'who holds the lock'],
  },
  {
    typed: ['at least once', 'at most once', 'idempotent', 'idempotence', 'idempotency', 'retry'],
    phrases: ['idempotency', 'no reply', 'applied twice', 'retries', 'served twice'],
  },
  {
    typed: ['deduplication', 'duplicate', 'duplicated message', 'exactly once'],
    phrases: ['exactly once', 'applied twice', 'served twice'],
  },
  {
    typed: ['timeout', 'packet loss', 'lost message', 'message loss', 'dropped message'],
    phrases: ['no reply', 'reply is lost', 'lost setroot'],
  },
  {
    typed: ['watch', 'subscribe', 'subscription', 'pub sub', 'publish subscribe', 'observer'],
    phrases: ['watch', 'notification'],
  },
  {
    typed: ['broadcast', 'multicast'],
    phrases: ['notifying every rank', 'notify and persist'],
  },
  { typed: ['quorum', 'majority'], phrases: ['majority', 'how many replicas'] },
  {
    typed: ['replication', 'replicas', 'redundancy', 'replicated log', 'state machine replication'],
    phrases: ['how many replicas', 'copies', 'replica', 'figure 8'],
  },
  {
    typed: ['failover', 'fail over', 'node failure', 'crash', 'high availability'],
    phrases: ['crashes', 'a broker crashes', 'copies', 'power fails'],
  },
  {
    typed: ['partition', 'network partition', 'split brain', 'netsplit'],
    phrases: ['a partitioned ring', 'partition', 'in the minority', 'two leaders'],
  },
  { typed: ['leader election', 'raft election'], phrases: ['an election', 'forgotten vote'] },
  { typed: ['agreement'], phrases: ['consensus'] },
  {
    typed: ['cas', 'optimistic locking', 'optimistic concurrency', 'lock free', 'etag'],
    phrases: ['compare and swap', 'get then swap'],
  },
  {
    typed: ['transaction', 'atomicity', 'torn read', 'snapshot', 'isolation', 'dirty read'],
    phrases: ['torn pair', 'half done', 'stale pair', 'all or none'],
  },
  {
    typed: ['livelock', 'circular wait', 'starvation', 'hang', 'hangs', 'stuck'],
    phrases: ['deadlock', 'never a leader', 'forever'],
  },
  {
    typed: ['head of line blocking', 'event loop', 'latency', 'slow consumer'],
    phrases: ['slow handler', 'blocked reactor'],
  },
  {
    typed: ['durability', 'fsync', 'write ahead log', 'wal', 'power failure', 'crash recovery'],
    phrases: ['power fails', 'in memory', 'from disk'],
  },
  {
    typed: ['ordering', 'out of order', 'reordering', 'fifo', 'causality'],
    phrases: ['overtaken', 'overtakes', 'reordered replies', 'older after newer'],
  },
  {
    typed: ['consistent hashing', 'dht', 'chord', 'sharding', 'rebalancing', 'data migration'],
    phrases: ['right node', 'while data moves', 'two rings'],
  },
  {
    typed: ['cache invalidation', 'cache coherence', 'caching'],
    phrases: ['cache', 'caches'],
  },
  { typed: ['polling', 'time of check', 'toctou'], phrases: ['poll', 'last seat', 'old price'] },
  { typed: ['etcd'], phrases: ['watch chaining', 'as a lock'] },
];

/**
 * A well-known subject. A lesson is about the subject only if its concept, title or id names it.
 * Lessons that only mention the subject, or that match a `related` phrase, are offered as related.
 */
export interface Subject {
  readonly names: readonly string[];
  readonly related: readonly string[];
}

export const SUBJECTS: readonly Subject[] = [
  { names: ['paxos', 'multi paxos'], related: ['consensus'] },
  { names: ['viewstamped replication'], related: ['consensus'] },
  { names: ['total order broadcast', 'atomic broadcast', 'total order'], related: ['consensus'] },
  { names: ['byzantine', 'pbft'], related: ['consensus'] },
  { names: ['gossip', 'epidemic', 'anti entropy'], related: ['broadcast', 'failure detector'] },
  { names: ['vector clock', 'version vector'], related: ['causal', 'reordering'] },
  {
    names: ['lamport clock', 'logical clock', 'happens before'],
    related: ['causal', 'reordering'],
  },
  { names: ['crdt'], related: ['last write wins', 'eventual consistency'] },
  { names: ['2pc', 'two phase commit', 'atomic commit'], related: ['ring resize', 'all or none'] },
  { names: ['cap theorem', 'cap'], related: ['network partition'] },
  { names: ['chain replication', 'primary backup'], related: ['replication', 'failover'] },
  { names: ['write skew'], related: ['read skew', 'check then act'] },
  { names: ['zookeeper', 'consul'], related: ['watch chaining', 'distributed lock'] },
];

/** Search terms for every lesson whose outcome depends on the seed. */
export const RACE_TERMS = 'race condition data race concurrency bug heisenbug flaky nondeterminism';

/** Default suggestions for a search without results. */
export const DEFAULT_SUGGESTIONS = [
  'lost update',
  'stale read',
  'split brain',
  'lock',
  'deadlock',
] as const;
