/**
 * The built-in lesson whose run each picture of the manual shows. A page with such a picture gives
 * the lesson's answer away, so the browser notes that it has shown it.
 */
export const PICTURED_LESSONS: Readonly<Record<string, string>> = {
  'ask-the-database': 'queries/ask-the-database',
  'blocked-forever': 'rpc/blocked-forever',
  counterexample: 'raft/forgotten-vote',
  embed: 'store/counter',
  'expired-lease': 'locks/lease',
  'fast-worker': 'proxy/fast-worker',
  'forgotten-vote': 'raft/forgotten-vote',
  'lesson-edit': 'store/put-versus-update',
  'live-lesson': 'locks/lease',
  'put-versus-update': 'store/put-versus-update',
  races: 'raft/forgotten-vote',
  'rejected-put': 'store/put-versus-update',
  'ring-resize': 'ring/resize',
  'two-phase-commit': 'classics/two-phase-commit',
  verdict: 'store/put-versus-update',
  'watch-chaining': 'kvs/watch-chaining',
};
