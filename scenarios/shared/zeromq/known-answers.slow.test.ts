/**
 * Known-answer tests, observed with libzmq 4.3.4 in the same setup: sockets in two processes, and
 * non-blocking calls. The results for small high-water marks come from its `inproc` transport,
 * which has no buffers other than the queues.
 */
import { describe, expect, it } from 'vitest';
import { crash, pause, restart } from '../../../sim-core/network/faults.ts';
import { ms } from '../../../sim-core/base/time.ts';
import { at } from '../../../sim-core/kernel/schedule/script.ts';
import { callSocket, recvFrom, sendTo, socket } from './index.ts';
import { play, puppet } from './testing/puppet.ts';

const CONNECTED = { connects: ['S/it'] };

const send = (body, more = {}) => sendTo('it', { as: 'message', body, timeout: 0, ...more });
const read = recvFrom('it', { timeout: 0 });

/** Schedules calls one millisecond apart, starting at `start`. */
const from = (start, ...calls) => calls.map((one, n) => [start + n, one]);
const times = (count, one) => Array.from({ length: count }, (_, n) => one(n));

/** Returns the results of one node's calls: an error name, a body, or `ok`. */
function getResults({ told }, node) {
  return told.filter((one) => one.node === node).map(({ error, body }) => error || (body ?? 'ok'));
}

function runForResults(node, nodes, script = [], ends = 3000) {
  return getResults(play(nodes, script, ends), node);
}

const client = (options, ...acts) => puppet('C', [socket('it', 'REQ', options)], acts);
const server = (...acts) => puppet('S', [socket('it', 'REP')], acts);

describe('REQ and REP alternate between send and recv', () => {
  const responder = () => server(...from(20, read, send('reply')));
  const gone = [at(ms(15), crash('S')), at(ms(40), restart('S'))];
  const served = () => server(...from(12, recvFrom('it')));

  it.each([
    ['ready', 'send', client(CONNECTED, ...from(9, send(1))), ['ok']],
    ['ready', 'recv', client(CONNECTED, ...from(9, read)), ['EFSM']],
    ['waiting', 'send', client(CONNECTED, ...from(9, send(1), send(2))), ['ok', 'EFSM']],
    [
      'waiting',
      'recv, no reply yet',
      client(CONNECTED, ...from(9, send(1), read)),
      ['ok', 'EAGAIN'],
    ],
    [
      'waiting',
      'recv, reply queued',
      client(CONNECTED, ...from(9, send(1)), ...from(30, read, read)),
      ['ok', 'reply', 'EFSM'],
    ],
    ['bound', 'send', client({}, ...from(9, send(1), read)), ['EAGAIN', 'EFSM']],
    [
      'waiting, RELAXED',
      'send',
      client({ ...CONNECTED, relaxed: true }, ...from(9, send(1), send(2))),
      ['ok', 'ok'],
    ],
  ])('REQ %s: %s', (_state, _call, requester, expected) => {
    expect(runForResults('C', [requester, responder()])).toEqual(expected);
  });

  it.each([
    ['no peer', {}, ['ok', 'EFSM']],
    ['no peer, IMMEDIATE', { immediate: true }, ['EAGAIN', 'EAGAIN']],
  ])('REQ ready, %s: send', (_state, options, expected) => {
    const alone = client({ ...CONNECTED, ...options }, ...from(9, send(1), send(2)));
    expect(runForResults('C', [alone, server()], [at(ms(2), crash('S'))])).toEqual(expected);
  });

  it('REQ waits forever if its server crashed with the request and restarted', () => {
    const requester = client(CONNECTED, ...from(9, send(1)), ...from(1000, read, send(2)));
    expect(runForResults('C', [requester, served()], gone)).toEqual(['ok', 'EAGAIN', 'EFSM']);
  });

  it.each([
    ['ready', 'send', from(20, send(1)), ['EFSM']],
    ['ready', 'recv, no request', from(5, read), ['EAGAIN']],
    ['ready', 'recv, request queued', from(20, read), ['request']],
    ['working', 'recv', from(20, read, read), ['request', 'EFSM']],
    ['working', 'send', from(20, read, send(1), send(2)), ['request', 'ok', 'EFSM']],
  ])('REP %s: %s', (_state, _call, acts, expected) => {
    const requester = client(CONNECTED, ...from(9, send('request')));
    expect(runForResults('S', [requester, server(...acts)])).toEqual(expected);
  });

  it('REP can reply to a client that has disconnected', () => {
    const nodes = [
      client(CONNECTED, ...from(9, send('request'))),
      server(...from(20, read), [40, send(1)], [41, read]),
    ];
    const played = play(nodes, [at(ms(30), crash('C'))], 100);
    expect(getResults(played, 'S')).toEqual(['request', 'ok', 'EAGAIN']);
    expect(played.events.filter(({ type }) => type === 'dropped')).toHaveLength(1);
  });

  it('REP discards a request without an empty frame', () => {
    const dealer = puppet('C', [socket('it', 'DEALER', CONNECTED)], from(9, send('request')));
    expect(runForResults('S', [dealer, server(...from(20, read))])).toEqual(['EAGAIN']);
  });
});

