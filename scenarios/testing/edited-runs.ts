/**
 * Tests a family's claims on edited runs: messages are dropped, replies are lost for a period, and
 * nodes crash and restart. No claim may be violated, or count as exercised, by something that did
 * not happen.
 */
import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../sim-core/base/names.ts';
import { ms } from '../../sim-core/base/time.ts';
import type { Verdict } from '../../sim-core/checkers/claims/claim.ts';
import { crash, restart } from '../../sim-core/network/faults.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { run } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { Fault, Intervention, MessageName, RunSpec } from '../../sim-core/spec/spec.ts';
import { withCachedBuilds } from './cached-builds.ts';

/** Number of messages to drop per variant, one in each run. */
const MESSAGES = 6;

/** The `source` of claims that detect a run in which nothing happened. Edits may violate these. */
const VACUITY_GUARD = 'guards against the other claims holding vacuously';

/**
 * @param mayBreak claims that hold in every unedited run but that an edit can violate, each with
 * the reason
 */
export function testClaimsWithEdits(
  scenarios: readonly Scenario[],
  mayBreak: Readonly<Record<string, string>>,
): void {
  describe.each(scenarios.map(withCachedBuilds))('$lesson.id, with edits', (scenario) => {
    it.each(scenario.lesson.variants)('has only justified violations: $id', (variant) => {
      const { lesson } = scenario;
      const spec = createSpec(scenario, variant.id);
      for (const { name, interventions } of listEdits(scenario, spec)) {
        const changed = { ...spec, interventions };
        if (!prepareRun([scenario], changed).ok) continue;
        const { verdicts } = run(scenario, changed, { skipFingerprint: true });
        const broken = verdicts.filter(({ outcome }) => outcome === 'violated');
        expect(broken.filter(isUnfounded), name).toEqual([]);
        const surprising = broken.filter(({ claim }) => {
          const source = lesson.claims.find((one) => one.name === claim)?.source;
          const isExpected = variant.expect[claim]?.is === 'holds' && source !== VACUITY_GUARD;
          return isExpected && !(claim in mayBreak);
        });
        expect(surprising, name).toEqual([]);
      }
    });

    it('exercises no safety claim if all nodes crash at the start', () => {
      for (const { id } of scenario.lesson.variants) {
        const spec = createSpec(scenario, id);
        const { nodes } = scanRun(scenario, spec);
        const allCrashed = { ...spec, interventions: nodes.map((node) => fault(1, crash(node))) };
        if (!prepareRun([scenario], allCrashed).ok || hasActivity(scenario, allCrashed)) continue;
        const { verdicts } = run(scenario, allCrashed);
        const judged = verdicts.filter(({ kind, outcome, premises }) => {
          return kind !== 'eventually' && (outcome !== 'holds' || premises > 0);
        });
        expect(judged, id).toEqual([]);
      }
    });
  });
}

/** True if a violated safety claim lacks a premise or a witness. A real violation has both. */
function isUnfounded({ kind, premises, witness }: Verdict): boolean {
  return kind !== 'eventually' && (premises === 0 || witness.length === 0);
}

function createSpec({ lesson }: Scenario, variant: string): RunSpec {
  const { id, seed } = lesson;
  return { scenario: id, variant, parameters: {}, seed, interventions: [] };
}

interface RunContents {
  readonly nodes: readonly NodeId[];
  /** Nodes that invoke operations on other nodes. */
  readonly clients: readonly NodeId[];
  readonly messages: readonly MessageName[];
  readonly ends: number;
}

function scanRun(scenario: Scenario, spec: RunSpec): RunContents {
  const nodes = new Set<NodeId>();
  const clients = new Set<NodeId>();
  const messages: MessageName[] = [];
  const { ends } = run(scenario, spec, {
    skipFingerprint: true,
    recorder: {
      event({ kind, node, peer, type, n, copy }) {
        if (kind === 'start') nodes.add(node);
        if (kind === 'begin') clients.add(node);
        if (kind === 'send') messages.push({ from: node, to: peer, type, n, copy });
      },
    },
  });
  return { nodes: [...nodes], clients: [...clients], messages, ends };
}

function hasActivity(scenario: Scenario, spec: RunSpec): boolean {
  let happens = false;
  run(scenario, spec, {
    skipFingerprint: true,
    recorder: {
      event({ kind }) {
        if (kind === 'begin' || kind === 'fact') happens = true;
      },
    },
  });
  return happens;
}

interface NamedEdit {
  readonly name: string;
  readonly interventions: readonly Intervention[];
}

function listEdits(scenario: Scenario, spec: RunSpec): readonly NamedEdit[] {
  const { nodes, clients, messages, ends } = scanRun(scenario, spec);
  // Drop the second message of each type on each link, so that work may be left half done.
  const shouldDrop = ({ from, to, n, copy }: MessageName) => {
    return n === 1 && copy === 0 && (clients.includes(from) || clients.includes(to));
  };
  const server = nodes.find((node) => !clients.includes(node));
  const soon = Math.floor(ends / 6);
  const later = Math.floor(ends / 3);
  return [
    ...messages.filter(shouldDrop).slice(0, MESSAGES).map(dropMessage),
    ...clients.map((to): NamedEdit => {
      const silence: Intervention = { do: 'loseReplies', from: 0, until: later, to };
      return { name: `no reply to ${to}`, interventions: [silence] };
    }),
    ...[...clients, ...(server ? [server] : [])].map((node): NamedEdit => {
      const down = [fault(soon, crash(node)), fault(soon + ms(30), restart(node))];
      return { name: `${node} restarts`, interventions: down };
    }),
  ];
}

function dropMessage(message: MessageName): NamedEdit {
  const { from, to, type } = message;
  return {
    name: `${type} from ${from} to ${to} is lost`,
    interventions: [{ do: 'drop', ...message }],
  };
}

function fault(at: number, what: Fault): Intervention {
  return { do: 'fault', at, fault: what };
}
