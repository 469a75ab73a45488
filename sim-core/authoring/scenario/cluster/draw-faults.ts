/** Draws the declared faults and clock errors of one run. */
import type { Choices } from '../../../base/random/choices.ts';
import type { DownLimit } from '../../../conventions/down-limits.ts';
import { isDrawHit, uniformBelow, type Range } from '../../../base/random/integers.ts';
import { compareNames } from '../../../base/names.ts';
import type { Micros } from '../../../base/time.ts';
import { at, when, type ScriptedFault } from '../../../kernel/schedule/script.ts';
import {
  clockDrift,
  crash,
  heal,
  partition,
  pause,
  restart,
  resume,
} from '../../../network/faults.ts';
import type { Fault } from '../../../network/faults.ts';
import type { Declaration, FaultDeclaration } from '../../program/declaration.ts';

/** Returns a 32-bit draw for one purpose. */
type Draw = (purpose: string) => number;

/** A fault of one run. `lasts` is Infinity if the fault never ends. */
interface Episode {
  readonly start: Micros;
  readonly lasts: Micros;
  readonly fault: Fault;
}

export function drawFaults(declaration: Declaration, choices: Choices): ScriptedFault[] {
  const nodes = declaration.roles.flatMap((role) => role.nodes);
  const createDraw =
    (n: number): Draw =>
    (purpose) =>
      choices.u32('fault', purpose, n);
  const episodes = declaration.faults.flatMap((fault, n) =>
    drawRounds(fault, nodes, createDraw(n)),
  );
  const ofType = (...types: Fault['type'][]) =>
    episodes.filter(({ fault }) => types.includes(fault.type));
  return [
    ...drawClocks(declaration, createDraw(0)),
    ...scheduleOutages(nodes, ofType('crash', 'pause'), declaration.downLimits ?? []),
    ...schedulePartitions(ofType('partition')),
    ...ofType('clockStep').map(({ start, fault }) => at(start, fault)),
    ...declaration.faults.flatMap((fault, n) => drawMidStepRestarts(fault, createDraw(n))),
  ];
}

function drawClocks({ clocks }: Declaration, draw: Draw): ScriptedFault[] {
  return clocks.flatMap(({ type, nodes, range }) =>
    nodes.flatMap((node) => {
      const value = drawWithin(range, draw, `${type} ${node}`);
      const fault: Fault =
        type === 'skew' ? { type: 'clockStep', node, by: value } : clockDrift(node, value);
      return value === 0 ? [] : [at(0, fault)];
    }),
  );
}

/** Each round of a recurring fault has its own draws. */
function drawRounds(declared: FaultDeclaration, all: readonly string[], draw: Draw): Episode[] {
  const { repeats } = declared;
  const episodes = drawEpisodes(declared, all, draw);
  for (let round = 1, delay = 0; repeats && round < repeats.times; round++) {
    const drawAgain: Draw = (purpose) => draw(`round ${round}: ${purpose}`);
    delay += drawWithin(repeats.every, drawAgain, 'every');
    for (const episode of drawEpisodes(declared, all, drawAgain)) {
      episodes.push({ ...episode, start: episode.start + delay });
    }
  }
  return episodes;
}

function drawEpisodes(declared: FaultDeclaration, all: readonly string[], draw: Draw): Episode[] {
  const { type, at: window, chance, lasts, from, jump } = declared;
  if (window === null) return [];
  const drawEpisode = (subject: string, fault: Fault): Episode[] => {
    if (chance.num < chance.of && !isDrawHit(chance, draw(`occurs ${subject}`))) return [];
    const start = drawWithin(window, draw, `at ${subject}`);
    return [{ start, lasts: lasts ? drawWithin(lasts, draw, `for ${subject}`) : Infinity, fault }];
  };
  const nodes = pickNodes(declared, draw);
  if (type === 'partition') {
    return drawEpisode(
      '',
      partition(
        nodes,
        (from ?? all).filter((node) => !nodes.includes(node)),
      ),
    );
  }
  if (jump) {
    return nodes.flatMap((node) => {
      const by = drawWithin(jump.by, draw, `by ${node}`);
      const timers = jump.movesTimers && ({ timers: true } as const);
      return by === 0 ? [] : drawEpisode(node, { type: 'clockStep', node, by, ...timers });
    });
  }
  return nodes.flatMap((node) => drawEpisode(node, type === 'crash' ? crash(node) : pause(node)));
}

