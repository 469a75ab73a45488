/** A slow job beside a heartbeat is no deadlock, and a counter that only counts hides none. */
import { expect, it } from 'vitest';
import { readClosure } from '../../../package/read-closure.ts';
import { chooseShare } from '../../testing/depth.ts';
import { getVerdict, importBody, loadBody } from '../../testing/authoring/user-protocol.ts';

/** The heartbeat makes the look ahead end before step 1,500 of the job. */
const toProtocol = (state, job) => `
  const client = sim.role('client', { state: { done: false } });
  const worker = sim.role('worker', { state: { beats: 0, n: 0, ${state} } });
  const monitor = sim.role('monitor', { state: { last: 0, seenAt: 0, isLate: false } });
  client.run((me) => { me.send(worker, 'job', { steps: 7654 }); me.receive('finished');
    me.state.done = true; });
  sim.role('pulse', { state: { seq: 0 } }).repeat((me) => {
    me.send(monitor, 'beat', { seq: ++me.state.seq }); me.sleep(100); });
  monitor.on('beat', (me, { seq }) => { if (seq > me.state.last) me.state.last = seq; });
  const finish = (me) => me.send(client, 'finished');
  ${job}
  sim.atEnd('done', () => client.state.done);`;

const onStep = (code, start = '') => `
  worker.on('job', (me, { steps }) => { ${start}; me.setTimer('step', 1000); });
  worker.onTimer('step', (me) => { me.setTimer('step', 1000); ${code} });`;

const script = (code) => `worker.run((me) => { me.receive('job'); ${code} });`;

function judge(protocol, seed = 1) {
  const result = protocol.run(seed, { record: false });
  return ['no-errors', 'done'].map((claim) => getVerdict(result, claim).outcome);
}

const PLAIN_JOBS = [
  ['counts to a limit', '', onStep('if (++me.state.n >= 1e7) finish(me)')],
  ['ends by a rare chance', '', onStep('if (me.chance(0.000001)) finish(me)')],
];

