// Two doctors are on call. Each runs one transaction: if the other is on call, go home.
// The rules of SSI follow PostgreSQL's README-SSI, after Cahill, Röhm and Fekete (2008).
import { protocol, type ProtocolHistory } from '#lightcone';

type Messages = {
  read: { row: string };
  value: { onCall: boolean };
  commit: { goHome: boolean };
  result: { ok: boolean };
};

type Transaction = { row: string; snapshot: number; status: 'open' | 'committed' | 'aborted' };

const ON_CALL = 'a doctor is on call';

/** Repeats a call until it gets a reply, with a growing timeout. */
function retry<Reply>(call: (timeout: number) => Reply | undefined, timeout = 100): Reply {
  return call(timeout) ?? retry(call, timeout + 100);
}

export default protocol<Messages>('Snapshot isolation and write skew', (sim) => {
  const ssi = sim.defaultVariant('serializable snapshot isolation');
  sim.variant('snapshot isolation', { breaks: { [ON_CALL]: 0.46, serializable: 0.46 } });
  const readsAgain = sim.variant('read again before commit', {
    breaks: { [ON_CALL]: 0.77, serializable: 0.77 },
  });
  const locking = sim.variant('two-phase locking');

  const { commit } = sim.serializable({ initial: { Alice: true, Bob: true } });
  const doctors = sim.role('doctor', { names: ['Alice', 'Bob'] });
  // `home` lists the committed writes in order, so a snapshot is a length of that list.
  const database = sim.role('database', {
    state: { home: [] as string[], transactions: new Map<string, Transaction>() },
    durable: ['home', 'transactions'],
  });

  // A transaction takes its snapshot at its first read, and never sees a later commit.
  // Under locking, the read takes a shared lock instead, so the row cannot change.
  database.on('read', (me, { row }, { from }) => {
    const { home, transactions } = me.state;
    const own = transactions.get(from) ?? { row, snapshot: home.length, status: 'open' };
    transactions.set(from, own);
    const onCall = !home.slice(0, own.snapshot).includes(row);
    if (!onCall) me.draw.edge(row, from, 'wr');
    me.reply('value', { onCall });
  });

  // Each doctor writes a different row, so the rule "first committer wins" aborts neither.
  database.on('commit', (me, { goHome }, { from }) => {
    const own = me.state.transactions.get(from);
    // A repeated request gets the same result.
    if (own?.status !== 'open') return me.reply('result', { ok: own?.status === 'committed' });
    const readers = [...me.state.transactions].filter(([, { status }]) =>
      locking ? status === 'open' : status !== 'aborted',
    );
    // An antidependency (rw) leads from a reader to the transaction that overwrites what it read.
    const rwIn = readers.filter(([, { row }]) => goHome && row === from);
    const rwOut = me.state.home.slice(own.snapshot).includes(own.row);
    // SSI aborts a transaction between two antidependencies. Under locking, each read holds a
    // shared lock, and a writer that meets one aborts instead of waiting.
    const aborts = rwIn.length > 0 && (locking || (ssi && rwOut));
    own.status = aborts ? 'aborted' : 'committed';
    if (!aborts && goHome) me.state.home.push(from);
    if (!aborts) for (const [reader] of rwIn) me.draw.edge(reader, from, 'rw');
    me.draw.vertex(from, { label: aborts ? `${from} (aborted)` : from });
    me.reply('result', { ok: !aborts });
  });

  // A doctor who restarts resumes the same transaction.
  doctors.run((me) => {
    const row = me.name === 'Alice' ? 'Bob' : 'Alice';
    const read = (): boolean =>
      retry((timeout) => me.call(database, 'read', { row }, { reply: 'value', timeout })).body
        .onCall;
    me.sleep([0, 40]);
    me.draw.startSpan('transaction');
    // The second read uses the same snapshot, so it learns nothing new.
    const values = readsAgain ? [read(), read()] : [read()];
    const goHome = values.every((onCall) => onCall);
    const writes = goHome ? [{ write: me.name, value: false }] : [];
    me.invoke(commit, { steps: [...values.map((value) => ({ read: row, value })), ...writes] });
    const { ok } = retry((timeout) =>
      me.call(database, 'commit', { goHome }, { reply: 'result', timeout }),
    ).body;
    if (ok) me.ok();
    else me.fail('serialization failure');
    if (ok && goHome) me.mark('goes home');
    me.draw.endSpan('transaction');
    me.draw.flag(ok ? (goHome ? 'goes home' : 'stays') : 'is aborted');
  });

  sim.explore({ longTimers: ['wait timeout'] });

  // A doctor who has left stays at home, even if the database loses its disk.
  const countAtHome = ({ marks }: ProtocolHistory): number =>
    new Set([...database.state.home, ...marks.map(({ node }) => node)]).size;
  sim.always(ON_CALL, (history) => countAtHome(history) < doctors.count);
  sim.atEnd('a doctor goes home', (history) => countAtHome(history) > 0);

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Snapshot isolation and write skew',
    setting: `Doctors Alice and Bob are both on call, according to a database. In one transaction,
      each reads the other’s row and, if the other is on call, updates their own row and goes
      home.`,
    explanation: `Snapshot isolation aborts only concurrent transactions that write the same row.
      Two transactions can each read a row that the other overwrites. Each must then precede the
      other in any serial order, so no such order exists.`,
    fix: {
      variant: 'serializable snapshot isolation',
      text: `The database tracks read-write antidependencies, and aborts a transaction that has one
        coming in and one going out. Every cycle under snapshot isolation contains such a
        transaction, but some aborts are needless.`,
    },
    seed: 2,
    variants: {
      'snapshot isolation': {
        kind: 'buggy',
        ends: 'both go home',
        rule: `A transaction reads a snapshot, and aborts only if a concurrent one has written the
          same row.`,
      },
      'read again before commit': {
        kind: 'tempting',
        ends: 'both go home',
        rule: 'Under snapshot isolation, each doctor reads the row again before committing.',
      },
      'serializable snapshot isolation': {
        kind: 'fixed',
        ends: 'one stays on call',
        rule: 'A transaction aborts if it has both an incoming and an outgoing antidependency.',
      },
      'two-phase locking': {
        kind: 'fixed',
        ends: 'one stays on call',
        rule: 'A read takes a shared lock, and a writer that meets such a lock aborts.',
      },
    },
  });

  sim.question(
    'The two transactions may overlap.',
    {
      'Both doctors go home': {
        violates: ON_CALL,
        because: 'Each reads that the other is on call.',
        whyNot: 'The database aborts one of two transactions that overwrite each other’s reads.',
        often: 'In how many of 100 runs do both doctors go home?',
      },
      'The database aborts one transaction': {
        event: { flag: 'is aborted' },
        because: 'The transactions conflict.',
        whyNot: 'They write different rows, and snapshot isolation checks only writes.',
      },
      'One doctor sees that the other has left, and stays': {
        because: 'One transaction commits before the other reads.',
      },
    },
    {
      variants: [
        'snapshot isolation',
        'read again before commit',
        'serializable snapshot isolation',
        'two-phase locking',
      ],
      stop: { receive: 'read' },
      order: [1, 0, 2],
    },
  );

  sim.step('Alice’s transaction starts by checking whether Bob is on call.', {
    receive: 'read',
    peer: 'Alice',
    label: 'Alice reads Bob’s row',
  });
  sim.step('Bob’s transaction starts by checking whether Alice is on call.', {
    receive: 'read',
    peer: 'Bob',
    label: 'Bob reads Alice’s row',
  });
  sim.step('{node}’s transaction saw the other doctor on call, and has committed.', {
    flag: 'goes home',
    label: '{node} goes home',
  });
  sim.step('The database has aborted {node}’s transaction, so {node} stays on call for now.', {
    flag: 'is aborted',
    label: 'A transaction is aborted',
  });
  sim.step('{commit.peer}’s transaction commits too, because it writes a different row.', {
    violated: ON_CALL,
    label: 'Nobody is on call',
    earlier: { commit: { receive: 'commit' } },
  });
});
