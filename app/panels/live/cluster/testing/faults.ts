/** Checks of a live cluster's geometry. */
import { boxAround, contains, overlaps, type Box } from '../../../../model/canvas/geometry.ts';
import { isCut } from '../../../../model/run/sides.ts';
import { findBand, findDivider, getBodyBox, listControls } from '../../../topology/scene/seats.ts';
import { MIN_RADIUS } from '../../../topology/scene/seats.ts';
import type { ClusterScene } from './scenes.ts';

/** Only a small or sideways phone has a lower cell. */
const LOW = 315;

export function listFaults(scene: ClusterScene): string[] {
  const { layout, notes, traffic, view } = scene;
  const room = { left: 0, top: 0, right: layout.room.width, bottom: layout.room.height };
  const boxes = [...listControls(layout), ...notes.map(({ box }) => box)];
  const crossings = traffic.messages.filter(
    ({ lane, at, peer }) =>
      isCut(scene.stage.trace, scene.stage.moment, lane, peer) &&
      findDivider(layout, layout.at[lane]!, at) !== undefined,
  );
  return listFailed({
    'a box is clipped': boxes.some((box) => !isInside(box, room)),
    'two boxes overlap': boxes.some((a) => boxes.some((b) => a !== b && overlaps(a, b))),
    'a message is missing': traffic.messages.length < view.status.messages.length,
    'a message is clipped': traffic.messages.some(({ at }) => !isInside(boxAround(at, 8, 8), room)),
    'a message has passed a partition': crossings.length > 0,
    'a held message is on a button': traffic.messages.some(
      ({ at, held }) =>
        held !== '' && listControls(layout).some((box) => overlaps(box, boxAround(at, 12, 12))),
    ),
    'the ring has no dial':
      scene.dial !== null && layout.sides.length < 3 && room.bottom >= LOW && !layout.dial,
    'a side has no count':
      layout.sides.length === 2 && notes.filter(({ ink }) => ink === 'wall').length < 2,
  }).concat(scene.names.flatMap((_, lane) => listNodeFaults(scene, lane, boxes)));
}

function listNodeFaults(scene: ClusterScene, lane: number, boxes: readonly Box[]): string[] {
  const { layout, names, stage, hidden, view } = scene;
  if (hidden.includes(lane)) return [];
  const { room } = layout;
  const body = layout.at[lane]!;
  const box = getBodyBox(body);
  const band = findBand(layout, body);
  const isMember = (one: number): boolean =>
    layout.sides.flat().includes(one) && !view.status.spares.includes(names[one]!);
  return listFailed({
    'is too small': body.radius < (room.height < LOW ? 10 : MIN_RADIUS),
    'leaves its band': !isInside(box, band) || !isInside(body.commands ?? box, band),
    'is covered': boxes.some((other) => overlaps(box, other)),
    'touches a node': layout.at.some((other) => {
      const across = Math.max(0, Math.abs(other.x - body.x) - other.stretch - body.stretch);
      const gap = Math.hypot(across, other.y - body.y) - other.radius - body.radius;
      return other !== body && other.radius > 0 && gap < 0;
    }),
    'is on the wrong side': layout.at.some(
      (other, peer) =>
        isMember(lane) &&
        isMember(peer) &&
        contains(band, other) === isCut(stage.trace, stage.moment, lane, peer),
    ),
  }).map((fault) => `${names[lane]} ${fault}`);
}

function listFailed(checks: Readonly<Record<string, boolean>>): string[] {
  return Object.keys(checks).filter((name) => checks[name]);
}

function isInside({ left, right, top, bottom }: Box, area: Box): boolean {
  return contains(area, { x: left, y: top }) && contains(area, { x: right, y: bottom });
}
