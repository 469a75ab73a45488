/** Diagram labels for the messages and calls of MARO's proxies. */
import { count } from '../../../sim-core/base/text/format.ts';
import type { DiagramLabels } from '../../../sim-core/trace/guide.ts';

/** Applies the templates to an operation that has not failed. */
export function unlessFailed(...templates: readonly string[]): string[] {
  return templates.flatMap((template) => [
    `{outcome=ok}${template}`,
    `{outcome=pending}${template}`,
  ]);
}

/** Labels a call that blocks until it has its replies. */
function labelBlockingCall(name: string): string[] {
  const returned = [0, 1, 2, 3].flatMap((length) => {
    const replies = length === 0 ? 'no reply' : count(length, 'reply');
    return [`blocked in ${name}() → ${replies}`, `${name}() → ${replies}`, `→ ${replies}`].map(
      (text) => `{result.length=${length}}${text}`,
    );
  });
  return [
    ...returned,
    `{outcome=pending}blocked in ${name}()`,
    `{outcome=pending}${name}()`,
    `{error=still open at the end of the run}${name}() has not returned`,
    '{error=still open at the end of the run}blocked',
  ];
}

const REDIS_REPLIES = [
  '{request.type=HLEN}{value} registered',
  '{request.type=HKEYS}{value}',
  '{request.type=HKEYS}{value.length} listed',
  '{request.type=HMGET}{value.length=1}address',
  '{request.type=HMGET}addresses',
  '{request.type=HGETALL}current list',
  '{request.type=HSET}{error=}ok',
  '{request.type=HDEL}{error=}ok',
];

export const LABELS: DiagramLabels = {
  messages: {
    task: [
      '{body.session_stage=task_receive}ack: received',
      '{body.session_stage=task_request}{body.payload}',
    ],
    done: ['result: {body.payload}', 'result'],
    sum: ['task: add {body.payload}', 'add {body.payload}'],
    train: ['task: train', 'train'],
    update: ['update #{body.payload}', 'update'],
    rollout: ['rollout: {body.payload}', 'rollout'],
    news: ['notification'],
    answer: ['reply'],
    here: ['here'],
    stop: ['{body.destination=worker}stop (broadcast)', 'stop'],
    'zmtp.subscribe': ['subscribe'],
    HSET: ['register {value}', 'register'],
    HDEL: ['unregister {field}', 'unregister'],
    HLEN: ['{key=group:worker}count workers', '{key=group:master}any master?'],
    HKEYS: ['{key=group:worker}list workers', '{key=group:master}list masters'],
    HMGET: ['get addresses'],
    HGETALL: ['reread the list', 'reread list'],
    reply: REDIS_REPLIES,
  },
  operations: {
    work: unlessFailed(
      '{tag=task}working on {key}',
      '{tag=task}{key}',
      '{tag=news}reading',
      '{tag=evaluate}evaluating',
      '{key=its own}own work',
      'working',
    ),
    Proxy: [
      '{outcome=ok}discovery → {result}',
      ...unlessFailed('discovery'),
      '{outcome=fail}discovery → too few peers',
      '{outcome=fail}gives up',
      '{error=crashed}discovery: crashed',
    ],
    on_update: unlessFailed(
      '{messages.length=1}handler: 1 update',
      '{messages.1.tag=update}handler: {messages.length} updates',
      'handler',
    ),
    on_score: unlessFailed('handler: score'),
    send: labelBlockingCall('send'),
    scatter: labelBlockingCall('scatter'),
    broadcast: labelBlockingCall('broadcast'),
    receive_by_id: labelBlockingCall('receive_by_id'),
    close: [...unlessFailed('close()'), '{error=still open at the end of the run}close() hangs'],
  },
};
