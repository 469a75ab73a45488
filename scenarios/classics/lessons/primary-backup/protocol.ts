/** A replicated register. The number of a view determines its primary and its backup. */
import { protocol, type HistoryOperation, type Node, type ScriptNode } from '#lightcone';

type View = { view: number; log?: string[] }; // Only a transfer has a log.
type Request = { view: number; write?: string; client?: string }; // Without `write`, it is a read.
type Failover = Record<'view' | 'reject' | 'transfer' | 'probe' | 'ready', View>;
type Calls = Record<'request' | 'forward' | 'ack', Request> & { reply: View & { value: unknown } };
type Messages = Record<'ping' | 'stuck', object> & Failover & Calls;
const KEPT = 'acknowledged writes survive';
const PAIRS = ['S1 S2', 'S2 S3', 'S3 S1', 'S1 S3', 'S2 S1', 'S3 S2'];
const pair = (view: number): string[] => PAIRS[(view - 1) % 6]?.split(' ') ?? [];
const isOk = (operation: HistoryOperation): boolean => operation.outcome === 'ok';

export default protocol<Messages>('Primary-backup', (sim) => {
  const early = sim.variant('replies early', { breaks: { linearizable: 0.7, [KEPT]: 0.74 } });
  const noCheck = sim.variant('no view check', { breaks: { linearizable: 0.54 } });
  const readsAlone = sim.variant('primary reads alone', { breaks: { linearizable: 0.49 } });
  const limit = sim.defaultVariant('forward everything') ? { timeout: 200 } : {};
  const calls = sim.parameter('operations', 4, { min: 1, max: 10, explore: 1 });
  const register = sim.linearizable('register');
  const clients = sim.role('client', { count: 2, state: { view: 1, done: 0 }, show: [] });
  const state = { view: 0, log: [] as string[] };
  const servers = sim.role('server', { count: 3, state, show: [] });
  const service = sim.role('views', { state: { view: 1 } });

  // The view service cannot tell a dead primary from one that is cut off.
  function promote(me: Node<typeof service>, heir: string): void {
    me.state.view += [1, 2, 3].find((n) => pair(me.state.view + n)[0] === heir)!;
    me.send([clients, ...new Set(['S1', heir])], 'view', me.state);
  }
  service.onStart((me) => me.setTimer('suspect', 32));
  service.on('ping', (me) => me.state.view === 1 && me.setTimer('suspect', 32));
  service.onTimer('suspect', (me) => me.state.view === 1 && promote(me, 'S2'));
  // If a client is stuck, the first server that confirms the current view leads the next view.
  service.on('stuck', (me) => me.send(pair(me.state.view), 'probe', me.state));
  service.on('ready', (me, { view }, { from }) => view === me.state.view && promote(me, from));
  servers.on('probe', (me, body) => enter(me, body) && me.reply('ready', body));
  servers.onTimer('ping', (me) => {
    if (me.state.view > 1) return;
    me.send(service, 'ping');
    me.setTimer('ping', 20);
  });

  // True if the server is now in this view. A backup or a rebooted server first needs the log.
  function enter(me: Node<typeof servers>, { view, log }: View): boolean {
    const lacksLog = !log && (me.state.view === 0 || me.name === pair(view)[1]);
    if (view <= me.state.view || lacksLog) return view === me.state.view;
    const role = (n: number) => ['primary', 'backup'][pair(n).indexOf(me.name)] ?? 'idle';
    me.draw.endSpan(`${role(me.state.view)}, view ${me.state.view}`);
    me.draw.startSpan(`${role(view)}, view ${view}`);
    me.state = { view, log: log ?? me.state.log };
    if (role(view) === 'primary' && view > 1) me.send(pair(view)[1]!, 'transfer', me.state);
    return true;
  }
  function execute(me: Node<typeof servers>, { view, write, client }: Request): void {
    if (write) me.state.log.push(write);
    me.send(client!, 'reply', { view, value: me.state.log.at(-1) ?? null });
  }
  servers.onStart((me) => {
    enter(me, { view: 1, log: [] });
    if (me.name === 'S1') me.setTimer('ping', 5);
  });
  servers.onRestart(() => {}); // It reboots empty, in view 0.
  for (const type of ['view', 'reject', 'transfer'] as const) servers.on(type, enter);

  // The primary executes a request only after its backup has accepted it in the same view.
  servers.on('request', (me, request, { from: client }) => {
    if (!enter(me, request)) return;
    if (early || (readsAlone && !request.write)) execute(me, { ...request, client });
    if (request.write || !(early || readsAlone))
      me.send(pair(request.view)[1]!, 'forward', { ...request, client });
  });
  servers.on('forward', (me, request) => {
    const { view } = me.state;
    if (request.view !== view && !noCheck) return me.reply('reject', { view });
    if (request.write) me.state.log.push(request.write);
    if (!early) me.reply('ack', request);
  });
  servers.on('ack', (me, ack) => (ack.view === me.state.view || noCheck) && execute(me, ack));

  // C2 writes, and C1 mostly reads. A client gives up on a request when the view changes.
  function operate(me: ScriptNode<typeof clients>): void {
    if (me.name === 'C1') me.sleep([15, 35]);
    const { view, done } = me.state;
    const write = me.name === 'C2' || done % 4 === 3 ? `${me.name}.${view}.${done + 1}` : null;
    if (write) me.invoke(register.write, { value: write });
    else me.invoke(register.read);
    me.send(pair(view)[0]!, 'request', write ? { view, write } : { view });
    const options = { where: (m: { body: View }) => m.body.view >= view, ...limit };
    let answer;
    while (!(answer = me.gather(1, ['reply', 'view'], options)[0])) me.send(service, 'stuck');
    me.state = { view: answer.body.view, done: done + Number(answer.type === 'reply') };
    return answer.type === 'view' ? me.unknown() : me.ok(write ? null : answer.body.value);
  }
  clients.repeat(operate, { until: ({ done }) => done === calls });
  clients.on('reply', () => {});
  clients.onRestart((me) => void (me.state.done = calls)); // A crashed client does not resume.

  sim.network({ link: 'tcp', latency: [3, 10] });
  sim.partition([service, 'C2'], { from: ['S1', 'C1'], at: [10, 60], for: 130 });
  sim.explore({ maxTimeouts: { ping: 0, suspect: 1, client: 0 } });
  sim.always(KEPT, ({ operations }) => {
    const view = Math.max(...servers.states.map((s) => s.view));
    const primary = servers.nodes.find((s) => s.name === pair(view)[0] && s.state.view === view);
    const log: unknown[] = primary?.state.log ?? servers.states.flatMap((s) => s.log);
    return operations.filter(isOk).every((op) => op.name === 'read' || log.includes(op.args.value));
  });
  sim.atEnd('both clients finish', (run) => run.operations.filter(isOk).length === 2 * calls);

  // The lesson. The page shows only the code above this line, which does not give the answer.
  sim.lesson({
    concept: 'Primary-backup replication',
    setting: `Clients C1 and C2 use primary S1, whose backup is S2. A partition cuts S1 and C1 off
      from C2 and the view service (views), which then promotes S2 with S3 as its backup.`,
    explanation: `A failure detector cannot tell a dead primary from an unreachable one, so two
      servers can believe that they are primary. Only the old backup serves in both views. The old
      primary must ask it about every request, including reads.`,
    fix: {
      variant: 'forward everything',
      text: `The primary forwards reads as well as writes, and replies only when the backup has
        accepted them in the same view. The promoted backup rejects the old view, so S1 can complete
        no new request.`,
    },
    seed: 7,
    variants: {
      'primary reads alone': {
        kind: 'tempting',
        ends: 'a stale read',
        rule: 'A primary forwards writes to its backup, but answers reads alone.',
      },
      'replies early': {
        kind: 'buggy',
        ends: 'an acknowledged write is lost',
        rule: 'A primary replies first, and forwards writes afterwards.',
      },
      'no view check': {
        kind: 'buggy',
        ends: 'two primaries diverge',
        rule: 'A primary forwards every request, but a backup accepts requests from any view.',
      },
      'forward everything': {
        kind: 'fixed',
        ends: 'linearizable',
        rule: 'A primary forwards every request, and a backup rejects old views.',
      },
    },
  });

  sim.question(
    'C2 writes, and C1 mostly reads. The partition has not started yet.',
    {
      'An acknowledged write is lost': {
        violates: KEPT,
        because: 'The new primary may not have it.',
        whyNot: 'S1 acknowledges a write only after S2 has accepted it.',
      },
      'S1 answers a read with a stale value while S2 is primary': {
        violates: 'linearizable',
        because: 'S1 does not know about view 2.',
        often: 'In how many of 100 runs does a client read a stale value?',
      },
      'Every result is linearizable': { because: 'S1 answers no read after a write in view 2.' },
    },
    { variants: ['primary reads alone'], stop: { receive: 'request' }, order: [1, 0, 2] },
  );

  sim.step('The view service has missed the pings of S1, and announces view 2.', {
    timer: true,
    node: 'views',
    label: 'S1 is suspected',
    looksBeyond: true,
  });
  sim.step('S2 becomes primary, and sends its state to the new backup, {peer}.', {
    send: 'transfer',
    node: 'S2',
    label: 'S2 takes over',
  });
  sim.step('S2 rejects a request from view 1, and so tells {peer} that it has been replaced.', {
    send: 'reject',
    node: 'S2',
    data: { view: 2 },
    label: 'The old view is rejected',
  });
  sim.step('The new primary, S2, lacks a write that S1 acknowledged.', {
    violated: KEPT,
    label: 'A write is lost',
    looksBeyond: true,
  });
  sim.step('S1 answers as primary, although S2 has already served a request in view 2.', {
    send: 'reply',
    node: 'S1',
    data: { view: 1 },
    after: { send: 'reply', node: 'S2' },
    label: 'S1 still answers',
    looksBeyond: true,
  });
  sim.step('No order of the operations both respects true time and explains their results.', {
    violated: 'linearizable',
    label: 'Not linearizable',
  });
});
