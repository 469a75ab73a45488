/** Measurements of the live timeline in random runs: its arrows, and its changes between frames. */
import {
  createDraw,
  playAtRandom,
  unwrap,
} from '../../../../../scenarios/shared/live/testing/play.ts';
import { distance, type Label, type Point } from '../../../../model/canvas/geometry.ts';
import { labelBox } from '../../../../model/canvas/label-placer.ts';
import type { Frame } from '../motion.ts';
import type { LiveScene } from '../scene.ts';
import { look, play, SYSTEMS } from './watch.ts';

/** Plays random actions on a cluster of a random size, and then waits for ten seconds. */
export function playRandomRun(id: keyof typeof SYSTEMS, seed: number, actions: number) {
  const draw = createDraw(seed);
  const { least, most } = SYSTEMS[id].size;
  const player = play(id, [], { seed, parameters: { size: least + draw(most - least + 1) } });
  // Faults silence a cluster, so every other run has only commands.
  playAtRandom(player, draw, actions, ({ type }) => seed % 2 === 1 || type === 'command');
  unwrap(player.advance(10 * player.setup.pace));
  return player;
}

/** Counts the arrows at a random time in the ten seconds after each action of a run. */
export function countArrows(id: keyof typeof SYSTEMS, seed: number): number[] {
  const player = playRandomRun(id, seed, 10);
  const draw = createDraw(seed + 1);
  return player.spec.interventions.map((action) => {
    const at = ('at' in action ? action.at : 0) + draw(10 * player.setup.pace);
    return look(player, unwrap(player.look(at))).arrows.length;
  });
}

/** A text jumps if it moves this many pixels further than the diagram under it. */
const JUMP = 12;
/** A text appears or is lost abruptly if its opacity changes by more than this in one frame. */
const FLASH = 0.2;

/** Compares consecutive frames, except where one whole picture fades into the next. */
export function measureMotion(frames: Iterable<Frame>) {
  const sum = {
    frames: 0,
    layouts: 0,
    figures: 0,
    vanished: 0,
    texts: 0,
    jumps: 0,
    glides: 0,
    lost: 0,
    appeared: 0,
    blinks: 0,
    rowStep: 0,
    axisStep: 0,
  };
  let last: Frame | undefined;
  const fading = new Set<string>();
  for (const frame of frames) {
    const before = last?.faded === frame.faded ? last.scene : null;
    const { scene } = frame;
    if (isGliding(frame) && !(last && isGliding(last))) sum.glides++;
    last = frame;
    sum.frames++;
    // A picture that comes to rest gets all the labels of its link.
    if (!before || frame.goal.cut > 0) fading.clear();
    if (!before || before === scene) continue;
    sum.layouts++;
    if (before.figure !== scene.figure) sum.figures++;
    const move = (x: number): number => scene.plot.x(before.plot.at(x));
    const { left, right } = scene.plot.area;
    const isInView = ({ x }: Point): boolean => move(x) > left + 60;
    const rowStep = Math.max(
      ...before.plot.rows.map(({ lane, y }) => Math.abs((scene.plot.rowsOf(lane)[0]?.y ?? y) - y)),
    );
    sum.rowStep = Math.max(sum.rowStep, rowStep);
    sum.axisStep = Math.max(sum.axisStep, Math.abs(move((left + right) / 2) - (left + right) / 2));
    sum.vanished += before.arrows.filter(({ message, points, sent }) => {
      const hasRows = scene.plot.rowOf(sent) && scene.plot.peerRowOf(sent);
      return (
        hasRows && points.some(isInView) && !scene.arrows.some((one) => one.message === message)
      );
    }).length;
    const old = listTexts(before);
    const texts = listTexts(scene);
    for (const [key, { opacity }] of texts) {
      const gain = opacity - (old.get(key)?.opacity ?? 0);
      if (!old.has(key)) sum.texts++;
      if (gain > FLASH) sum.appeared++;
      if (gain > 0 && fading.delete(key)) sum.blinks++;
    }
    for (const [key, place] of old) {
      if (!isInView(place)) continue;
      const next = texts.get(key);
      const loss = place.opacity - (next?.opacity ?? 0);
      if (loss > 0) fading.add(key);
      if (loss > FLASH) sum.lost++;
      if (next && distance(next, { x: move(place.x), y: place.y }) > JUMP + rowStep) sum.jumps++;
    }
  }
  return sum;
}

function isGliding({ scene, layout }: Frame): boolean {
  const goals = listTexts(layout);
  return [...listTexts(scene)].some(([key, text]) => distance(text, goals.get(key) ?? text) > 0.01);
}

interface Text extends Point {
  readonly opacity: number;
}

function listTexts({ steps, captions, arrows }: LiveScene): Map<string, Text> {
  const texts = new Map<string, Text>();
  for (const { step, x, y, opacity = 1 } of steps)
    texts.set(`step ${step.number}`, { x, y, opacity });
  for (const { number, left, top, lines } of captions)
    texts.set(`caption ${number}`, { x: left, y: top, opacity: lines[0]?.opacity ?? 1 });
  const locate = (one: Label): Text => ({
    opacity: 1,
    ...one,
    x: labelBox(one.text, 'words', one).left,
  });
  for (const { message, label, reason } of arrows) {
    if (label) texts.set(`label ${message}`, locate(label));
    if (reason) texts.set(`reason ${message}`, locate(reason));
  }
  return texts;
}
