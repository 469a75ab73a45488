/** The quantities of the questions of all systems but the store and the KVS. */
import {
  all,
  arrivals,
  between,
  combine,
  facts,
  relate,
  relateFirsts,
  skip,
  type Quantities,
} from './quantities.ts';
import {
  countDistinct,
  findAfter,
  findBefore,
  listCalls,
  read,
  select,
  type Transcript,
} from './transcript.ts';

const stopsOfA = all('send', { node: 'Master', peer: 'A', type: 'SYNC', 'data.phase': 1 });

export const OTHER_QUANTITIES: Quantities = {
  'raft/election': (run) => {
    const votes = select(run, 'send', {
      type: 'RequestVoteReply',
      'data.term': 1,
      'data.voteGranted': true,
    });
    const counts = facts('stands', { 'data.term': 1 })(run).map((candidate) => {
      const own = votes.filter(({ peer }) => peer === candidate.node);
      return countDistinct([candidate, ...own].map(({ node }) => node));
    });
    return combine(Math.max, counts);
  },
  'raft/replication': countHolders,
  'raft/duplicate-command': (run) =>
    select(run, 'lose', { type: 'ClientReply', 'data.status': 'OK' }).length,
  'raft/expired-session': (run) => {
    const [command] = facts('executed', { 'data.request': 'A#1' })(run);
    const [heal] = select(run, 'heal');
    const retry = heal && findAfter(select(run, 'deliver', { peer: 'A' }), heal);
    const others = facts('executed', { node: 'S1' })(run).filter(({ text }) => text.includes('B#'));
    return relate(retry && between(others, command, retry).at(-1), command);
  },
  'raft/stale-read': (run) => {
    const [, look] = select(run, 'begin', { node: 'A' });
    const reply = look && findAfter(select(run, 'send', { node: 'S1', peer: 'A' }), look);
    if (!reply || findBefore(select(run, 'heal'), reply)) return null;
    return relate(look, findBefore(arrivals('S1', { type: 'AppendEntriesReply' })(run), look));
  },
  'rpc/reconnect': (run) => {
    const calls = listCalls(run, { node: 'C' });
    const abandoned = calls.find(({ end }) => end?.text.includes('no answer'));
    if (!abandoned) return null;
    const number = Number(read(abandoned.begin, 'data.args.number'));
    const [late] = arrivals('C', { type: 'reply', 'data.body.number': number })(run);
    return relate(late, calls[calls.indexOf(abandoned) + 1]?.begin);
  },
  'rpc/call-cycle': (run) => {
    const node = select(run, 'send', { type: 'g' })[0]?.peer ?? '';
    return relateFirsts(all('begin', { node }), arrivals(node, { type: 'g' }))(run);
  },
  'pubsub/slow-joiner': relateFirsts(
    arrivals('P', { peer: 'B', type: 'zmtp.subscribe' }),
    all('begin', { type: 'publish', 'data.args.value': 1 }),
  ),
  'ring/member-dies': (run) => arrivals('Master', { peer: 'A', type: 'SYNC' })(run).length,
  'ring/stale-ack': (run) => {
    const [sent] = select(run, 'send', { node: 'A', type: 'SYNC', 'data.phase': 1 });
    const [reply] = arrivals('Master', { peer: 'A', type: 'SYNC', n: sent?.n ?? -1 })(run);
    return relate(reply, stopsOfA(run)[0]);
  },
  'ring/false-suspicion': relateFirsts(stopsOfA, all('partition')),
  'ring/slow-joiner': relateFirsts(
    arrivals('Master', { peer: 'D', type: 'SUBSCRIBE' }),
    all('send', { node: 'Master', 'data.phase': 1 }),
  ),
  'ring/job-under-lock': (run) => {
    const [list] = facts('wants', { node: 'B', 'data.mode': 'exclusive' })(run);
    const job = list && findBefore(facts('holds', { node: 'B', 'data.by': 'jobs' })(run), list);
    const done = job && findAfter(facts('releases', { node: 'B' })(run), job);
    const reads = select(run, 'call', { node: 'B', part: 'jobs', type: 'acquire_read' });
    return relate(list, job && between(reads, job, done)[0]);
  },
  'locks/double-promote': (run) => {
    const writes = facts('committed')(run);
    const second = writes.find(({ part }) => part !== writes[0]?.part);
    return relate(
      second && findBefore(facts('read', { part: second.part })(run), second),
      writes[0],
    );
  },
  'locks/lock-order': computeLockMargin,
  'locks/lease': relateFirsts(
    skip(1, facts('read', { node: 'file' })),
    facts('committed', { node: 'file' }),
  ),
  'queries/one-process-lock': relateFirsts(
    all('begin', { part: 'colleague' }),
    facts('releases', { 'data.resource': 'table Q' }),
  ),
  'queries/lock-too-late': relateFirsts(
    all('begin', { type: 'get' }),
    facts('committed', { 'data.key': 'Q4-state', 'data.value': 'queued' }),
  ),
  'queries/redis-lost': relateFirsts(
    all('begin', { node: 'B', 'data.key': 'Q' }),
    facts('executed', { 'data.request': 'Q' }),
  ),
  'queries/cleared-while-read': relateFirsts(
    all('begin', { type: 'clear' }),
    facts('executed', { 'data.request': 'B' }),
  ),
  'proxy/fast-worker': (run) => {
    const updates = arrivals('master', { type: 'update' })(run);
    const [, , third] = updates.filter(({ peer }) => peer === 'worker_1');
    return relate(
      third,
      updates.find(({ peer }) => peer !== 'worker_1'),
    );
  },
  'proxy/straggler': (run) => {
    const replies = arrivals('master', { type: 'update', 'data.body.payload': 1 })(run);
    const third = replies.find(
      (_, n) => countDistinct(replies.slice(0, n + 1).map(({ peer }) => peer)) === 3,
    );
    return relate(third, select(run, 'call', { node: 'master', type: 'clear' })[0]);
  },
  'proxy/crossed-sends': (run) => {
    const requests = select(run, 'send', { type: 'question' });
    const peer = requests[0]?.node ?? '';
    const [arrival] = select(run, 'deliver', { type: 'question', peer });
    return relate(
      requests.find(({ node }) => node !== peer),
      arrival,
    );
  },
  'proxy/swallowed-message': relateFirsts(
    arrivals('master', { peer: 'worker_2', type: 'check_in' }),
    arrivals('master', { peer: 'worker_1', type: 'answer' }),
  ),
  'proxy/overtaken-stop': relateFirsts(
    all('end', { node: 'worker_1', type: 'work', why: 'ok' }),
    arrivals('worker_1', { type: 'stop' }),
  ),
  'proxy/slow-joiner': (run) => {
    const wakes = (node: string) => all('end', { node, type: 'Proxy', why: 'ok' });
    const leads = ['worker_1', 'worker_2'].map((node) =>
      relateFirsts(wakes('master'), wakes(node))(run),
    );
    return combine(Math.min, leads);
  },
};

