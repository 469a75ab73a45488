/**
 * Chain replication with two nodes, and commands for a live run. Writes enter at the head, and the
 * tail answers reads. Both must keep their disks, and the network must not duplicate a write.
 */
import { protocol, type ScriptNode } from 'lightcone';

type Request = { from: string; callId?: string };
type Messages = {
  write: { value: number };
  copy: { value: number; version: number; request: Request };
  read: object;
  done: object;
  value: { value: number };
};

export default protocol<Messages>('Chain replication, with commands', (sim) => {
  const hasty = sim.variant('head acknowledges', { breaks: 'linearizable' });
  const register = sim.linearizable('register', { initial: 0 });

  const clients = sim.role('client', { names: ['A', 'B'] });
  const head = sim.role('head', { state: { version: 0 }, durable: ['version'] });
  const tail = sim.role('tail', { state: { value: 0, version: 0 }, durable: ['value', 'version'] });

  function write(me: ScriptNode<typeof clients>, value: number) {
    me.invoke(register.write, { value });
    if (me.call(head, 'write', { value }, { reply: 'done', timeout: 60 })) me.ok();
    else me.unknown();
  }

  function read(me: ScriptNode<typeof clients>) {
    me.invoke(register.read);
    const reply = me.call(tail, 'read', {}, { reply: 'value', timeout: 60 });
    if (reply) me.ok(reply.body.value);
    else me.fail('timeout');
  }

  // Choose "Go live" to give these commands yourself.
  clients.command('write', { value: 2 }, (me, { value }) => write(me, value));
  clients.command('read', read);

  // Seeds and the model checker give no commands, so this script gives them something to check.
  clients.run((me) => {
    if (me.name !== 'A') return;
    write(me, 1);
    read(me);
  });

  head.on('write', (me, { value }, request) => {
    me.state.version++;
    me.send(tail, 'copy', { value, version: me.state.version, request });
    if (hasty) me.reply('done');
  });
  tail.on('copy', (me, { value, version, request }) => {
    if (version > me.state.version) me.state = { value, version };
    if (!hasty) me.replyTo(request, 'done');
  });
  tail.on('read', (me) => me.reply('value', { value: me.state.value }));

  sim.explore({ maxTimeouts: 2 });
});