const JOBS = [
  ['tests for equality', '', onStep('if (++me.state.n === 54_321) finish(me)')],
  ['has a computed limit', '', onStep('if (me.state.n++ === 24 * 60 * 60 - 1) finish(me)')],
  [
    'gets its limit in a message',
    'goal: 0',
    onStep('if (++me.state.n === me.state.goal) finish(me)', 'me.state.goal = steps + 17'),
  ],
  ['has a power as its limit', '', onStep('if (++me.state.n === 3 ** 9) finish(me)')],
  [
    'has a sum as its limit',
    '',
    `const TOTAL = [1200, 3400, 560].reduce((a, b) => a + b);
    ${onStep('const step = ++me.state.n; if (TOTAL === step) finish(me)')}`,
  ],
  [
    'fills an inner list',
    'lists: [[]]',
    onStep('me.state.lists[0].push(0); if (me.state.lists[0].length > 1900) finish(me)'),
  ],
  ['counts down', 'left: 9000', onStep('if (!--me.state.left) finish(me)')],
  ['counts in a bigint', 'big: 0n', onStep('if (++me.state.big === 9000n) finish(me)')],
  [
    'counts in a map',
    `sums: new Map([['b', 0], ['a', 0]])`,
    onStep(`me.state.sums.set('a', me.state.sums.get('a') + 5);
      if (me.state.sums.get('a') === 90_000) finish(me)`),
  ],
  [
    'counts minutes and seconds',
    'minutes: 0',
    onStep(
      'if (++me.state.n === 60) { me.state.n = 0; if (++me.state.minutes === 90) finish(me) }',
    ),
  ],
  [
    'lets another node test its count',
    '',
    `${onStep(`me.send(monitor, 'count', { n: ++me.state.n })`)}
    monitor.on('count', (me, { n }) => { if (n === 9000) finish(me); });`,
  ],
  [
    'only sets a flag for a later step',
    'phase: 0',
    onStep('if (me.state.phase === 1) finish(me); if (++me.state.n > 9000) me.state.phase = 1'),
  ],
  [
    'fills a set',
    'ids: new Set()',
    onStep('if (me.state.ids.add(me.state.n++).size > 1900) finish(me)'),
  ],
  [
    'empties a queue',
    'queue: Array(1900).fill(0)',
    onStep('if (me.state.queue.pop() === undefined) finish(me)'),
  ],
  [
    'gains on a backlog',
    'lag: 9000',
    onStep(`me.state.lag += me.chance(0.3) ? 1 : -1;
    if (me.state.lag < 0) finish(me)`),
  ],
  ...['null', 'undefined', '0'].map((end) => [
    `ends its pages with ${end}`,
    '',
    `${onStep(`const n = ++me.state.n; me.send(monitor, 'page', { next: n < 9000 ? n : ${end} })`)}
    monitor.on('page', (me, { next }) => { if (!next) finish(me); });`,
  ]),
  [
    'counts in a string',
    `token: 'page-0'`,
    onStep(`const n = Number(me.state.token.slice(5)) + 1;
    me.state.token = 'page-' + n; if (n > 9000) finish(me)`),
  ],
  ['waits for a year', '', onStep('if (me.now() > 365 * 86_400_000) finish(me)')],
  ['loops in a script', '', script('for (let i = 0; i < 900; i++) me.sleep(1000); finish(me);')],
  [
    'counts in an endless script',
    '',
    script('let n = 0; for (;;) { me.sleep(1000); if (++n === 950) finish(me); }'),
  ],
  ...[
    ['in a helper', 'const isLast = (step) => step === 2 ** 12', 'isLast(++me.state.n)'],
    [
      'in a class',
      'class G { #end = 7 ** 5; has(n) { return n === this.#end; } }; const g = new G()',
      'g.has(++me.state.n)',
    ],
    [
      'in a callback',
      'const upTo = (end) => (n) => n >= end; const f = upTo(9000)',
      'f(++me.state.n)',
    ],
    ['in a set', 'const ENDS = new Set([9000, 9500])', 'ENDS.has(++me.state.n)'],
    ['in a table', `const ENDS = { 9000: 'last' }`, 'ENDS[++me.state.n]'],
    ['in a long list', 'const ALL = Array(1600).fill(true)', '!ALL[++me.state.n]'],
    ['a trillion steps away', '', '++me.state.n === 1e12'],
    ['in a window', '', '++me.state.n > 2 ** 13 && me.state.n < 2 ** 13 + 2'],
    ['in one phase of a cycle', '', '++me.state.n % 50 === 17 && me.state.n > 9000'],
    ['in a long cycle', '', '++me.state.n % 9000 === 0'],
    ['where two cycles meet', '', '++me.state.n % 101 === 0 && me.state.n % 103 === 0'],
    ['after rounding', '', 'Math.floor(++me.state.n / 9000)'],
    ['in a bit', '', '++me.state.n & 8192'],
    ['in its digits', '', 'String(++me.state.n).length === 5'],
    ['in a word', '', `(++me.state.n).toString(36) === 'zzz'`],
    ['in a logarithm', '', 'Math.log(++me.state.n) > 10.3'],
    ['in a file name', '', '`part-${++me.state.n}.mp4` === "part-30000.mp4"'],
    [
      'by three draws',
      '',
      'me.random(1, 60) === 1 && me.random(1, 60) === 1 && me.random(1, 60) === 1',
    ],
    ['with a long stride', '', '(me.state.n += 1000) % 9973 === 5'],
    [
      'through valueOf',
      'class M { constructor(s) { this.s = s; } valueOf() { return ++this.s.n; } }',
      '+new M(me.state) > 9000',
    ],
    ['in a hash', '', '(Math.imul(++me.state.n, 2654435761) >>> 0) < 1000'],
    ['in a chain of hashes', '', '(me.state.n = (me.state.n * 1103 + 12345) % 999983) === 77'],
    ['by a rare draw', '', 'me.random(1, 1e6) === 7'],
    ['by a streak of luck', '', '(me.state.n = me.chance(0.5) ? me.state.n + 1 : 0) === 25'],
  ].map(([where, outside, test]) => [
    `finds its end ${where}`,
    '',
    `${outside}; ${onStep(`if (${test}) finish(me)`)}`,
  ]),
  [
    'counts in letters',
    `word: 'aaa'`,
    `const next = (word) => word.at(-1) === 'z' ? next(word.slice(0, -1)) + 'a'
      : word.slice(0, -1) + String.fromCharCode(word.charCodeAt(word.length - 1) + 1);
    ${onStep(`me.state.word = next(me.state.word); if (me.state.word === 'zzz') finish(me)`)}`,
  ],
  [
    'needs a streak of fast replies',
    'sentAt: 0',
    `sim.network({ latency: [1, 9] }); monitor.on('ping', (me) => me.reply('pong'));
    worker.on('pong', (me) => { me.cancelTimer('late'); if (++me.state.n === 25) finish(me); });
    worker.onTimer('late', (me) => void (me.state.n = 0));
    ${onStep(`me.send(monitor, 'ping'); me.setTimer('late', 10)`)}`,
  ],
  ...[
    [
      'a date',
      '2024-01-01T00:00:00.000Z',
      'new Date(Date.parse(at) + 1000).toISOString()',
      `>= '2024-01-02'`,
    ],
    ['hex', '0', '(parseInt(at, 16) + 1).toString(16)', `=== '7fff'`],
    ['a padded key', 'k00000', `'k' + String(Number(at.slice(1)) + 1).padStart(5, '0')`, `> 'k5'`],
  ].map(([kind, first, next, test]) => [
    `has ${kind} as its cursor`,
    `at: '${first}'`,
    onStep(`const { at } = me.state; me.state.at = ${next}; if (at ${test}) finish(me)`),
  ]),
  ...['delete me.state.open[++me.state.n]', 'me.state.open[++me.state.n % 1e6] &&= false'].map(
    (code) => [
      `closes a far key with ${code}`,
      'open: { 30000: true }',
      onStep(`${code}; if (!Object.values(me.state.open).includes(true)) finish(me)`),
    ],
  ),
  [
    'waits for three wheels to meet',
    'wheels: [0, 0, 0]',
    onStep(`me.state.wheels = me.state.wheels.map((at, i) => (at + 1) % [17, 19, 23][i]);
      if (me.state.wheels.every((at) => at === 0)) finish(me)`),
  ],
  [
    'overrides its timer with a slow backoff',
    '',
    `monitor.on('data', (me) => me.setTimer('idle', 4000)); monitor.onTimer('idle', finish);
    ${onStep(`me.send(monitor, 'data'); me.setTimer('step', 1000 + ++me.state.n / 10)`)}`,
  ],
  ['switches on its count', '', onStep('switch (++me.state.n) { case 9000: finish(me) }')],
  [
    'catches up with a producer',
    'goal: 400',
    `worker.onStart((me) => me.setTimer('more', 1040));
    worker.onTimer('more', (me) => { me.state.goal++; me.setTimer('more', 1040); });
    ${onStep('if (++me.state.n >= me.state.goal) finish(me)')}`,
  ],
  [
    'counts its log in a loop',
    'log: []',
    onStep(`me.state.log.push('x'); let n = 0; for (const _ of me.state.log) n++;
      if (n === 1900) finish(me)`),
  ],
  [
    'counts in two small variables',
    '',
    script(`let [s, m] = [0, 0];
      for (;;) { me.sleep(1000); if (++s === 30) { s = 0; if (++m === 30) finish(me); } }`),
  ],
  [
    'adds fractions in a script',
    '',
    script('for (let share = 0; share < 1; share += 0.0011) me.sleep(1000); finish(me);'),
  ],
  [
    'waits for its count in a script',
    '',
    `worker.onStart((me) => me.setTimer('step', 1000));
    worker.onTimer('step', (me) => { me.state.n++; me.setTimer('step', 1000); });
    ${script('const end = me.state.n + 9000; me.waitUntil(() => me.state.n >= end); finish(me);')}`,
  ],
  [
    'lengthens its timeout',
    '',
    `monitor.serve('ask', (me) => { me.sleep(900); me.reply('ok'); });
    worker.on('job', () => {});
    worker.repeat((me) => { const timeout = 10 + ++me.state.n / 10;
      if (me.call(monitor, 'ask', {}, { reply: 'ok', timeout })) finish(me); me.sleep(1000); });`,
  ],
  [
    'repeats a script',
    '',
    `worker.on('job', () => {});
    worker.repeat((me) => { me.sleep(1000); if (++me.state.n === 9000) finish(me); });`,
  ],
];

