/** What the sentences of the store, the KVS, the RPC server and the ring say about a trace. */
import { getFields, type Fields } from '../../../../sim-core/base/text/fields.ts';
import type { FlatEvent, RunPast, Statement } from './run-past.ts';

const NODE = String.raw`\b([A-FSXY]|rank\d|server|Master|Deputy|Record)\b`;

/** These are in the present tense, so they must hold for as long as they are shown. */
export const PRESENT: readonly Statement[] = [
  ...listAbsences('is'),
  [/(\d+) of (\d+) jobs (?:is|are) done/, (past, [done, jobs]) => areDone(past, done, jobs)],
  [/All (\d+) jobs are done/, (past, [jobs]) => areDone(past, jobs, jobs)],
  [
    /(Master|Deputy) drops a member .* (\w) ha(?:s|ve) missed (\d)/,
    (past, [master, member = '', missed]) => {
      return (
        getFields(past.readContext(master, 'master')['missed'] ?? null)[member] === Number(missed)
      );
    },
  ],

  [
    /No job can run/,
    (past) =>
      [...'ABCDEF'].every(
        (node) => !past.has('start', { node }) || !past.readContext(node, 'member')['job'],
      ),
  ],
  [
    /“(\w+)” already exists/,
    (past, [key = '']) =>
      key in getFields(past.readContext('server', 'store')['entries'] ?? null) ||
      past.readNetwork().isDown('server'),
  ],
];

const TIMEOUTS: readonly Statement[] = [
  [
    /^(\w)\b.* timed out.* You (dropped|held) the re/,
    (past, [node, verb]) => {
      return past.has(verb === 'held' ? 'delay' : 'lose', {
        request: past.findRequest(node),
        why: 'you',
      });
    },
  ],
  [
    /^(\w)\b.* timed out.* partition blocked/,
    (past, [node]) => past.has('delay', { request: past.findRequest(node), why: 'partition' }),
  ],
  [
    /^(\w)’s .*(timed out|cut off by).* had (not |already |)(?:executed|committed)/,
    (past, [node, fate, not]) => {
      const request = past.findRequest(node, fate === 'cut off by' ? 'ECONNRESET' : undefined);
      const begun = past.all('begin', { request }).at(-1)?.index ?? 0;
      return (
        past.all('executed', { request }).some(({ index }) => index > begun) === (not !== 'not ')
      );
    },
  ],
];

const READ: Statement = [
  /^(\w) read “(.*?)” from/,
  (past, [node, value]) => past.now('end', { node, value })[0],
];

const STORE: readonly Statement[] = [
  READ,
  [
    /^(\w)’s get_update .* returned “(.*?)”/,
    (past, [node, value]) => past.now('end', { node, value })[0],
  ],
  [
    /^(\w)’s (put|cas|compare_and_swap) was rejected/,
    (past, [node, verb]) => {
      const error = verb === 'put' ? 'alias_already_exists' : 'unmatched_content';
      return past.now('end', { node, error })[0];
    },
  ],
  [
    /^(\w)\b.*\. (\w)’s (?:own )?\w+ arrived ([\d.]+) ms earlier/,
    (past, [node, client, gap]) => {
      const arrivals = past.all('deliver', { node: 'server', request: past.findRequest(node) });
      const earlier = past
        .all('committed', { client })
        .flatMap(({ request }) => past.all('deliver', { node: 'server', request }));
      return arrivals.some((late) => earlier.some((early) => isGap(early, late, gap)));
    },
  ],
  [
    /^(\w)’s update overwrote (\w)’s value.* of “(.*)”/,
    (past, [client, victim, value]) =>
      past.now('committed', { client }).some(({ key, version, index }) => {
        const old = past
          .all('committed', { key, version: Number(version) - 1 })
          .findLast((one) => one.index < index);
        return old?.['client'] === victim && old?.['value'] === value;
      }),
  ],
  [
    /^(\w)’s \w+ (?:created|set) “(.*?)” (?:with|to) “(.*?)”/,
    (past, [node, key, value]) =>
      past.has('committed', { request: past.findRequest(node), key, value }),
  ],
  [
    /^(\w)’s .*No earlier call had created/,
    (past, [node]) => {
      const request = past.findRequest(node);
      const [first] = past.all('committed', { key: past.all('begin', { request })[0]?.['key'] });
      return !first || past.all('executed', { request }).some(({ index }) => index < first.index);
    },
  ],
  [/executed (\w)’s \w+ twice/, (past, [client]) => isRepeated(past, { client })],
];