describe('a late reply', () => {
  const slow = () =>
    server(...from(10, read, send('reply to A')), ...from(30, read, send('reply to B')));
  // The client sends A, gives up, sends B and reads. The server replies to both in order.
  const calls = [...from(5, send('A')), ...from(7, send('B')), [60, read]];

  it.each([
    ['is mistaken for the new reply with RELAXED', { relaxed: true }, 'reply to A'],
    ['is dropped with RELAXED and CORRELATE', { relaxed: true, correlate: true }, 'reply to B'],
  ])('%s', (_name, options, first) => {
    const requester = client({ ...CONNECTED, ...options }, ...calls);
    expect(runForResults('C', [requester, slow()])).toEqual(['ok', 'ok', first]);
  });

  it('never reaches a fresh socket', () => {
    const reopen = [callSocket('it', 'close'), callSocket('it', 'open'), send('B')];
    const requester = client({ ...CONNECTED, linger: 0 }, [5, send('A')], ...from(7, ...reopen), [
      60,
      read,
    ]);
    expect(runForResults('C', [requester, slow()])).toEqual(['ok', 'ok', 'reply to B']);
  });

  it('puts a RELAXED client behind only if it sends before the reply arrives', () => {
    const patient = server(
      ...from(10, read, send('to A'), read, send('to B')),
      ...from(60, read, send('to C')),
    );
    const requester = client(
      { ...CONNECTED, relaxed: true },
      ...from(5, send('A')),
      ...from(7, send('B')),
      [20, read],
      ...from(50, send('C')),
      [80, read],
    );
    expect(runForResults('C', [requester, patient])).toEqual(['ok', 'ok', 'to A', 'ok', 'to C']);
  });

  it('is discarded by RELAXED if it arrives before the next request', () => {
    const requester = client(
      { ...CONNECTED, relaxed: true },
      [5, send('A')],
      [20, send('B')],
      [60, read],
    );
    expect(runForResults('C', [requester, slow()])).toEqual(['ok', 'ok', 'reply to B']);
  });
});

/** A queue of 2 + 3 slots. The receiver reads only when a test makes it. */
const MARKS = { sndhwm: 2, rcvhwm: 3 };

describe('a full queue', () => {
  const blocks = [...times(5, () => 'ok'), 'EAGAIN'];
  const drops = times(6, () => 'ok');
  const subscribed = { ...MARKS, ...CONNECTED, topics: [''] };

  it.each([
    ['PUSH', {}, 'PULL', MARKS, blocks],
    ['DEALER', {}, 'DEALER', MARKS, blocks],
    ['PUB', {}, 'SUB', subscribed, drops],
    ['XPUB', { nodrop: true }, 'SUB', subscribed, blocks],
    ['ROUTER', {}, 'DEALER', { ...MARKS, identity: 'R' }, drops],
    ['ROUTER', { mandatory: true }, 'DEALER', { ...MARKS, identity: 'R' }, blocks],
  ])('%s %o', (type, options, other, theirs, expected) => {
    const sender = puppet(
      'S',
      [socket('it', type, { ...MARKS, ...options })],
      times(6, (n) => [20 + n, send(n, { envelope: ['R'] })]),
    );
    const reader = puppet('C', [socket('it', other, { ...CONNECTED, ...theirs })], []);
    const played = play([sender, reader], [], 100);
    expect(getResults(played, 'S')).toEqual(expected);
    const dropped = played.events.filter(({ type: what }) => what === 'dropped');
    expect(dropped).toHaveLength(expected === drops ? 1 : 0);
  });

  it.each([
    ['PUSH', {}, 'PULL', ['EAGAIN', 'EAGAIN', 'ok', 'ok', 'ok'], 0],
    ['XPUB', { nodrop: true }, 'SUB', ['EAGAIN', 'EAGAIN', 'ok', 'ok', 'ok'], 0],
    ['PUB', {}, 'SUB', times(5, () => 'ok'), 2],
  ])(
    '%s accepts messages again after half of the queue has been read',
    (type, options, other, expected, lost) => {
      const sent = times(5, (n) => [20 + n, send(n)]);
      const tries = times(5, (n) => [40 + 10 * n, send(n)]);
      const reads = times(5, (n) => [35 + 10 * n, read]);
      const sender = puppet(
        'S',
        [socket('it', type, { ...MARKS, ...options })],
        [...sent, ...tries],
      );
      const reader = puppet('C', [socket('it', other, subscribed)], reads);
      const played = play([sender, reader], [], 200);
      expect(getResults(played, 'S').slice(5)).toEqual(expected);
      expect(played.events.filter(({ type: what }) => what === 'dropped')).toHaveLength(lost);
    },
  );

  it('sends no window update for a subscription, which takes no slot', () => {
    const marks = { sndhwm: 1, rcvhwm: 1 };
    const publishing = puppet('S', [socket('it', 'XPUB', marks)], from(20, read));
    const reader = puppet('C', [socket('it', 'SUB', { ...CONNECTED, ...marks, topics: [''] })], []);
    const { events, told } = play([publishing, reader], [], 100);
    expect(told.map(({ body }) => body)).toEqual([{ subscribes: '' }]);
    expect(events.filter(({ type }) => type === 'tcp.window')).toEqual([]);
  });
});

