/**
 * Known-answer tests, observed with libzmq 4.3.4 in the same setup: sockets in two processes, and
 * non-blocking calls. The results for small high-water marks come from its `inproc` transport,
 * which has no buffers other than the queues.
 */
import { describe, expect, it } from 'vitest';
import { crash, pause, restart } from '../../network/faults.ts';
import { ms } from '../../base/time.ts';
import { at } from '../../kernel/script.ts';
import { callSocket, recvFrom, sendTo, socket } from './index.ts';
import { play, puppet } from './testing/puppet.ts';

const CONNECTED = { connects: ['S/it'] };

const ask = (body, more = {}) => sendTo('it', { as: 'message', body, timeout: 0, ...more });
const read = recvFrom('it', { timeout: 0 });

/** Schedules calls one millisecond apart, starting at `start`. */
const from = (start, ...calls) => calls.map((one, n) => [start + n, one]);
const times = (count, one) => Array.from({ length: count }, (_, n) => one(n));

/** Returns the results of one node's calls: an error name, a body, or `ok`. */
function answersOf({ told }, node) {
  return told.filter((one) => one.node === node).map(({ error, body }) => error || (body ?? 'ok'));
}

function playedBy(node, nodes, script = [], ends = 3000) {
  return answersOf(play(nodes, script, ends), node);
}

const client = (options, ...acts) => puppet('C', [socket('it', 'REQ', options)], acts);
const server = (...acts) => puppet('S', [socket('it', 'REP')], acts);

describe('REQ and REP alternate between send and recv', () => {
  const answering = () => server(...from(20, read, ask('reply')));
  const gone = [at(ms(15), crash('S')), at(ms(40), restart('S'))];
  const served = () => server(...from(12, recvFrom('it')));

  it.each([
    ['ready', 'send', client(CONNECTED, ...from(9, ask(1))), ['ok']],
    ['ready', 'recv', client(CONNECTED, ...from(9, read)), ['EFSM']],
    ['waiting', 'send', client(CONNECTED, ...from(9, ask(1), ask(2))), ['ok', 'EFSM']],
    [
      'waiting',
      'recv, no reply yet',
      client(CONNECTED, ...from(9, ask(1), read)),
      ['ok', 'EAGAIN'],
    ],
    [
      'waiting',
      'recv, reply queued',
      client(CONNECTED, ...from(9, ask(1)), ...from(30, read, read)),
      ['ok', 'reply', 'EFSM'],
    ],
    ['bound', 'send', client({}, ...from(9, ask(1), read)), ['EAGAIN', 'EFSM']],
    [
      'waiting, RELAXED',
      'send',
      client({ ...CONNECTED, relaxed: true }, ...from(9, ask(1), ask(2))),
      ['ok', 'ok'],
    ],
  ])('REQ %s: %s', (_state, _call, asking, expected) => {
    expect(playedBy('C', [asking, answering()])).toEqual(expected);
  });

  it.each([
    ['no peer', {}, ['ok', 'EFSM']],
    ['no peer, IMMEDIATE', { immediate: true }, ['EAGAIN', 'EAGAIN']],
  ])('REQ ready, %s: send', (_state, options, expected) => {
    const alone = client({ ...CONNECTED, ...options }, ...from(9, ask(1), ask(2)));
    expect(playedBy('C', [alone, server()], [at(ms(2), crash('S'))])).toEqual(expected);
  });

  it('REQ waits forever if its server crashed with the request and restarted', () => {
    const asking = client(CONNECTED, ...from(9, ask(1)), ...from(1000, read, ask(2)));
    expect(playedBy('C', [asking, served()], gone)).toEqual(['ok', 'EAGAIN', 'EFSM']);
  });

  it.each([
    ['ready', 'send', from(20, ask(1)), ['EFSM']],
    ['ready', 'recv, no request', from(5, read), ['EAGAIN']],
    ['ready', 'recv, request queued', from(20, read), ['request']],
    ['working', 'recv', from(20, read, read), ['request', 'EFSM']],
    ['working', 'send', from(20, read, ask(1), ask(2)), ['request', 'ok', 'EFSM']],
  ])('REP %s: %s', (_state, _call, acts, expected) => {
    const asking = client(CONNECTED, ...from(9, ask('request')));
    expect(playedBy('S', [asking, server(...acts)])).toEqual(expected);
  });

  it('REP can reply to a client that has disconnected', () => {
    const nodes = [
      client(CONNECTED, ...from(9, ask('request'))),
      server(...from(20, read), [40, ask(1)], [41, read]),
    ];
    const played = play(nodes, [at(ms(30), crash('C'))], 100);
    expect(answersOf(played, 'S')).toEqual(['request', 'ok', 'EAGAIN']);
    expect(played.events.filter(({ type }) => type === 'dropped')).toHaveLength(1);
  });

  it('REP discards a request without an empty frame', () => {
    const dealer = puppet('C', [socket('it', 'DEALER', CONNECTED)], from(9, ask('request')));
    expect(playedBy('S', [dealer, server(...from(20, read))])).toEqual(['EAGAIN']);
  });
});

