// Redis pull request 15530: a replica that hears of a failover from the demoted master moves the
// slots at once, so the new master's pings look like old news, and it follows a replica forever.
import { protocol } from 'lightcone';

type Messages = { ping: { master: string; epoch: number } };

export default protocol<Messages>('Redis Cluster sub-replica', (sim) => {
  const stays = sim.variant('only move the slots', { breaks: 'all follow the new master' });
  // A master names itself. `owner` is who this node thinks has the slots.
  const node = sim.role('node', {
    names: ['A', 'B', 'C'],
    state: { master: 'A', owner: 'A', epoch: 1 },
    show: ['master', 'owner'],
  });

  node.onStart((me) => {
    me.setTimer('gossip', [20, 60]);
    if (me.name === 'B') me.setTimer('failover', [100, 300]);
  });
  node.onTimer('gossip', (me) => {
    me.send(me.choose(me.peers), 'ping', { master: me.state.master, epoch: me.state.epoch });
    me.setTimer('gossip', [20, 60]);
  });
  node.onTimer('failover', (me) => {
    Object.assign(me.state, { master: 'B', owner: 'B', epoch: 2 });
    me.broadcast('ping', { master: 'B', epoch: 2 });
  });
  node.on('ping', (me, { master, epoch }, { from }) => {
    if (epoch < me.state.epoch) return;
    if (master === from && me.state.owner !== from) {
      // A master claims slots that we thought were another's.
      Object.assign(me.state, { master: from, owner: from, epoch });
    } else if (master !== from && me.state.owner === from) {
      // The owner says that it has become a replica.
      Object.assign(me.state, { owner: master, epoch });
      if (!stays && me.state.master === from) me.state.master = master;
    }
  });

  sim.network({ link: 'fifo' });
  sim.atEnd('all follow the new master', () => node.states.every((s) => s.master === 'B'));
});