describe('without a peer', () => {
  const four = times(4, (n) => [10 + n, send(n)]);
  const blocked = times(4, () => 'EAGAIN');
  const dropped = times(4, () => 'ok');
  const queued = ['ok', 'ok', 'EAGAIN', 'EAGAIN'];

  it.each([
    ['PUSH', blocked, queued, blocked],
    ['DEALER', blocked, queued, blocked],
    ['PUB', dropped, dropped, dropped],
    ['REQ', blocked, ['ok', 'EFSM', 'EFSM', 'EFSM'], blocked],
  ])('%s: bound, connected, IMMEDIATE', (type, bound, connected, immediate) => {
    const results = [{}, CONNECTED, { ...CONNECTED, immediate: true }].map((options) => {
      const sender = puppet('C', [socket('it', type, { sndhwm: 2, ...options })], four);
      const closed = puppet('S', [socket('it', 'REP', { opens: false })], []);
      return runForResults('C', [sender, closed], [], 100);
    });
    expect(results).toEqual([bound, connected, immediate]);
  });
});

describe('a peer that crashes and restarts', () => {
  const outage = [at(ms(50), crash('R')), at(ms(100), restart('R'))];
  const reads = times(6, (n) => [300 + n, read]);
  const meanwhile = times(3, (n) => [60 + n, send(`old ${n}`)]);
  const later = [[500, send('new')]];

  it.each([
    [
      'PUSH connects',
      'PUSH',
      'PULL',
      true,
      times(3, () => 'ok'),
      ['old 0', 'old 1', 'old 2', 'new'],
    ],
    ['PUSH binds', 'PUSH', 'PULL', false, times(3, () => 'EAGAIN'), ['new']],
    ['PUB binds', 'PUB', 'SUB', false, times(3, () => 'ok'), ['new']],
    ['PUB connects', 'PUB', 'SUB', true, times(3, () => 'ok'), ['old 0', 'old 1', 'old 2', 'new']],
  ])('%s', (_name, type, other, connects, sent, expected) => {
    const topics = other === 'SUB' ? [''] : [];
    const sender = puppet(
      'S',
      [socket('it', type, connects ? { connects: ['R/it'] } : {})],
      [...meanwhile, ...later],
    );
    const reader = puppet(
      'R',
      [socket('it', other, { topics, ...(connects ? {} : { connects: ['S/it'] }) })],
      // A SUB that binds subscribes when its program first calls it.
      [[20, read], ...reads, ...times(4, (n) => [510 + n, read])],
    );
    const played = play([sender, reader], outage, 1500);
    expect(getResults(played, 'S')).toEqual([...sent, 'ok']);
    const received = getResults(played, 'R').filter((one) => one !== 'EAGAIN');
    expect(received).toEqual(expected);
  });

  it.each([
    ['connects', true, 4951],
    ['binds', false, 0],
  ])(
    'PUSH %s, with 5,000 messages queued for a paused peer that crashes',
    (_how, connects, survivors) => {
      const many = { sndhwm: 0, rcvhwm: 0 };
      const sender = puppet(
        'S',
        [socket('it', 'PUSH', { ...many, ...(connects ? { connects: ['R/it'] } : {}) })],
        times(5000, (n) => [20, send(n)]),
      );
      const reader = puppet(
        'R',
        [socket('it', 'PULL', { ...many, ...(connects ? {} : { connects: ['S/it'] }) })],
        times(5001, (n) => [300 + n / 10, read]),
      );
      const script = [at(ms(10), pause('R')), at(ms(50), crash('R')), at(ms(60), restart('R'))];
      const received = runForResults('R', [sender, reader], script, 1000).filter(
        (one) => one !== 'EAGAIN',
      );
      expect(received).toEqual(times(survivors, (n) => 5000 - survivors + n));
    },
  );

  it.each([
    [-1, [0, 1, 2]],
    [0, [2]],
  ])('three REQs closed with LINGER %i', (linger, expected) => {
    const reopen = (n) => [
      send(n),
      ...(n < 2 ? [callSocket('it', 'close'), callSocket('it', 'open')] : []),
    ];
    const requester = client({ ...CONNECTED, linger }, ...from(60, ...times(3, reopen).flat()));
    const reading = server(...from(400, ...times(3, () => [read, send('ok')]).flat()));
    const script = [at(ms(50), crash('S')), at(ms(100), restart('S'))];
    const received = runForResults('S', [requester, reading], script, 1000);
    expect(received.filter((one) => typeof one === 'number')).toEqual(expected);
  });
});

