/**
 * A lesson and an assignment in one file. A client retries a deposit once, so the deposit may fail
 * if two messages are lost. The bank must keep its disk.
 */
import { protocol } from 'lightcone';

type Messages = { deposit: { id: number; amount: number }; done: object };

export default protocol<Messages>('A deposit that arrives twice', (sim) => {
  const forgets = sim.variant('forgets requests', { breaks: 'applied at most once' });

  const client = sim.role('client');
  const bank = sim.role('bank', {
    state: { balance: 0, seen: new Set<number>() },
    durable: ['balance', 'seen'],
  });

  client.onStart((me) => {
    me.send(bank, 'deposit', { id: 1, amount: 10 });
    me.setTimer('retry', 30);
  });
  client.onTimer('retry', (me) => me.send(bank, 'deposit', { id: 1, amount: 10 }));
  client.on('done', (me) => me.cancelTimer('retry'));

  bank.on('deposit', (me, { id, amount }) => {
    if (forgets) me.state.seen.clear();
    // BEGIN SOLUTION: do not apply a deposit that the bank has seen.
    if (me.state.seen.has(id)) return me.reply('done');
    me.state.seen.add(id);
    // END SOLUTION
    me.state.balance += amount;
    me.mark('applied', me.state.balance);
    me.reply('done');
  });

  sim.network({ latency: [1, 20] });
  sim.explore({ maxTimeouts: 1 });
  sim.always('applied at most once', () => bank.state.balance <= 10);
  sim.atEnd('the deposit is applied', () => bank.state.balance > 0);

  sim.lesson({
    concept: 'Idempotency',
    setting: `A client deposits 10 into an empty account. If it has no reply after 30 ms, it sends
      the deposit once more. A message takes up to 20 ms, and none is lost.`,
    explanation: `The client cannot tell a lost request from a slow reply, so it must retry. The
      bank must therefore recognise a request that it has applied.`,
    fix: { variant: 'main', text: 'The bank remembers the id of each deposit that it applies.' },
    variants: {
      'forgets requests': { rule: 'The bank applies every deposit that it receives.' },
      main: { rule: 'The bank ignores a deposit whose id it has seen.' },
    },
  });
  sim.question('What can the balance be at the end?', {
    '0': {
      when: () => bank.state.balance === 0,
      because: 'The deposit may never reach the bank.',
      whyNot: 'The first deposit always arrives.',
    },
    '10': { when: () => bank.state.balance === 10, because: 'The reply can arrive in time.' },
    '20': { when: () => bank.state.balance === 20, because: 'A slow reply causes a retry.' },
  });
  sim.step('The bank applies the deposit, and replies.', { mark: 'applied' });
  sim.step('The client has no reply yet, so it retries.', { timer: 'retry' });
  sim.step('The bank applies the deposit again, which makes {data}.', { mark: 'applied', nth: 2 });

  sim.assignment({ role: bank, task: 'Make the bank apply each deposit only once.' });
});