const KVS: readonly Statement[] = [
  READ,
  [
    /^(\w)(?:’s chain)? never saw that job (\w+) was “(\w+)”/,
    (past, [node, job, value]) => {
      const key = `job.${job}.state`;
      return (
        past.has('committed', { key, value }) &&
        !past.has('believes', { node, about: `state in ${key}`, value })
      );
    },
  ],
  [
    /^(\w).* job (\w+) .* arrived ([\d.]+) ms after “(\w+)”/,
    (past, [peer, job, gap, value]) => {
      const key = `job.${job}.state`;
      const arrival = past.all('deliver', { peer, key }).at(-1);
      const version = past.all('committed', { key, value })[0]?.['version'];
      const adoptions = past.all('adopted', { node: arrival?.node, version });
      return arrival && adoptions.some((one) => isGap(one, arrival, gap));
    },
  ],
  [
    /^(\w) saw that job (\w+) was “(\w+)”/,
    (past, [node, job, value]) =>
      past.now('believes', { node, about: `state in job.${job}.state`, value })[0],
  ],
  [
    /^(\w)’s watch of “(.*?)” reported “(.*?)”/,
    (past, [node, key, value]) =>
      past.now('believes', { node, about: `watch of ${key}`, value })[0],
  ],
  [
    /^(\w) (?:created|moved) job (\w+) [^.]*“(\w+)”\./,
    (past, [client, job, value]) =>
      past.now('committed', { client, key: `job.${job}.state`, value })[0],
  ],
  [
    /committed (\w)’s put of “(\w+) = (\w+)” as version (\d+)/,
    (past, [client, key, value, version]) =>
      past.now('committed', { client, key, value, version: Number(version) })[0],
  ],
  [
    /^(\w) .* (rank\d) answered from its copy of version (\d+)/,
    (past, [client, node, version]) =>
      past.has('read', { node, request: past.findRequest(client), version: Number(version) }),
  ],
  [
    /although (\w) had committed “(.*?)”/,
    (past, [client, value]) => past.has('committed', { client, value }),
  ],
];

const RPC: readonly Statement[] = [
  [
    /The balance (?:became|was) (\d+)/,
    (past, [balance]) => {
      const amounts = past
        .all('executed')
        .map(({ request }) => past.all('begin', { request })[0]?.['amount'] ?? 0);
      return amounts.reduce<number>((total, one) => total + Number(one), 0) === Number(balance);
    },
  ],
  [
    /^(\w)’s .* returned the balance (\d+).* (once|twice)/,
    (past, [node, balance, times]) => {
      const { number, result } = getFields(past.now('end', { node })[0]?.['value'] ?? null);
      const executions = past.all('executed', { request: number }).length;
      return result === Number(balance) && executions === (times === 'once' ? 1 : 2);
    },
  ],
  [
    /(\w) began attempt (\d)/,
    (past, [node, attempt]) => {
      const begun = past.all('begin', { node }).at(-1)?.index ?? 0;
      const timers = past.all('timerSet', { node, type: 'patience' });
      return timers.filter(({ index }) => index > begun).length === Number(attempt);
    },
  ],
  [/^(\w)’s .* timed out.* S was still working/, (past, [client]) => findWorker(past) === client],
  [
    /^\w’s .*(?:timed out|had to queue).* was busy with (\w)’s/,
    (past, [client]) => findWorker(past) === client,
  ],
  [/recognised (\w)’s/, (past, [client]) => past.now('recalled', { client })[0]],
  [/^S executed (\w)’s .* twice/, (past, [client]) => isRepeated(past, { client })],
  [
    /after (\w) had given up/,
    (past, [node]) => {
      const [begin] = past.all('begin', { request: past.now('executed')[0]?.request });
      return past.has('end', { node, n: begin?.n, error: 'no answer' });
    },
  ],
];