it.each([...PLAIN_JOBS, ...chooseShare('slow jobs', JOBS)])(
  'cannot decide a job that %s',
  (_, state, job) => {
    expect(judge(loadBody(toProtocol(state, job)))).toEqual(['unknown', 'unknown']);
  },
);

const ROUTINES = [
  ['only counts', '', onStep('me.state.n++')],
  [
    'has passed its limit',
    '',
    onStep(`if (++me.state.n > 3) me.send(monitor, 'beat', { seq: 0 })`),
  ],
  ['acts in a cycle', '', onStep(`if (++me.state.n % 7 === 0) me.note('round')`)],
  [
    'keeps a log',
    'log: []',
    onStep('me.state.log.push(me.state.n++); if (!client.names.length) finish(me)'),
  ],
  [
    'compares a clock with its last reading',
    'seenAt: 0',
    onStep(
      `if (me.state.seenAt && me.now() - me.state.seenAt > 5000) me.note('late');
      me.state.seenAt = me.now()`,
    ),
  ],
  [
    'gives its count to helpers',
    '',
    `const toId = (name, n) => name + ':' + n; const isNew = (a, b) => a > b;
    monitor.on('count', (me, { n, id }) => { if (isNew(n, me.state.seenAt)) me.state.seenAt = n; });
    ${onStep(`me.send(monitor, 'count', { n: ++me.state.n, id: toId(me.name, me.state.n) })`)}`,
  ],
  [
    'counts missed replies',
    '',
    `monitor.on('ping', (me) => me.reply('pong')); worker.on('pong', (me) => { me.state.n = 0; });
    ${onStep(`if (++me.state.n > 3) finish(me); me.send(monitor, 'ping')`)}`,
  ],
  [
    'numbers its ballots',
    '',
    `monitor.on('prepare', (me, { ballot }) => {
      if (ballot > me.state.seenAt) me.state.seenAt = ballot; });
    ${onStep(`me.send(monitor, 'prepare', { ballot: ++me.state.n * worker.count + me.index })`)}`,
  ],
  [
    'replicates a growing log',
    'log: []',
    `const copy = sim.role('copy', { state: { log: [], ids: new Set() } });
    copy.on('append', (me, { index, entry }) => {
      if (!me.state.ids.has(entry.id) && index === me.state.log.length) me.state.log.push(entry);
      me.state.ids.add(entry.id); });
    ${onStep(`const entry = { id: ++me.state.n };
      me.send(copy, 'append', { index: me.state.log.push(entry) - 1, entry })`)}`,
  ],
  [
    'takes turns',
    '',
    `const sinks = sim.role('sink', { count: 3 }); sinks.on('turn', () => {});
    ${onStep(`me.send(sinks.names[me.state.n++ % sinks.names.length], 'turn')`)}`,
  ],
  [
    'forgets acknowledged requests',
    'open: new Map()',
    `monitor.on('put', (me, { id }) => me.reply('ack', { id }));
    worker.on('ack', (me, { id }) => { if (me.state.open.has(id)) me.state.open.delete(id); });
    ${onStep(`const id = ++me.state.n; me.state.open.set(id, me.now());
      me.send(monitor, 'put', { id })`)}`,
  ],
  [
    'suspects silent peers',
    'heard: {}',
    `const TIMEOUT = sim.parameter('timeout', 5000, { min: 1, max: 9000 });
    monitor.on('ping', (me) => me.reply('pong'));
    worker.on('pong', (me, _, { from }) => { me.state.heard[from] = me.now(); });
    ${onStep(`me.send(monitor, 'ping'); for (const [peer, at] of Object.entries(me.state.heard))
      if (me.now() - at > 3 * TIMEOUT) me.note(peer + ' is down')`)}`,
  ],
  [
    'backs off with jitter',
    '',
    `worker.on('job', (me) => me.setTimer('retry', 10));
    worker.onTimer('retry', (me) => {
      me.setTimer('retry', Math.min(10 * 2 ** ++me.state.n, 1000) + me.random(0, 100));
      if (me.chance(0.3)) me.note('again'); });`,
  ],
  [
    'numbers its calls in a script',
    '',
    `monitor.on('ask', (me, { id }) => me.reply('ok', { id }));
    ${script(`for (let id = 1; ; id++) { me.sleep(1000);
      const reply = me.call(monitor, 'ask', { id }, { reply: 'ok', timeout: 500 });
      if (!reply || reply.body.id !== id) me.note('late'); }`)}`,
  ],
  [
    'has a limit only in a safety claim',
    '',
    `sim.always('small', () => worker.state.n < 1e9); ${onStep('me.state.n++')}`,
  ],
  ['serves a request forever', '', `worker.serve('job', (me) => { for (;;) me.sleep(1000); });`],
  ['loops forever', '', script(`for (let n = 0; ; n++) { me.sleep(1000); me.note('at ' + n); }`)],
  [
    'retries forever',
    '',
    `monitor.on('ask', () => {}); ${script(`for (let i = 0; i < 3; i++)
      while (!me.call(monitor, 'ask', {}, { reply: 'ok', timeout: 500 })) me.sleep(500);
      finish(me);`)}`,
  ],
];

