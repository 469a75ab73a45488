// Kubernetes issue 48681: the node controller marks pods NotReady only in the pass that marks
// their node. If it dies between the two writes, a dead node's pods stay Ready forever.
import { protocol } from 'lightcone';

type Messages = {
  heartbeat: object;
  get: object;
  status: { beat: number; nodeReady: boolean; podReady: boolean };
  markNode: { beat: number };
  markPod: object;
  done: { ok: boolean };
};

export default protocol<Messages>('Node controller', (sim) => {
  const edge = sim.variant('only on the transition', { breaks: 'a dead node has no ready pod' });
  const kubelet = sim.role('kubelet');
  const api = sim.role('api', { state: { beat: 0, nodeReady: true, podReady: true } });
  const controller = sim.role('controller', { state: { lastBeat: -1 } });

  kubelet.repeat((me) => {
    me.send(api, 'heartbeat', {});
    me.sleep(30);
  });
  api.on('heartbeat', (me) => {
    me.state.beat += 1;
    me.state.nodeReady = true;
    me.state.podReady = true;
  });
  api.on('get', (me) => me.reply('status', { ...me.state }));
  api.on('markNode', (me, { beat }) => {
    const ok = beat === me.state.beat;
    if (ok) me.state.nodeReady = false;
    me.reply('done', { ok });
  });
  api.on('markPod', (me) => {
    me.state.podReady = false;
    me.reply('done', { ok: true });
  });

  controller.repeat((me) => {
    me.sleep(100);
    const { beat, nodeReady, podReady } = me.call(api, 'get', {}, { reply: 'status' }).body;
    const isSilent = beat === me.state.lastBeat;
    me.state.lastBeat = beat;
    if (isSilent && nodeReady) {
      if (me.call(api, 'markNode', { beat }, { reply: 'done' }).body.ok) {
        me.call(api, 'markPod', {}, { reply: 'done' });
      }
    } else if (!edge && !nodeReady && podReady) {
      me.call(api, 'markPod', {}, { reply: 'done' });
    }
  });

  sim.crash(kubelet, { at: [50, 300] });
  sim.crash(controller, { at: [100, 700], for: [20, 100] });
  sim.atEnd('a dead node has no ready pod', () => kubelet.nodes[0]?.isUp || !api.state.podReady);
});