function pickNodes({ nodes, count }: FaultDeclaration, draw: Draw): readonly string[] {
  if (count === nodes.length) return nodes;
  return nodes
    .map((node) => ({ node, rank: draw(`picks ${node}`) }))
    .sort((a, b) => a.rank - b.rank || compareNames(a.node, b.node))
    .slice(0, count)
    .map(({ node }) => node)
    .sort(compareNames);
}

/** The crashes and pauses of one node, while they are scheduled. */
interface Outages {
  readonly node: string;
  /** In the order in which they are due. */
  readonly waiting: Episode[];
  readonly scheduled: ScriptedFault[];
  /** The end of the latest outage, and of the latest crash. */
  runsFrom: Micros;
  downUntil: Micros;
}

/** Schedules outages in the order of their starts. A crash that would wait forever is dropped. */
function scheduleOutages(
  nodes: readonly string[],
  episodes: readonly Episode[],
  limits: readonly DownLimit[],
): ScriptedFault[] {
  const sorted = episodes.toSorted((a, b) => a.start - b.start);
  const all = nodes.map((node): Outages => {
    const waiting = sorted.filter(({ fault }) => 'node' in fault && fault.node === node);
    return { node, waiting, scheduled: [], runsFrom: 0, downUntil: 0 };
  });
  for (;;) {
    const candidates = all.flatMap((own) =>
      own.waiting.slice(0, 1).map((episode) => {
        return { own, episode, start: findStart(own, episode, all, limits) };
      }),
    );
    const [next] = candidates.sort(
      (a, b) => a.start - b.start || a.episode.start - b.episode.start,
    );
    if (!next) return all.flatMap(({ scheduled }) => scheduled);
    const { own, episode, start } = next;
    own.waiting.shift();
    if (start === Infinity) continue;
    const isCrash = episode.fault.type === 'crash';
    own.runsFrom = start + episode.lasts;
    if (isCrash) own.downUntil = own.runsFrom;
    own.scheduled.push(at(start, episode.fault));
    if (own.runsFrom === Infinity) continue;
    own.scheduled.push(at(own.runsFrom, isCrash ? restart(own.node) : resume(own.node)));
  }
}

/** An outage waits until its node runs. A crash also waits until few enough nodes are down. */
function findStart(
  { node, runsFrom }: Outages,
  { start: due, fault }: Episode,
  all: readonly Outages[],
  limits: readonly DownLimit[],
): Micros {
  const restarts = limits.map(({ nodes, max }) => {
    if (fault.type !== 'crash' || !nodes.includes(node)) return 0;
    const ends = all.filter((one) => nodes.includes(one.node)).map(({ downUntil }) => downUntil);
    return max === 0 ? Infinity : (ends.sort((a, b) => b - a)[max - 1] ?? 0);
  });
  return Math.max(due, Math.max(runsFrom, ...restarts) + 1);
}

/** A heal ends all partitions, so those that should last longer start again at the same instant. */
function schedulePartitions(episodes: readonly Episode[]): ScriptedFault[] {
  const ends = [...new Set(episodes.map(({ start, lasts }) => start + lasts))].filter(
    Number.isFinite,
  );
  const heals = ends.flatMap((end) => {
    const lasting = episodes.filter(({ start, lasts }) => start <= end && end < start + lasts);
    return [at(end, heal()), ...lasting.map(({ fault }) => at(end, fault))];
  });
  return [...episodes.map(({ start, fault }) => at(start, fault)), ...heals];
}

/** The kernel draws the crash itself (`kernel/world/decisions.ts`). */
function drawMidStepRestarts(
  { at: window, nodes, lasts }: FaultDeclaration,
  draw: Draw,
): ScriptedFault[] {
  if (window !== null || lasts === null) return [];
  return nodes.map((node) =>
    when({ kind: 'crash', node }, restart(node), { after: drawWithin(lasts, draw, `for ${node}`) }),
  );
}

/** A skew's range can exceed 32 bits. Its draws then have a coarser step. */
function drawWithin({ low, high }: Range, draw: Draw, purpose: string): number {
  if (low === high) return low;
  const step = high - low < 0xffff_ffff ? 1 : 2;
  return low + step * uniformBelow(Math.floor((high - low) / step) + 1, draw(purpose));
}
