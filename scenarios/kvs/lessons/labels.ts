/** Diagram labels of the KVS lessons, and the values that they show on the lanes. */
import type { HeldValue } from '../../../sim-core/lesson/lesson.ts';
import type { DiagramLabels, LabelTemplates } from '../../../sim-core/trace/guide.ts';

/** Template conditions on a commit with one operation. */
export const IS_PUT = '{ops.length=1}{ops.0.flags=}{ops.0.dirent.type=val}';
export const IS_APPEND = '{ops.length=1}{ops.0.flags=APPEND}';

export const LABELS: DiagramLabels = {
  messages: {
    ...labelCommits([
      `${IS_PUT}commit {key}={value}`,
      `${IS_PUT}{key}={value}`,
      `${IS_PUT}commit {value}`,
      `${IS_APPEND}append {value}`,
    ]),
    'kvs.commit response': ['error {error}', '{error}', '{error=}ack'],
    'kvs.namespace-primary-setroot': ['v{rootseq} changed {key}', 'announce v{rootseq}'],
    'kvs-watch.lookup': [
      '{flags.0=WATCH}watch {key}',
      '{flags.0=WATCH}watch',
      '{flags=WAITCREATE}wait for {key}',
      '{flags=WAITCREATE}wait for key',
    ],
    'kvs-watch.lookup response': labelValue(),
    'kvs.lookup': ['read {key} at v{rootseq}', 'read {key}', 'read'],
    'kvs.lookup response': labelValue(),
    'kvs.load': ['fetch missing data', 'fetch'],
    'kvs.load response': ['{error}', '{error=}fetched data', '{error=}data'],
    'kvs.getroot': ['which version?', 'version?'],
    'kvs.getroot response': labelVersion(),
    'kvs.wait-version': ['wait for v{rootseq}'],
    'kvs.wait-version response': labelVersion(),
    'event.publish': ['publish {topic}', 'publish'],
    'event.publish response': ['{error}', '{error=}ack'],
    'event.subscribe': ['subscribe to {topic}', 'subscribe'],
    'event.resend': ['resend after event {after}', 'resend'],
    'overlay.hello': ['rank {rank} joins', 'join'],
    'overlay.hello response': ['{error}', '{error=}welcome'],
    'state-machine.wait': ['is the broker ready?', 'ready?'],
    'state-machine.wait response': ['{error}', '{error=}ready'],
    'control disconnect': ['unknown child: disconnect', 'disconnect'],
    'heartbeat.pulse': ['heartbeat'],
    maintenance: ['event: maintenance {value}', 'maintenance'],
    updated: ['config updated in v{rootseq}', 'updated in v{rootseq}', '{rootseq=}config updated'],
  },
  operations: {
    commit: ['{outcome=ok}commit ok', '{outcome=ok}commit'],
    publish: ['{outcome=ok}publish'],
    lookup: ['{outcome=ok}read {key} → {result}', '{outcome=ok}read → {result}'],
    get_version: ['{outcome=ok}version → v{result}', '{error=EHOSTUNREACH}unreachable'],
    getroot: ['{outcome=ok}root → v{result.rootseq}'],
    wait_version: ['{outcome=ok}wait for v{rootseq}'],
  },
};

/** Gives a commit the same labels on every hop to rank 0. */
export function labelCommits(templates: readonly string[]): LabelTemplates {
  return { 'kvs.commit': templates, 'kvs.relaycommit': templates };
}

/** Shows a key's committed value on the lane of rank 0. */
export function showStored(name: string, key: string): HeldValue {
  return { name, part: 'kvs', fact: { type: 'committed', data: { key } }, path: ['value'] };
}

/** Shows the value that these clients believe `about` to have. */
export function showBelieved(name: string, about: string, nodes: readonly string[]): HeldValue {
  const fact = { type: 'believes', data: { about } };
  return { name, part: 'program', fact, path: ['value'], nodes };
}

function labelValue(): string[] {
  return ['{error}', '{error=}{request.key}: {value}', '{error=}value {value}'];
}

function labelVersion(): string[] {
  return ['{error=EHOSTUNREACH}host unreachable', '{error}', '{error=}version {rootseq}'];
}