it.each(chooseShare('routines', ROUTINES))(
  'fails a deadlock beside a worker that %s',
  (_, state, job) => {
    expect(judge(loadBody(toProtocol(state, job)))).toEqual(['violated', 'violated']);
  },
);

it.each(chooseShare('imported jobs', JOBS))('cannot decide an import that %s', (_, state, job) => {
  const protocol = importBody(toProtocol(state, job), '', readClosure);
  expect(judge(protocol)[1]).toBe('unknown');
});

it.each([
  ['STEPS', 'unknown'],
  ['-STEPS', 'violated'],
])('reads the limit %s from an imported protocol’s module', (limit, outcome) => {
  const body = toProtocol('', onStep(`if (++me.state.n === ${limit}) finish(me)`));
  expect(judge(importBody(body, `const STEPS = Number('54321')`, readClosure))[1]).toBe(outcome);
});

it('does not give a seed with a slow job the deadlock of another seed', () => {
  const job = onStep(
    'if (me.state.isLost) return; if (++me.state.n === 200) finish(me)',
    'me.state.isLost = me.chance(0.5)',
  );
  const protocol = loadBody(toProtocol('isLost: false', job));
  const outcomes = [1, 2, 3, 4, 5, 6].map((seed) => judge(protocol, seed).join());
  expect(new Set(outcomes)).toEqual(new Set(['holds,holds', 'violated,violated']));
});
