// etcd issue 15247: a leader that is stuck on its disk is replaced, wakes up, sees its own copy of
// a lease expire, and has it revoked, although the client has been renewing it at the new leader.
import { protocol } from 'lightcone';

type Messages = {
  heartbeat: { term: number };
  keepAlive: object;
  renewed: object;
  revoke: { term: number };
};

export default protocol<Messages>('etcd lease revocation', (sim) => {
  const trusts = sim.variant('accept any revoke', { breaks: 'a live lease is not revoked' });
  const old = sim.role('old', { state: { isLeader: true } });
  // `next` stands for the rest of the cluster, through whose log a revocation must go.
  const next = sim.role('next', { state: { term: 1, isFresh: false, isRevoked: false } });
  const client = sim.role('client', { state: { target: 'old' } });
  const TTL = 300;

  client.repeat((me) => {
    const answer = me.call(me.state.target, 'keepAlive', {}, { reply: 'renewed', timeout: 40 });
    if (answer) me.sleep(60);
    else me.state.target = me.state.target === 'old' ? 'next' : 'old';
  });

  old.onStart((me) => me.setTimer('expiry', TTL));
  old.repeat((me) => {
    if (me.state.isLeader) me.send(next, 'heartbeat', { term: 1 });
    me.sleep(30);
  });
  old.on('keepAlive', (me) => {
    if (!me.state.isLeader) return;
    me.setTimer('expiry', TTL);
    me.reply('renewed');
  });
  old.onTimer('expiry', (me) => me.send(next, 'revoke', { term: 1 }));
  old.on('heartbeat', (me) => {
    me.state.isLeader = false;
    me.cancelTimer('expiry');
  });

  next.onStart((me) => me.setTimer('election', [100, 150]));
  next.on('heartbeat', (me, { term }) => {
    if (term === me.state.term) me.setTimer('election', [100, 150]);
  });
  next.onTimer('election', (me) => {
    me.state.term = 2;
    me.setTimer('expiry', TTL);
    me.setTimer('beat', 1);
  });
  next.onTimer('beat', (me) => {
    me.send(old, 'heartbeat', { term: 2 });
    me.setTimer('beat', 30);
  });
  next.on('keepAlive', (me) => {
    if (me.state.term === 1 || me.state.isRevoked) return;
    me.state.isFresh = true;
    me.setTimer('expiry', TTL);
    me.reply('renewed');
  });
  next.onTimer('expiry', (me) => {
    me.state.isFresh = false;
    me.state.isRevoked = true;
  });
  next.on('revoke', (me, { term }) => {
    if (trusts || term === me.state.term) me.state.isRevoked = true;
  });

  sim.pause(old, { at: [100, 300], for: [100, 500] });
  sim.always('a live lease is not revoked', () => !(next.state.isFresh && next.state.isRevoked));
});
