/** A test driver that runs a workload against a function, one call at a time, without a network. */
import type { Fields } from '../../../sim-core/base/text/fields.ts';
import { createDraw } from '../draw.ts';
import { WORKLOADS } from '../all.ts';
import type { Body, Call, Operation, TestWorkload, WorkloadSettings } from '../workload.ts';

/** Returns the fields of the reply, or an error code. The code 0 is a timeout. */
export type Cluster = (request: Body, server: string) => Body | number;

const SETTINGS: WorkloadSettings = {
  latency: 0,
  topology: 'grid',
  consistencyModels: ['strict-serializable'],
  keyCount: null,
  maxTxnLength: 4,
  maxWritesPerKey: 16,
};

const SERVERS = ['n0', 'n1'];

export function createWorkload(name: string, settings: Partial<WorkloadSettings> = {}) {
  const workload = WORKLOADS.get(name)?.({ ...SETTINGS, ...settings });
  if (!workload?.ok) throw new Error(workload?.error ?? `There is no workload ${name}.`);
  return workload.value;
}

export function drawRequests(workload: TestWorkload, count: number, seed = 1): Fields[] {
  return Array.from({ length: count }, workload.createGenerator(createDraw(seed, 'requests')));
}

/** c1 calls n0 and c2 calls n1, in turn. Throws if a reply is malformed. */
export function drive(
  workload: TestWorkload,
  cluster: Cluster,
  requests: readonly Fields[] = drawRequests(workload, 120),
): Operation[] {
  const history: Operation[] = [];
  const clients = SERVERS.map((server, index) => {
    const perform = workload.createClient();
    return (request: Fields): void => {
      const script = perform(request);
      for (let next = script.next(); !next.done;) {
        const { body, name, input, key = '', details = {} } = next.value;
        const lane = `c${index + 1}`;
        const begun = 2 * history.length;
        const operation = {
          lane,
          process: lane,
          server,
          request: body,
          name,
          input,
          key,
          details,
          begun,
          ended: begun + 1,
          begunAt: 1000 * begun,
          endedAt: 1000 * (begun + 1),
          ...complete(next.value, body && cluster(body, server)),
        };
        history.push(operation);
        next = script.next(operation);
      }
    };
  });
  requests.forEach((request, index) => clients[index % clients.length]?.(request));
  const final = workload.createFinal?.(requests);
  if (final) for (const client of clients) client(final);
  return history;
}

function complete(
  call: Call,
  reply: Body | number | null,
): Pick<Operation, 'outcome' | 'value' | 'code'> {
  if (reply === null) return { outcome: 'ok', value: call.input, code: null };
  if (reply === call.absentCode) return { outcome: 'ok', value: null, code: null };
  if (typeof reply === 'number')
    return { outcome: reply === 0 && !call.isReadOnly ? 'info' : 'fail', value: null, code: reply };
  const read = call.read(reply);
  if (!read.ok) throw new Error(read.error);
  const { value } = read;
  return { outcome: 'ok', value: typeof value === 'function' ? value() : value, code: null };
}