describe('a late reply', () => {
  const slow = () =>
    server(...from(10, read, ask('reply to A')), ...from(30, read, ask('reply to B')));
  // The client sends A, gives up, sends B and reads. The server replies to both in order.
  const course = [...from(5, ask('A')), ...from(7, ask('B')), [60, read]];

  it.each([
    ['is mistaken for the new reply with RELAXED', { relaxed: true }, 'reply to A'],
    ['is dropped with RELAXED and CORRELATE', { relaxed: true, correlate: true }, 'reply to B'],
  ])('%s', (_name, options, first) => {
    const asking = client({ ...CONNECTED, ...options }, ...course);
    expect(playedBy('C', [asking, slow()])).toEqual(['ok', 'ok', first]);
  });

  it('never reaches a fresh socket', () => {
    const afresh = [callSocket('it', 'close'), callSocket('it', 'open'), ask('B')];
    const asking = client({ ...CONNECTED, linger: 0 }, [5, ask('A')], ...from(7, ...afresh), [
      60,
      read,
    ]);
    expect(playedBy('C', [asking, slow()])).toEqual(['ok', 'ok', 'reply to B']);
  });

  it('puts RELAXED behind only while it sends before the old reply arrives', () => {
    const patient = server(
      ...from(10, read, ask('to A'), read, ask('to B')),
      ...from(60, read, ask('to C')),
    );
    const asking = client(
      { ...CONNECTED, relaxed: true },
      ...from(5, ask('A')),
      ...from(7, ask('B')),
      [20, read],
      ...from(50, ask('C')),
      [80, read],
    );
    expect(playedBy('C', [asking, patient])).toEqual(['ok', 'ok', 'to A', 'ok', 'to C']);
  });

  it('is discarded by RELAXED if it arrives before the next request', () => {
    const asking = client(
      { ...CONNECTED, relaxed: true },
      [5, ask('A')],
      [20, ask('B')],
      [60, read],
    );
    expect(playedBy('C', [asking, slow()])).toEqual(['ok', 'ok', 'reply to B']);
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
      times(6, (n) => [20 + n, ask(n, { envelope: ['R'] })]),
    );
    const reader = puppet('C', [socket('it', other, { ...CONNECTED, ...theirs })], []);
    const played = play([sender, reader], [], 100);
    expect(answersOf(played, 'S')).toEqual(expected);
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
      const sent = times(5, (n) => [20 + n, ask(n)]);
      const tries = times(5, (n) => [40 + 10 * n, ask(n)]);
      const reads = times(5, (n) => [35 + 10 * n, read]);
      const sender = puppet(
        'S',
        [socket('it', type, { ...MARKS, ...options })],
        [...sent, ...tries],
      );
      const reader = puppet('C', [socket('it', other, subscribed)], reads);
      const played = play([sender, reader], [], 200);
      expect(answersOf(played, 'S').slice(5)).toEqual(expected);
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
  const four = times(4, (n) => [10 + n, ask(n)]);
  const blocked = times(4, () => 'EAGAIN');
  const dropped = times(4, () => 'ok');
  const queued = ['ok', 'ok', 'EAGAIN', 'EAGAIN'];

  it.each([
    ['PUSH', blocked, queued, blocked],
    ['DEALER', blocked, queued, blocked],
    ['PUB', dropped, dropped, dropped],
    ['REQ', blocked, ['ok', 'EFSM', 'EFSM', 'EFSM'], blocked],
  ])('%s: bound, connected, IMMEDIATE', (type, bound, connected, immediate) => {
    const answers = [{}, CONNECTED, { ...CONNECTED, immediate: true }].map((options) => {
      const sender = puppet('C', [socket('it', type, { sndhwm: 2, ...options })], four);
      const closed = puppet('S', [socket('it', 'REP', { opens: false })], []);
      return playedBy('C', [sender, closed], [], 100);
    });
    expect(answers).toEqual([bound, connected, immediate]);
  });
});

describe('a peer that crashes and restarts', () => {
  const away = [at(ms(50), crash('R')), at(ms(100), restart('R'))];
  const reads = times(6, (n) => [300 + n, read]);
  const meanwhile = times(3, (n) => [60 + n, ask(`old ${n}`)]);
  const later = [[500, ask('new')]];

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
    const played = play([sender, reader], away, 1500);
    expect(answersOf(played, 'S')).toEqual([...sent, 'ok']);
    const came = answersOf(played, 'R').filter((one) => one !== 'EAGAIN');
    expect(came).toEqual(expected);
  });

  it.each([
    ['connects', true, 4951],
    ['binds', false, 0],
  ])(
    'PUSH %s, with 5,000 messages queued for a paused peer that crashes',
    (_how, connects, kept) => {
      const many = { sndhwm: 0, rcvhwm: 0 };
      const sender = puppet(
        'S',
        [socket('it', 'PUSH', { ...many, ...(connects ? { connects: ['R/it'] } : {}) })],
        times(5000, (n) => [20, ask(n)]),
      );
      const reader = puppet(
        'R',
        [socket('it', 'PULL', { ...many, ...(connects ? {} : { connects: ['S/it'] }) })],
        times(5001, (n) => [300 + n / 10, read]),
      );
      const script = [at(ms(10), pause('R')), at(ms(50), crash('R')), at(ms(60), restart('R'))];
      const came = playedBy('R', [sender, reader], script, 1000).filter((one) => one !== 'EAGAIN');
      expect(came).toEqual(times(kept, (n) => 5000 - kept + n));
    },
  );

  it.each([
    [-1, [0, 1, 2]],
    [0, [2]],
  ])('three REQs closed with LINGER %i', (linger, expected) => {
    const anew = (n) => [
      ask(n),
      ...(n < 2 ? [callSocket('it', 'close'), callSocket('it', 'open')] : []),
    ];
    const asking = client({ ...CONNECTED, linger }, ...from(60, ...times(3, anew).flat()));
    const reading = server(...from(400, ...times(3, () => [read, ask('ok')]).flat()));
    const script = [at(ms(50), crash('S')), at(ms(100), restart('S'))];
    const came = playedBy('S', [asking, reading], script, 1000);
    expect(came.filter((one) => typeof one === 'number')).toEqual(expected);
  });
});

