/**
 * Enumeration of every single edit that a tool can make to a run: to each message, to each timer
 * while it is pending, and to each node just after each of its events.
 */
import { ms, type Micros } from '../../sim-core/base/time.ts';
import { run } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { Intervention, MessageName, RunSpec, TimerName } from '../../sim-core/spec/spec.ts';
import type { ToolId } from '../../sim-core/teaching/challenge.ts';

/** The interventions that make up one player action. */
export type SingleEdit = readonly Intervention[];

/** Pause durations that a player can choose. */
const PAUSE_DURATIONS = [50, 200, 600].map(ms);

/** Delays in steps of 10 ms, as on the page. */
const DELAYS = Array.from({ length: 10 }, (_, step) => ms(10 * (step + 1)));

export function listSingleEdits(
  scenario: Scenario,
  spec: RunSpec,
  tool: ToolId,
): readonly SingleEdit[] {
  const targets = findTargets(scenario, spec);
  const perMoment = (make: (node: string, at: Micros) => readonly SingleEdit[]) =>
    targets.moments.flatMap(({ node, at }) => make(node, at));
  switch (tool) {
    case 'drop':
    case 'duplicate':
      return targets.messages.map((name) => [{ do: tool, ...name }]);
    case 'delay':
      return targets.messages.flatMap((name) => DELAYS.map((by) => [{ do: tool, by, ...name }]));
    case 'crash':
      return perMoment((node, at) => [[{ do: 'fault', at, fault: { type: 'crash', node } }]]);
    case 'crash for':
      return perMoment((node, at) => [outage(node, at, ms(50), ['crash', 'restart'])]);
    case 'pause for':
      return perMoment((node, at) =>
        PAUSE_DURATIONS.map((by) => outage(node, at, by, ['pause', 'resume'])),
      );
    case 'fire':
      return targets.running.map(({ timer, at }) => [{ do: 'hurry', at, ...timer }]);
    case 'collide':
      return targets.pairs.map((timers): SingleEdit => [{ do: 'collide', timers }]);
  }
}

type OutageFaults = readonly ['crash', 'restart'] | readonly ['pause', 'resume'];

function outage(node: string, at: Micros, by: Micros, [begin, end]: OutageFaults): SingleEdit {
  return [
    { do: 'fault', at, fault: { type: begin, node } },
    { do: 'fault', at: at + by, fault: { type: end, node } },
  ];
}

interface EditTargets {
  readonly messages: MessageName[];
  /** Each timer at every millisecond while it is pending. */
  readonly running: { readonly timer: TimerName; readonly at: Micros }[];
  /** Pairs of timers on different nodes that are pending at the same time. */
  readonly pairs: (readonly [TimerName, TimerName])[];
  /** The times just after each event of each node. */
  readonly moments: { readonly node: string; readonly at: Micros }[];
}

function findTargets(scenario: Scenario, spec: RunSpec): EditTargets {
  const targets: EditTargets = { messages: [], running: [], pairs: [], moments: [] };
  const armed = new Map<string, { readonly timer: TimerName; readonly since: Micros }>();
  const end = (slot: string, until: Micros) => {
    const { timer, since = until } = armed.get(slot) ?? {};
    armed.delete(slot);
    if (!timer) return;
    for (let at = since + ms(1); at < until; at += ms(1)) targets.running.push({ timer, at });
  };
  const visited = new Set<string>();
  const { ends } = run(scenario, spec, {
    recorder: {
      event({ kind, at, node, part, peer, peerPart: key, type, n, copy }) {
        if (node !== '' && !visited.has(`${at} ${node}`))
          targets.moments.push({ node, at: at + 1 });
        visited.add(`${at} ${node}`);
        if (kind === 'send') targets.messages.push({ from: node, to: peer, type, n, copy });
        if (!kind.startsWith('timer')) return;
        const slot = [node, part, type, key].join();
        end(slot, at);
        if (kind !== 'timerSet') return;
        const timer = { node, part, timer: type, key, n };
        const others = [...armed.values()].filter((other) => other.timer.node !== node);
        targets.pairs.push(...others.map((other) => [other.timer, timer] as const));
        armed.set(slot, { timer, since: at });
      },
    },
  });
  for (const slot of [...armed.keys()]) end(slot, ends);
  return targets;
}
