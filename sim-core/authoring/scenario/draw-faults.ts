/** Draws the declared faults and clock errors of one run. */
import type { Choices } from '../../base/choices.ts';
import { isDrawHit, uniformBelow, type Range } from '../../base/integers.ts';
import { compareNames } from '../../base/names.ts';
import type { Micros } from '../../base/time.ts';
import { at, when, type ScriptedFault } from '../../kernel/script.ts';
import {
  clockDrift,
  crash,
  heal,
  partition,
  pause,
  restart,
  resume,
} from '../../network/faults.ts';
import type { Fault } from '../../network/faults.ts';
import type { Declaration, FaultDeclaration } from '../program/declaration.ts';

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
    drawEpisodes(fault, nodes, createDraw(n)),
  );
  const ofNode = (name: string) =>
    episodes.filter(({ fault }) => 'node' in fault && fault.node === name);
  return [
    ...drawClocks(declaration, createDraw(0)),
    ...nodes.flatMap((node) => scheduleOutages(node, ofNode(node))),
    ...schedulePartitions(episodes.filter(({ fault }) => fault.type === 'partition')),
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

function drawEpisodes(declared: FaultDeclaration, all: readonly string[], draw: Draw): Episode[] {
  const { type, at: window, chance, lasts, from } = declared;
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

/** A crash or pause needs a running node, so it waits for the start or an earlier fault's end. */
function scheduleOutages(node: string, episodes: readonly Episode[]): ScriptedFault[] {
  let runsFrom = 0;
  return episodes
    .toSorted((a, b) => a.start - b.start)
    .flatMap(({ start: due, lasts, fault }) => {
      const start = Math.max(due, runsFrom + 1);
      runsFrom = start + lasts;
      if (lasts === Infinity) return [at(start, fault)];
      return [
        at(start, fault),
        at(runsFrom, fault.type === 'crash' ? restart(node) : resume(node)),
      ];
    });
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

/** The kernel draws the crash itself (`kernel/decisions.ts`). */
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