describe('a ROUTER’s identity for a peer', () => {
  const outage = [at(ms(15), { type: 'reset', between: ['C', 'S'] })];
  const reopen = (identity) => [callSocket('it', 'close'), callSocket('it', 'open', { identity })];
  const requester = (options, ...acts) =>
    puppet(
      'C',
      [socket('it', 'REQ', { ...CONNECTED, ...options })],
      [[9, send('question')], ...acts],
    );
  const responder = (envelope) =>
    puppet(
      'S',
      [socket('it', 'ROUTER', { mandatory: true })],
      [...from(20, read), [300, send('answer', { envelope })]],
    );

  it.each([
    ['a new identity for each connection', {}, 'C/it 1', 'EHOSTUNREACH'],
    ['its own identity', { identity: 'it is C' }, 'it is C', 'ok'],
  ])('%s: a reply after a reset', (_name, options, name, expected) => {
    const played = play([requester(options), responder([name, ''])], outage, 1000);
    expect(getResults(played, 'S')).toEqual(['question', expected]);
    expect(played.told.find(({ node }) => node === 'S').envelope).toEqual([name, '']);
  });

  it('is the one that the peer set when it reopened its socket', () => {
    const played = play(
      [requester({ linger: 0 }, ...from(100, ...reopen('another'))), responder(['another', ''])],
      [],
      1000,
    );
    expect(getResults(played, 'S')).toEqual(['question', 'ok']);
  });

  it('is reported in the error if no peer has it', () => {
    const { events } = play([requester({}), responder(['nobody', ''])]);
    const told = events.find(
      ({ kind, type, text }) => kind === 'call' && type === 'sent' && text.includes('EHOST'),
    );
    expect(told.data).toMatchObject({ error: 'EHOSTUNREACH', to: 'nobody' });
  });
});

describe('keys', () => {
  const none = { own: '', server: '', allowed: null };
  const curve = { own: 'S', server: '', allowed: null };
  const known = { own: 'C', server: 'S', allowed: null };
  const listed = { ...curve, allowed: ['C'] };

  it.each([
    ['none', none, 'none', none, true, 1, ''],
    ['right server key, any own key', known, 'CURVE, no ZAP handler', curve, true, 1, ''],
    [
      'wrong server key',
      { ...known, server: 'X' },
      'CURVE',
      curve,
      false,
      7,
      'HANDSHAKE_FAILED_NO_DETAIL',
    ],
    ['none', none, 'CURVE', curve, false, 1, 'HANDSHAKE_FAILED_PROTOCOL'],
    ['CURVE', known, 'none', none, false, 1, 'HANDSHAKE_FAILED_PROTOCOL'],
    ['own key on the list', known, 'CURVE, allow-list', listed, true, 1, ''],
    [
      'own key not on the list',
      { ...known, own: 'D' },
      'CURVE, allow-list',
      listed,
      false,
      1,
      'HANDSHAKE_FAILED_AUTH 400',
    ],
  ])('client %s, server %s', (_client, theirs, _server, ours, served, tries, event) => {
    const requester = client({ ...CONNECTED, keys: theirs }, ...from(9, send('question')));
    const serving = puppet('S', [socket('it', 'REP', { keys: ours })], [[500, read]]);
    const played = play([requester, serving], [], 1000);
    expect(getResults(played, 'C')).toEqual(['ok']);
    expect(getResults(played, 'S')).toEqual([served ? 'question' : 'EAGAIN']);
    const greetings = played.events.filter(
      ({ kind, node, type }) => kind === 'send' && node === 'C' && type === 'zmtp.ready',
    );
    expect(greetings).toHaveLength(tries);
    const monitored = played.events.find(({ kind }) => kind === 'note')?.data ?? '';
    expect(monitored).toContain(event);
  });
});
