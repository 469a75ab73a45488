/** Leases that rely on time, as bodies for `loadBody`. Each has the claim `one holder`. */

const ONE_HOLDER = `
  sim.always('one holder', () => clients.states.filter((s) => s.holds).length <= 1);`;

const toServer = (lease: number) => `
  const server = sim.role('server', { state: { freeAt: 0 } });
  const clients = sim.role('client', { count: 2, state: { holds: false } });
  server.on('ask', (me) => {
    if (me.now() < me.state.freeAt) return me.reply('no');
    me.state.freeAt = me.now() + ${lease};
    me.reply('yes');
  });`;

/** The holder lets go 100 ms after it asked, so a lease from 100 ms is safe. */
export const countFromRequest = (lease: number): string => `${toServer(lease)}
  clients.run((me) => {
    me.sleep([0, 800]);
    const until = me.now() + 100;
    let answer;
    while (!answer) answer = me.call(server, 'ask', {}, { reply: ['yes', 'no'], timeout: 40 });
    if (answer.type === 'no' || me.now() >= until) return;
    me.state.holds = true;
    me.sleepUntil(until);
    me.state.holds = false;
  });${ONE_HOLDER}`;

/** The holder lets go 100 ms after the reply, so a lease from 110 ms is safe. */
export const countFromReply = (lease: number): string => `${toServer(lease)}
  clients.run((me) => {
    me.sleep([0, 1500]);
    if (me.call(server, 'ask', {}, { reply: ['yes', 'no'] }).type === 'no') return;
    me.state.holds = true;
    me.sleep(100);
    me.state.holds = false;
  });${ONE_HOLDER}`;

/** No node reads a clock. The holder lets go 100 ms after it asked. */
export const expireByTimers = (lease: number | string): string => `
  const server = sim.role('server', { state: { taken: false } });
  const clients = sim.role('client', { count: 2, state: { holds: false, late: false } });
  server.on('ask', (me) => {
    if (me.state.taken) return me.reply('no');
    me.state.taken = true;
    me.setTimer('expire', ${lease});
    me.reply('yes');
  });
  server.onTimer('expire', (me) => void (me.state.taken = false));
  clients.onStart((me) => me.setTimer('go', [0, 1500]));
  clients.onTimer('go', (me) => {
    me.send(server, 'ask');
    me.setTimer('stop', 100);
  });
  clients.onTimer('stop', (me) => Object.assign(me.state, { holds: false, late: true }));
  clients.on('yes', (me) => void (me.state.holds = !me.state.late));
  clients.on('no', () => {});${ONE_HOLDER}`;

/** A lease in an object store, with losses, and with clocks that differ by up to 10 ms. */
export const storeInObject = (margin: number): string => `
  const s3 = sim.role('s3', { state: { etag: 0, lease: { owner: null, until: 0 } } });
  const clients = sim.role('client', { count: 2, state: { holds: false } });
  s3.on('get', (me) => me.reply('object', me.state));
  s3.on('put', (me, { ifMatch, lease }) => {
    if (ifMatch !== me.state.etag) return me.reply('conflict');
    me.state.lease = lease;
    me.reply('ok', { etag: ++me.state.etag });
  });
  function call(me, type, body, reply) {
    for (;;) {
      const answer = me.call(s3, type, body, { reply, timeout: 40 });
      if (answer) return answer;
    }
  }
  clients.run((me) => {
    me.sleep([0, 400]);
    const { etag, lease } = call(me, 'get', {}, 'object').body;
    if (lease.owner !== null && me.now() < lease.until + ${margin}) return;
    const until = me.now() + 300;
    const put = { ifMatch: etag, lease: { owner: me.name, until } };
    const isOk = call(me, 'put', put, ['ok', 'conflict']).type === 'ok';
    if (!isOk && call(me, 'get', {}, 'object').body.lease.owner !== me.name) return;
    if (me.now() >= until) return;
    me.state.holds = true;
    me.sleepUntil(until);
    me.state.holds = false;
  });
  sim.network({ lossRate: 0.1 });
  sim.skew(clients, [-5, 5]);${ONE_HOLDER}`;

/** A server that frees its lease with the timer `long`. The test says how a client holds it. */
export const grantUntilTimer = (ttl: number | string, count = 2): string => `
  const server = sim.role('server', { state: { isTaken: false }, durable: ['isTaken'] });
  const clients = sim.role('client', { count: ${count}, state: { holds: false, ticks: 0 } });
  server.on('ask', (me) => {
    if (me.state.isTaken) return;
    me.state.isTaken = true;
    me.setTimer('long', ${ttl});
    me.reply('yes');
  });
  server.onTimer('long', (me) => void (me.state.isTaken = false));
  clients.onStart((me) => me.setTimer('go', [0, 1500]));
  clients.onTimer('go', (me) => me.send(server, 'ask'));`;