const RING: readonly Statement[] = [
  [
    /The (?:resize|takeover) ended with ([^.]+)\./,
    (past, [names]) => String(readRecord(past)['of']) === String(listMembers(names)),
  ],
  [
    /^(.*?) (?:has |have )?(stopped, because|got (?:a )?new lease)/,
    (past, [names, news]) =>
      listMembers(names).every((node) => {
        const { confirmed, expired } = past.readContext(node, 'member');
        return Number(confirmed) > Number(expired) === news?.startsWith('got');
      }),
  ],
  [/(\w) ran (job \d+)/, (past, [node, request]) => past.now('executed', { node, request })[0]],
  [
    /Job (\d+) was run twice: by (\w), then by (\w)/,
    (past, [job, ...nodes]) =>
      String(past.all('executed', { request: `job ${job}` }).map(({ node }) => node)) ===
      String(nodes),
  ],
  [
    /Job (\d+) was run twice.* but (\w) (crashed|was dropped) first/,
    (past, [job, node, fate]) => {
      const ran = past.all('executed', { request: `job ${job}` })[0]?.index ?? 0;
      if (fate === 'crashed') return past.all('crash', { node }).some(({ index }) => index > ran);
      return past.has('noticed', { about: 'silence', value: node });
    },
  ],
  [/(\w) had been dropped/, (past, [value]) => past.has('noticed', { about: 'silence', value })],
  [
    /(Master|Deputy) began a resize to drop (\w)/,
    (past, [node, value]) => past.has('noticed', { node, about: 'silence', value }),
  ],
  [
    /began a resize to [^.]*\b(add|remove) (\w)/,
    (past, [type, key]) => past.has('begin', { type, key }),
  ],
  [
    /(Master|Deputy) sent “(stop|catch up|resume)” to (\w) again\. (An earlier one)?/,
    (past, [node, step = '', peer, isOwn]) => {
      const phase = ['', 'stop', 'catch up', 'resume'].indexOf(step);
      const epoch = past.now('send', { node, peer, phase })[0]?.['epoch'] ?? null;
      return past.has('lose', { phase, epoch, ...(isOwn ? { node: peer } : { peer }) });
    },
  ],
  [
    /stuck: .*?(Master|Deputy) waits for “(stopped|caught up|resumed)” from ([^.]+)\./,
    (past, [node, reply = '', names]) => {
      const { phase, heard } = past.readContext(node, 'master');
      const isAwaited = listMembers(names).every((member) => !String(heard).includes(member));
      return isAwaited && phase === ['', 'stopped', 'caught up', 'resumed'].indexOf(reply);
    },
  ],
  [/(\w) had restarted/, (past, [node]) => past.has('restart', { node })],
  [
    /Phase (\d): .*?(Master|Deputy) told (.*?) to/,
    (past, [phase, node, names]) =>
      listMembers(names).every((peer) => past.now('send', { node, peer, phase: Number(phase) })[0]),
  ],
  [/(Master|Deputy) took over the ring/, (past, [node]) => past.now('leads', { node })[0]],
  [
    /accepted jobs? (?:\d+ to )?(\d+) from (\w)/,
    (past, [job, client]) => past.now('committed', { store: 'jobs', key: `job ${job}`, client })[0],
  ],
];

/** By system. These hold at the time of their caption. */
export const STATEMENTS: Readonly<Record<string, readonly Statement[]>> = {
  store: [...TIMEOUTS, ...STORE],
  kvs: [...TIMEOUTS, ...KVS, ...listAbsences('was')],
  rpc: [...TIMEOUTS, ...RPC],
  ring: RING,
};

function listAbsences(verb: string): Statement[] {
  const subject = `${NODE}(?:, which)? ${verb}`;
  return [
    [RegExp(`${subject} down(?! or)`), (past, [node = '']) => past.readNetwork().isDown(node)],
    [RegExp(`${subject} paused`), (past, [node = '']) => past.readNetwork().isPaused(node)],
    [
      RegExp(`${subject} (?:\\w+ and )?cut off from (?:the )?${NODE}`),
      (past, [a = '', b = '']) => !past.readNetwork().isConnected(a, b),
    ],
  ];
}

function isGap(early: FlatEvent, late: FlatEvent, milliseconds?: string): boolean {
  return Math.abs(late.at - early.at - 1000 * Number(milliseconds)) <= 500;
}

function isRepeated(past: RunPast, filter: { readonly client: string | undefined }): boolean {
  return past
    .now('executed', filter)
    .some(({ request }) => past.all('executed', { request }).length > 1);
}

function findWorker(past: RunPast): unknown {
  return getFields(past.readContext('S', 'server')['job'] ?? null)['client'];
}

function areDone(past: RunPast, done?: string, jobs?: string): boolean {
  const run = new Set(past.all('executed').map(({ request }) => request));
  const last = past.all('committed', { store: 'jobs' }).at(-1);
  // Each of several executions in one instant has its own count.
  const later = run.size - Number(done);
  const together = Math.max(1, past.now('executed').length);
  return later >= 0 && later < together && last?.['key'] === `job ${jobs}`;
}

/** Reads the record from its latest decision, because Record may be down. */
function readRecord(past: RunPast): Fields {
  const records = past
    .all('send', { node: 'Record' })
    .map(({ response }) => getFields(getFields(response ?? null)['record'] ?? null));
  // A retry gets its first reply again, with an older record.
  return records.sort((a, b) => Number(a['beat'] ?? -1) - Number(b['beat'] ?? -1)).at(-1) ?? {};
}

function listMembers(names = ''): string[] {
  return names.match(/\b[A-F]\b/g) ?? [];
}
