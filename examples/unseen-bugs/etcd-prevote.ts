// etcd issue 8243: with PreVote, a node silently drops pre-votes from a lower term. If the node
// with the lower term has also to vote, and it answers in its own term, nobody is ever elected.
import { protocol, type Node } from 'lightcone';

type Messages = {
  preVote: { term: number };
  preVoted: { term: number; granted: boolean };
  vote: { term: number };
  voted: { term: number };
  heartbeat: { term: number };
};

export default protocol<Messages>('etcd PreVote', (sim) => {
  const drops = sim.variant('drop low terms', { breaks: 'there is a leader' });
  const node = sim.role('node', {
    names: ['A', 'B', 'C'],
    state: { term: 1, votedFor: '', role: 'follower' },
    durable: ['term', 'votedFor'],
    show: ['term', 'role'],
  });
  type Me = Node<typeof node>;
  const wait = (me: Me) => me.setTimer('election', [100, 200]);
  const follow = (me: Me, term: number) => {
    if (term > me.state.term) me.state.votedFor = '';
    Object.assign(me.state, { term, role: 'follower' });
    me.cancelTimer('beat');
    wait(me);
  };
  const beat = (me: Me) => {
    me.broadcast('heartbeat', { term: me.state.term });
    me.setTimer('beat', 30);
  };
  node.onStart(wait);
  node.onTimer('beat', beat);
  node.onTimer('election', (me) => {
    me.state.role = 'precandidate';
    me.broadcast('preVote', { term: me.state.term + 1 });
    wait(me);
  });
  node.on('preVote', (me, { term }) => {
    if (drops && term < me.state.term) return;
    const granted = term > me.state.term && me.state.role !== 'leader';
    me.reply('preVoted', { term: granted && !drops ? term : me.state.term, granted });
  });
  node.on('preVoted', (me, { term, granted }) => {
    if (term < me.state.term) return;
    if (!granted && term > me.state.term) return follow(me, term);
    if (!granted || me.state.role !== 'precandidate') return;
    Object.assign(me.state, { term: me.state.term + 1, role: 'candidate', votedFor: me.name });
    me.broadcast('vote', { term: me.state.term });
    wait(me);
  });
  node.on('vote', (me, { term }, { from }) => {
    if (term > me.state.term) follow(me, term);
    if (term < me.state.term || me.state.votedFor !== '') return;
    me.state.votedFor = from;
    me.reply('voted', { term });
  });
  node.on('voted', (me, { term }) => {
    if (term !== me.state.term || me.state.role !== 'candidate') return;
    me.state.role = 'leader'; // Its own vote and one other are a majority.
    me.cancelTimer('election');
    beat(me);
  });
  node.on('heartbeat', (me, { term }) => {
    if (term >= me.state.term) follow(me, term);
  });

  sim.partition('C', { at: 0, for: [700, 900] });
  sim.crash('A', { at: [250, 350], for: [20, 50] });
  sim.crash('B', { at: [700, 900] });
  sim.atEnd('there is a leader', () => node.nodes.some((n) => n.isUp && n.state.role === 'leader'));
});
