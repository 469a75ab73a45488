/** Spots: the places in the diagram that a step of the tour points at. */
import { boxAround, line, type Box, type Polyline } from '../../model/canvas/geometry.ts';
import { labelBox } from '../../model/canvas/label-placer.ts';
import type { Scene } from '../../timeline/scene.ts';
import { findRetry } from './narration.ts';
import type { Subject } from './steps.ts';
import { findSend, FIRST_READ, FIRST_REPLY, type TourRun } from './tour-run.ts';

export interface Spots {
  /** Areas that get a frame. */
  readonly boxes?: readonly Box[];
  /** Arrows that get a glow. */
  readonly paths?: readonly Polyline[];
  /** Labels and bars that stay at full strength. */
  readonly labels?: readonly Box[];
  /** An arrow that shows the direction of time. */
  readonly direction?: Polyline;
  /** True to fade the rest of the diagram, except the lanes' names. */
  readonly fadesRest?: boolean;
}

export function findSpots(
  subject: Subject,
  scene: Scene,
  { run, dropped }: TourRun,
  selected: number | null,
): Spots {
  const { plot } = scene;
  switch (subject) {
    case 'lanes': {
      const across = { left: MARGIN, right: plot.width - MARGIN };
      const boxes = plot.rows.map(({ y }) => ({ ...across, top: y - 15, bottom: y + 24 }));
      return { boxes, fadesRest: true };
    }
    case 'time':
      return findAxis(scene);
    case 'messages': {
      const sends = [FIRST_READ, FIRST_REPLY].map((name) => findSend(run, name));
      const { paths, labels } = findArrows(scene, sends);
      const call = scene.bars.toSorted((a, b) => a.begun - b.begun).slice(0, 1);
      return { paths, labels: [...labels, ...enclose(call)], fadesRest: true };
    }
    case 'values':
      return { boxes: enclose(scene.held), fadesRest: true };
    case 'story':
      return findStory(scene);
    case 'causes':
      return findEvent(scene, selected);
    case 'drop': {
      const sends = [findSend(run, dropped ?? FIRST_READ), dropped && findRetry(run, dropped)];
      return { ...findArrows(scene, sends), ...findEvent(scene, selected) };
    }
    case 'end':
      return {};
  }
}

/** Space between a frame and its content, or the diagram's edge. */
const MARGIN = 5;
/** Size of the frame around one mark. */
const MARK = 28;

function findAxis({ plot: { area, axis, height } }: Scene): Spots {
  const y = axis ?? area.bottom;
  const left = area.left - MARGIN;
  const right = area.right + MARGIN;
  return {
    boxes: [{ left, right, top: y - 10, bottom: Math.min(y + 26, height - 2) }],
    direction: line(area.left, y - 24, area.right, y - 24),
  };
}

function findEvent({ plot }: Scene, event: number | null): Spots {
  const row = event === null ? null : plot.rowOf(event);
  if (event === null || !row) return {};
  return { boxes: [boxAround({ x: plot.xOf(event), y: row.y }, MARK, MARK)] };
}

function findArrows(
  { arrows }: Scene,
  sends: readonly (number | null)[],
): Required<Pick<Spots, 'paths' | 'labels'>> {
  const found = arrows.filter(({ sent }) => sends.includes(sent));
  return {
    paths: found.map(({ points }) => points),
    labels: found.flatMap(({ label }) => (label ? [labelBox(label.text, 'words', label)] : [])),
  };
}

function findStory({ steps, captions, verdicts }: Scene): Spots {
  const violations = verdicts.flatMap(({ label, ...mark }) => {
    const words = label ? [labelBox(label.text, 'words', label)] : [];
    return enclose([boxAround(mark, 14, 14), ...words]);
  });
  const numbers = steps.map((step) => boxAround(step, MARK, MARK));
  return { boxes: [...numbers, ...violations], labels: captions, fadesRest: true };
}

/** Returns one box around all the boxes, or none if there are none. */
function enclose(boxes: readonly Box[]): readonly Box[] {
  if (boxes.length === 0) return [];
  return [
    {
      left: Math.min(...boxes.map(({ left }) => left)) - MARGIN,
      right: Math.max(...boxes.map(({ right }) => right)) + MARGIN,
      top: Math.min(...boxes.map(({ top }) => top)) - MARGIN,
      bottom: Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN,
    },
  ];
}
