/** The `broadcast` and `g-set` workloads: at the end, every node has every added value. */
import { countLarge, formatNumber } from '../../sim-core/base/text/format.ts';
import { formatJson, isMarkedFinal, isOk } from '../../sim-core/checkers/workloads/results.ts';
import { broadcast, growOnlySet } from '../../sim-core/checkers/workloads/sets.ts';
import type { Finding, Workload } from '../../sim-core/checkers/workloads/workload.ts';
import type { WorkloadResult } from '../../sim-core/checkers/workloads/workload.ts';
import { ACKNOWLEDGEMENT, callOnce, DEFAULT_TIMEOUT, expectField } from './calls.ts';
import { FINAL_READ, parseList, toRead } from './calls.ts';
import { findServer, nameServers, omitFindings, reportFinals, withholdPass } from './report.ts';
import { createReadStore } from './set-reads.ts';
import { buildTopology } from './topology.ts';
import type { Operation, TestWorkload, WorkloadSettings } from './workload.ts';

const CLAIM = 'nothing-is-lost';
const PROPERTY = 'At the end, every node has every acknowledged value, and no value is invented.';
const SPLIT = 'One final read has an unacknowledged value that another one lacks.';

/** The type of the request that adds a value, its field, and the field of a read's reply. */
interface Names {
  readonly add: string;
  readonly item: string;
  readonly items: string;
}

export const G_SET = createSet(growOnlySet, { add: 'add', item: 'element', items: 'value' });

export function createBroadcast({ topology }: WorkloadSettings): TestWorkload {
  return {
    ...createSet(broadcast, { add: 'broadcast', item: 'message', items: 'messages' }),
    createSetUp: (nodes) => ({ type: 'topology', topology: buildTopology(topology, nodes) }),
  };
}

function createSet(checker: Workload, { add, item, items }: Names): TestWorkload {
  return {
    claim: CLAIM,
    timeout: DEFAULT_TIMEOUT,
    createGenerator(draw) {
      let next = 0;
      return () => (draw(2) === 0 ? { type: add, [item]: next++ } : { type: 'read' });
    },
    createFinal: () => FINAL_READ,
    isFinalReadOnly: true,
    isUpdate: ({ name }) => name === add,
    createClient() {
      const store = createReadStore();
      const reader = expectField(items, 'a list', (value) => {
        const values = parseList(value);
        return values && store(values);
      });
      return callOnce((request) =>
        request['type'] === 'read'
          ? toRead(request, reader)
          : { body: request, name: add, input: request[item] ?? null, ...ACKNOWLEDGEMENT },
      );
    },
    check(history) {
      const checked = checkEveryNode(checker, history);
      const isIdle =
        checked.outcome !== 'violated' && !history.some((one) => one.name === add && isOk(one));
      const idle = { outcome: 'holds', sentence: `No ${add} succeeded.`, premises: 0 } as const;
      const reported = reportFinals(
        {
          claim: CLAIM,
          checker: { ...checker, property: PROPERTY },
          request: 'read',
          missing: 'lost-value',
        },
        isIdle ? { ...checked, ...idle } : checked,
        history,
      );
      // Only a later read can show whether such a value is lost.
      const isSplit = checked.outcome !== 'violated' && Number(checked.figures['unread']) > 0;
      if (!isSplit || reported.mayRecover) return reported;
      return { ...withholdPass(reported, SPLIT), mayRecover: true };
    },
  };
}

/** Names the first node that lacks a value, which shrinks better than the checker's last one. */
function checkEveryNode(checker: Workload, history: readonly Operation[]): WorkloadResult {
  const checked = checker.check(history, {});
  const result = nameServers(omitFindings(checked, ['lost-value'], ''), history);
  const missing = Number(checked.figures['missingFromFinalReads']);
  const loss = missing > 0 ? findLoss(checker, history) : undefined;
  if (loss === undefined)
    return result.outcome === 'holds' ? { ...result, sentence: describePass(history) } : result;
  const values = Number(checked.figures['values']);
  return {
    ...result,
    outcome: 'violated',
    findings: [{ ...loss, sentence: describeLoss(loss, history) }, ...result.findings],
    extent: `Final reads lack ${formatNumber(missing)} of ${countLarge(values, 'value')}.`,
    warnings: [],
    figures: { ...result.figures, lost: missing, stable: countStable(checked, missing) },
  };
}

function countStable({ figures }: WorkloadResult, missing: number): number {
  return Number(figures['stable']) + Number(figures['lost']) - missing;
}

/** Checks each final read as the last one. Acknowledged values come first, and cost the least. */
function findLoss(checker: Workload, history: readonly Operation[]): Finding | undefined {
  const finalReads = history.filter((one) => isMarkedFinal(one) && isOk(one));
  for (const others of [history.filter(({ name }) => name !== 'read'), history]) {
    for (const read of finalReads) {
      const earlier = others.filter(({ begun }) => begun < read.begun);
      const { findings } = checker.check([...earlier, read], {});
      const loss = findings.find(({ type }) => type === 'lost-value');
      if (loss) return loss;
    }
  }
  return undefined;
}

function describePass(history: readonly Operation[]): string {
  const acknowledged = history.filter((one) => one.name !== 'read' && isOk(one)).length;
  const values = countLarge(acknowledged, 'acknowledged value');
  return `No value is lost: at the end, every node has the ${values}.`;
}

function describeLoss(loss: Finding, history: readonly Operation[]): string {
  const value = formatJson(loss.lost ?? null);
  const { culprit, witness } = loss;
  const source = witness.find((one) => one !== culprit && isOk(one)) ?? culprit;
  const known =
    source.name === 'read'
      ? `${source.lane} read ${value} from ${findServer(history, source)}`
      : `${source.lane}'s ${source.name} of ${value} was acknowledged`;
  return `${known}, but ${findServer(history, culprit)} still lacks it at the end.`;
}