/** Counts the logs that have the last acknowledged value when the next leader is elected. */
function countHolders(run: Transcript): number | null {
  const [crash] = select(run, 'crash');
  const replies = select(run, 'send', { type: 'ClientReply', 'data.status': 'OK' });
  const reply = crash && findBefore(replies, crash);
  if (!reply) return null;
  const changes = between(select(run, 'fact'), undefined, findAfter(facts('leads')(run), crash));
  const copies = changes.filter((fact) => {
    return (
      fact.type === 'appended' &&
      read(fact, 'data.command.command.value') === read(reply, 'data.response')
    );
  });
  const kept = copies.filter((copy) => {
    return !between(changes, copy, undefined).some((fact) => {
      const isDeletion = fact.type === 'truncated' && fact.node === copy.node;
      return isDeletion && Number(read(fact, 'data.index')) <= Number(read(copy, 'data.index'));
    });
  });
  return countDistinct(kept.map(({ node }) => node));
}

/** A thread's window lasts from its first lock until it requests its second. */
function computeLockMargin(run: Transcript): number | null {
  const listWindows = (part: string) => {
    const starts = select(run, 'timerSet', { part, type: 'between' });
    const ends = select(run, 'timerFired', { part, type: 'between' });
    return ends.map((asks) => ({ asks, takes: findBefore(starts, asks) ?? asks }));
  };
  const margins = listWindows('A').flatMap((a) =>
    listWindows('B').map((b) =>
      a.takes.index < b.takes.index ? relate(b.takes, a.asks) : relate(a.takes, b.asks),
    ),
  );
  return combine(Math.min, margins);
}
