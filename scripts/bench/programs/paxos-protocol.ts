/** `scenarios/models/paxos.ts` in the public API, rule for rule, with the same states. */
import { protocol } from 'lightcone';

interface Messages {
  '1a': { bal: number };
  '1b': { bal: number; mbal: number; mval: string | null };
  '2a': { bal: number; val: string };
  '2b': { bal: number; val: string };
}

export default protocol<Messages>('Paxos', (sim) => {
  const leaders = sim.role('leader', {
    names: ['b0', 'b1'],
    symmetric: false,
    state: { phase: 'idle', heard: new Set<string>(), mbal: -1, mval: null as string | null },
  });
  const acceptors = sim.role('acceptor', {
    names: ['a1', 'a2', 'a3'],
    state: {
      maxBal: -1,
      maxVBal: -1,
      maxVal: null as string | null,
      votes: {} as Record<string, string>,
    },
  });

  leaders.onStart((me) => me.setTimer('Phase1a', [1, 40]));
  leaders.onTimer('Phase1a', (me) => {
    me.state.phase = 'asking';
    me.send(acceptors, '1a', { bal: me.index });
  });
  leaders.on('1b', (me, { mbal, mval }, { from }) => {
    if (me.state.phase !== 'asking') return;
    me.state.heard.add(from);
    if (me.state.mbal < mbal) Object.assign(me.state, { mbal, mval });
    if (me.state.heard.size < acceptors.majority) return;
    me.send(acceptors, '2a', { bal: me.index, val: me.state.mval ?? `v${me.index + 1}` });
    me.state = { phase: 'proposed', heard: new Set(), mbal: -1, mval: null };
  });
  leaders.on('2b', () => {});

  acceptors.on('1a', (me, { bal }) => {
    if (bal <= me.state.maxBal) return;
    me.state.maxBal = bal;
    me.reply('1b', { bal, mbal: me.state.maxVBal, mval: me.state.maxVal });
  });
  acceptors.on('2a', (me, { bal, val }) => {
    if (bal < me.state.maxBal) return;
    const votes = { ...me.state.votes, [`ballot ${bal}`]: val };
    me.state = { maxBal: bal, maxVBal: bal, maxVal: val, votes };
    me.reply('2b', { bal, val });
  });

  sim.always('one value chosen', () => {
    const votes = acceptors.states.flatMap((one) => Object.entries(one.votes));
    const isChosen = ([ballot]: readonly string[]) =>
      votes.filter(([other]) => other === ballot).length >= acceptors.majority;
    return new Set(votes.filter(isChosen).map(([, value]) => value)).size <= 1;
  });
});
