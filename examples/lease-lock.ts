/**
 * Clients increment a counter under a lock with a lease. A paused client can outlast its lease.
 * Fencing assumes that the lock and the storage keep their disks. No lost message is resent.
 */
import { protocol, type Message, type Node, type ScriptNode } from 'lightcone';

type Messages = {
  acquire: object;
  granted: { token: number };
  release: { token: number };
  read: { token: number };
  write: { token: number; value: number };
  ok: { value: number };
  fenced: object;
};

export default protocol<Messages>('Lease lock with fencing', (sim) => {
  const noFencing = sim.variant('no fencing', { breaks: 'linearizable' });
  const checksClock = sim.variant('checks its clock', { breaks: 'linearizable' });
  const lease = sim.parameter('lease', 100, { min: 20, max: 500, unit: 'ms' });
  const counter = sim.linearizable('counter');

  const lock = sim.role('lock', {
    state: { token: 0, queue: [] as Message<Messages>[] },
    durable: ['token'],
  });
  const clients = sim.role('client', { count: sim.parameter('clients', 2, { min: 2, max: 5 }) });
  const storage = sim.role('storage', {
    state: { value: 0, fence: 0 },
    durable: ['value', 'fence'],
  });

  function grant(me: Node<typeof lock>): void {
    const [next] = me.state.queue;
    if (next === undefined) return me.cancelTimer('expiry');
    me.replyTo(next, 'granted', { token: ++me.state.token });
    me.setTimer('expiry', lease);
  }
  function revoke(me: Node<typeof lock>): void {
    me.state.queue.shift();
    grant(me);
  }
  lock.on('acquire', (me, _, request) => {
    if (me.state.queue.push(request) === 1) grant(me);
  });
  lock.on('release', (me, { token }) => {
    if (token === me.state.token) revoke(me);
  });
  lock.onTimer('expiry', revoke);

  function serve(me: Node<typeof storage>, token: number, value: number): void {
    if (token < me.state.fence && !noFencing && !checksClock) return me.reply('fenced');
    me.state = { value, fence: token };
    me.reply('ok', { value });
  }
  storage.on('read', (me, { token }) => serve(me, token, me.state.value));
  storage.on('write', (me, { token, value }) => serve(me, token, value));

  const replies = { reply: ['ok', 'fenced'] } as const;
  function add(me: ScriptNode<typeof clients>, stall = 0): void {
    me.invoke(counter.add, { by: 1 });
    const { token } = me.call(lock, 'acquire', {}, { reply: 'granted' }).body;
    const expires = checksClock ? me.now() + lease : 0;
    const read = me.call(storage, 'read', { token }, replies);
    if (read.type === 'fenced' || (checksClock && me.now() > expires)) return me.fail('too late');
    if (stall > 0) me.sleep(stall);
    const write = me.call(storage, 'write', { token, value: read.body.value + 1 }, replies);
    if (write.type === 'fenced') return me.unknown(); // A duplicate may have been applied.
    me.send(lock, 'release', { token });
    me.ok(write.body.value);
  }
  clients.run((me) => add(me));
  // The commands of a live run. A slow add outlasts its lease between the read and the write.
  clients.command('add', (me) => add(me));
  clients.command('slow-add', (me) => add(me, lease + 100));

  sim.pause(clients, { at: [0, 40], for: [100, 200], probability: 0.5 });
  sim.explore({ maxTimeouts: 2 });
});