describe('a ROUTER’s identity for a peer', () => {
  const away = [at(ms(15), { type: 'reset', between: ['C', 'S'] })];
  const anew = (identity) => [callSocket('it', 'close'), callSocket('it', 'open', { identity })];
  const asking = (options, ...acts) =>
    puppet(
      'C',
      [socket('it', 'REQ', { ...CONNECTED, ...options })],
      [[9, ask('question')], ...acts],
    );
  const answering = (envelope) =>
    puppet(
      'S',
      [socket('it', 'ROUTER', { mandatory: true })],
      [...from(20, read), [300, ask('answer', { envelope })]],
    );

  it.each([
    ['a new identity for each connection', {}, 'C/it 1', 'EHOSTUNREACH'],
    ['its own identity', { identity: 'it is C' }, 'it is C', 'ok'],
  ])('%s: a reply after a reset', (_name, options, name, expected) => {
    const played = play([asking(options), answering([name, ''])], away, 1000);
    expect(answersOf(played, 'S')).toEqual(['question', expected]);
    expect(played.told.find(({ node }) => node === 'S').envelope).toEqual([name, '']);
  });

  it('is the one that the peer set when it reopened its socket', () => {
    const played = play(
      [asking({ linger: 0 }, ...from(100, ...anew('another'))), answering(['another', ''])],
      [],
      1000,
    );
    expect(answersOf(played, 'S')).toEqual(['question', 'ok']);
  });

  it('is reported in the error if no peer has it', () => {
    const { events } = play([asking({}), answering(['nobody', ''])]);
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
    const asking = client({ ...CONNECTED, keys: theirs }, ...from(9, ask('question')));
    const serving = puppet('S', [socket('it', 'REP', { keys: ours })], [[500, read]]);
    const played = play([asking, serving], [], 1000);
    expect(answersOf(played, 'C')).toEqual(['ok']);
    expect(answersOf(played, 'S')).toEqual([served ? 'question' : 'EAGAIN']);
    const greetings = played.events.filter(
      ({ kind, node, type }) => kind === 'send' && node === 'C' && type === 'zmtp.ready',
    );
    expect(greetings).toHaveLength(tries);
    const monitored = played.events.find(({ kind }) => kind === 'note')?.data ?? '';
    expect(monitored).toContain(event);
  });
});
