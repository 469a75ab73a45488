/** Property tests of runs, over random specs of a lesson. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Choices } from '../../../sim-core/base/random/choices.ts';
import { keyedRng } from '../../../sim-core/base/random/rng.ts';
import { canEnumerate } from '../../../sim-core/explore/exhaustive/check-interleavings.ts';
import { standardStepper } from '../../../sim-core/kernel/parts/stepper.ts';
import type { Cluster, Scenario } from '../../../sim-core/lesson/scenario.ts';
import { matchesLink, type LinkFilter } from '../../../sim-core/network/rules.ts';
import { buildCluster, run, runCluster } from '../../../sim-core/run/run.ts';
import type { Intervention, RunSpec } from '../../../sim-core/spec/spec.ts';
import { isDeep } from '../../../sim-core/testing/depth.ts';
import { permuteNodes, withPermutedKeys } from '../../../sim-core/testing/permuted.ts';
import { runTwice } from '../../../sim-core/testing/twice.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { openTrace, type Trace } from '../../../sim-core/trace/trace.ts';
import {
  drop,
  formatDelivery,
  listDeliveries,
  listEvents,
  pick,
  runDeliveries,
  withDatagrams,
  withGossip,
} from '../deliveries.ts';
import { createSpec } from './lesson-runs.ts';
import { expectChangesOnlyInCone } from './light-cone.ts';

/**
 * Long scenarios without event-triggered faults. The effects of such a fault are not bounded by a
 * light cone.
 */
const UNTRIGGERED = ['raft/election', 'raft/leader-in-the-minority', 'raft/duplicate-command'];

export function checkProperties(scenario: Scenario): void {
  const { id, variants } = scenario.lesson;
  const messages = listMessages(scenario);
  const specs = generateSpecs(scenario, messages);
  checkDeterminism(scenario, specs);

  // The other properties need short runs, which become quiescent.
  if (!variants.some((variant) => canEnumerate(scenario, variant.id))) {
    if (UNTRIGGERED.includes(id)) checkDrop(scenario, specs);
    return;
  }
  // Threads of one process share memory and send nothing.
  if (messages.length === 0) return;
  checkAddedMessage(scenario, specs);

  // With scripted faults, a delayed message may not arrive.
  const clusters = variants.map((variant) => scenario.build(variant.id, {}, {}));
  if (clusters.some(({ script }) => script.length > 0)) return;
  if (clusters.every(hasOnlyLatency)) checkOverriddenDraw(scenario, specs);
  if (clusters.every(ignoresLinkDown)) checkDrop(scenario, specs);
}

/** Sets the number of random specs per property. */
function getOptions({ lesson }: Scenario): { readonly numRuns: number } {
  return { numRuns: isDeep(lesson.id) ? 2 : 1 };
}

/** True if the latency rule alone determines a message's time in flight. */
function hasOnlyLatency({ network }: Cluster): boolean {
  return network.rules.every(({ type }) => type === 'latency');
}

/**
 * True if nodes ignore broken connections, so that a drop affects only the receiver. Dropping a
 * message breaks its connection. Other nodes are then affected if a part handles `link.down`, or
 * has several calls in flight with a handle each. They are also affected in scenarios that break
 * connections anyway, because clients give up early and retry behind the lost message.
 */
function ignoresLinkDown({ nodes }: Cluster): boolean {
  return nodes.every(({ parts }) =>
    parts.every(({ machine, instances }) => !instances && !machine.events.includes('link.down')),
  );
}

function checkDeterminism(scenario: Scenario, specs: fc.Arbitrary<RunSpec>): void {
  it('properties: a run is identical for the same spec', async () => {
    await fc.assert(
      fc.property(specs, (spec) => {
        runTwice(scenario, spec);
      }),
      getOptions(scenario),
    );
  });

  it('properties: the declaration order of nodes, parts and keys changes nothing', async () => {
    await fc.assert(
      fc.property(specs, fc.nat(5), (spec, rotation) => {
        const cluster = buildCluster(scenario, spec);
        const other = { ...cluster, nodes: permuteNodes(cluster.nodes, rotation) };
        const stepper = withPermutedKeys(standardStepper(), rotation);
        const one = runTwice(scenario, spec);
        const two = runCluster(other, spec, { stepper });
        expect(two.fingerprint).toBe(one.fingerprint);
        expect(two.verdicts).toEqual(one.verdicts);
      }),
      getOptions(scenario),
    );
  });
}

