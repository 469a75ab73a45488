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
    typed: ['linearizability', 'linearisability', 'linearisable', 'strong consistency'],
    phrases: ['linearizable'],
  },
  {
    typed: ['lost update', 'lost write', 'last write wins', 'overwritten', 'write skew'],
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
    phrases: ['no reply', 'applied twice', 'put again', 'retries', 'served twice'],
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
    typed: ['broadcast', 'multicast', 'gossip'],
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
    typed: ['partition', 'network partition', 'split brain', 'netsplit', 'cap theorem'],
    phrases: ['a partitioned ring', 'partition', 'in the minority', 'two leaders'],
  },
  { typed: ['leader election', 'raft election'], phrases: ['an election', 'forgotten vote'] },
  { typed: ['paxos', 'agreement', 'total order'], phrases: ['consensus'] },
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
    typed: ['ordering', 'out of order', 'reordering', 'fifo', 'causality', 'happens before'],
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
  { typed: ['etcd', 'zookeeper', 'consul'], phrases: ['watch chaining', 'as a lock'] },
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
