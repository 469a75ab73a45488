/**
 * A client retries a deposit, and the bank must apply it only once. The bank must keep its disk.
 * The client retries its first deposit only once, so two lost messages can leave it unanswered.
 */
import { protocol } from 'lightcone';

type Messages = { deposit: { id: number; amount: number }; done: object };

export default protocol<Messages>('Deposit with a retry', (sim) => {
  // The planted bug. Each variant names the claim that it should break.
  const forgets = sim.variant('forgets requests', { breaks: 'applied at most once' });

  const client = sim.role('client', { state: { lastId: 1 }, durable: ['lastId'], show: [] });
  const bank = sim.role('bank', {
    state: { balance: 0, seen: new Set<number>(), amounts: new Map<number, number>() },
    durable: ['balance', 'seen', 'amounts'],
  });

  client.onStart((me) => {
    me.send(bank, 'deposit', { id: 1, amount: 10 });
    me.setTimer('retry', 30);
  });
  client.onTimer('retry', (me) => me.send(bank, 'deposit', { id: 1, amount: 10 }));
  client.on('done', (me, _, { callId }) => {
    if (callId) return; // A late reply to the command below.
    me.record('answered');
    me.cancelTimer('retry');
  });

  bank.on('deposit', (me, { id, amount }) => {
    if (!me.state.seen.has(id)) me.state.balance += amount;
    if (!forgets) me.state.seen.add(id);
    me.state.amounts.set(id, amount); // Only the claim reads this.
    me.reply('done');
  });

  // Choose “Go live” to give this command. It retries until the bank answers.
  client.command('deposit', { amount: 10 }, (me, { amount }) => {
    me.invoke('deposit', { amount });
    if (amount <= 0) return me.fail('the amount must be positive');
    const request = { id: ++me.state.lastId, amount };
    let timeout = 30;
    while (!me.call(bank, 'deposit', request, { reply: 'done', timeout })) timeout += 30;
    me.ok();
  });

  sim.network({ latency: [1, 20] });

  const deposited = () => [...bank.state.amounts.values()].reduce((a, b) => a + b, 0);
  sim.always('applied at most once', () => bank.state.balance <= deposited());
  sim.atEnd('the client is answered', ({ marks, operations }) => {
    return marks.length > 0 && operations.every(({ outcome }) => outcome !== 'pending');
  });
});