function checkOverriddenDraw(scenario: Scenario, specs: fc.Arbitrary<RunSpec>): void {
  it('properties: overriding one draw moves that delivery and nothing before it', async () => {
    await fc.assert(
      fc.property(specs, fc.nat(), (drawn, choice) => {
        const spec = { ...drawn, interventions: [] };
        const before = recordRun(scenario, spec);
        const { at, peer, node, type, n } = pick(listDeliveries(before), choice);
        const seeded = keyedRng(spec.seed);
        const latency = `latency ${peer}>${node}:${type} ${n}`;
        const rng: Choices = {
          u32: (...draw) => (draw.join(' ') === latency ? 0xffffffff : seeded.u32(...draw)),
        };
        const { trace } = runTwice(scenario, spec, { record: true, rng });
        const after = openTrace(trace!);
        const sent = (one: TraceEvent) => one.kind === 'send' && one.type === type && one.n === n;
        const from = (one: TraceEvent) => one.node === peer && one.peer === node;
        const moved = listEvents(after).find((one) => sent(one) && from(one))!;
        const landed = listDeliveries(after).find(({ cause }) => cause === moved.index)!;
        expect(landed.at - moved.at).toBe(getMaxLatency(scenario, spec, { from: peer, to: node }));
        const early = (one: TraceEvent) => one.at < at;
        expect(listEvents(after).filter(early)).toEqual(listEvents(before).filter(early));
      }),
      getOptions(scenario),
    );
  });
}

/** Returns the maximum latency of a link. */
function getMaxLatency(scenario: Scenario, spec: RunSpec, link: Required<LinkFilter>): number {
  const { network } = buildCluster(scenario, spec);
  const rule = network.rules.find((one) => one.type === 'latency' && matchesLink(one, link));
  return rule?.type === 'latency' && rule.latency.shape === 'uniform' ? rule.latency.high : 0;
}

function checkDrop(scenario: Scenario, specs: fc.Arbitrary<RunSpec>): void {
  it('properties: dropping one message changes only its future cone', async () => {
    await fc.assert(
      fc.property(specs, fc.nat(), (drawn, choice) => {
        // A duplicate would be in flight on the connection that the drop breaks, and be lost too.
        const single = drawn.interventions.filter((one) => one.do !== 'duplicate');
        const spec = { ...drawn, interventions: single };
        const before = recordRun(scenario, spec);
        const delivery = pick(listDeliveries(before), choice);
        const interventions = [...single, drop(delivery)];
        const after = recordRun(scenario, { ...spec, interventions });
        expectChangesOnlyInCone(before, after, delivery);
      }),
      getOptions(scenario),
    );
  });
}

function checkAddedMessage(scenario: Scenario, specs: fc.Arbitrary<RunSpec>): void {
  it('properties: an unanswered message of a new type changes no other delivery', async () => {
    await fc.assert(
      fc.property(specs, (spec) => {
        const cluster = withDatagrams(buildCluster(scenario, { ...spec, parameters: {} }));
        const plain = runDeliveries(cluster, keyedRng(spec.seed));
        const chatty = runDeliveries(withGossip(cluster), keyedRng(spec.seed));
        const others = chatty.filter(({ type }) => type !== 'gossip');
        expect(others.map(formatDelivery)).toEqual(plain.map(formatDelivery));
      }),
      getOptions(scenario),
    );
  });
}

function generateSpecs(
  scenario: Scenario,
  messages: readonly MessageRoute[],
): fc.Arbitrary<RunSpec> {
  const { id, variants, parameters } = scenario.lesson;
  const values = parameters
    .filter((one) => one.unit !== 'text')
    .map(({ name, least, most }) =>
      fc.integer({ min: least, max: most }).map((value) => [name, value] as const),
    );
  return fc.record({
    scenario: fc.constant(id),
    variant: fc.constantFrom(...variants.map((variant) => variant.id)),
    parameters: fc.tuple(...values).map((pairs) => Object.fromEntries(pairs)),
    seed: fc.integer({ min: 0, max: 4294967295 }),
    interventions:
      messages.length === 0 ? fc.constant([]) : fc.array(generateEdits(messages), { maxLength: 3 }),
  });
}

/** Generates a user's edit to one of the scenario's messages. */
function generateEdits(messages: readonly MessageRoute[]): fc.Arbitrary<Intervention> {
  return fc
    .record({
      message: fc.constantFrom(...messages),
      n: fc.nat(1),
      by: fc.integer({ min: 1, max: 30_000 }),
      what: fc.constantFrom('drop', 'delay', 'duplicate'),
    })
    .map(({ message, n, by, what }): Intervention => {
      const named = { ...message, n, copy: 0 };
      return what === 'delay'
        ? { do: 'delay', by, ...named }
        : { do: what === 'drop' ? 'drop' : 'duplicate', ...named };
    });
}

type MessageRoute = Readonly<Record<'from' | 'to' | 'type', string>>;

/** Returns the sender, receiver and type of each message in the default run. */
function listMessages(scenario: Scenario): readonly MessageRoute[] {
  const { variants, seed } = scenario.lesson;
  const sent = new Map<string, MessageRoute>();
  const event = ({ kind, node: from, peer: to, type }: TraceEvent) => {
    if (kind === 'send' && from !== to) sent.set(`${from}>${to} ${type}`, { from, to, type });
  };
  run(scenario, createSpec(scenario, variants[0]?.id ?? '', seed), { recorder: { event } });
  return [...sent.values()];
}

function recordRun(scenario: Scenario, spec: RunSpec): Trace {
  return openTrace(runTwice(scenario, spec, { record: true }).trace!);
}
