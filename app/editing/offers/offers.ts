/** Available edits. Lists the edits for a target, most specific first, and finds an edit by id. */
import type { OpenRun } from '../../run/open-run.ts';
import type { Edit, Offer } from './edit.ts';
import { gapOffers, linkOffers, sidesOf } from './link-edits.ts';
import { messageOffer } from './message-edits.ts';
import { intentOffer } from './intent-edits.ts';
import { networkOffer, swarmOffer, weatherOffer } from './network-edits.ts';
import { nodeOffers } from './node-edits.ts';
import { placeOf, type EditPlace, type EditTarget } from './place.ts';

/** @param order lanes in drawing order, from the top. Defaults to the order in the run. */
export function offersAt(run: OpenRun, target: EditTarget, order?: readonly number[]): Offer[] {
  const place = placeOf(run, target);
  return [...nearOffers(place, target, order ?? everyLane(run)), ...farOffers(place)];
}

/** Like `getEditGroups`, but without the edits of the whole network. */
export function nearOffersAt(run: OpenRun, target: EditTarget, order?: readonly number[]): Offer[] {
  return nearOffers(placeOf(run, target), target, order ?? everyLane(run));
}

/** Returns the most specific edit with this id for the target, or null. */
export function editAt(
  run: OpenRun,
  target: EditTarget,
  id: string,
  order?: readonly number[],
): Edit | null {
  const place = placeOf(run, target);
  const near = nearOffers(place, target, order ?? everyLane(run));
  return editsOf(near).find((edit) => edit.id === id) ?? null;
}

export function editsOf(offers: readonly Offer[]): readonly Edit[] {
  return offers.flatMap(({ sections }) => sections.flat());
}

function nearOffers(place: EditPlace, target: EditTarget, order: readonly number[]): Offer[] {
  const { message, lanes } = place;
  if (target.on === 'gap') {
    const sides = sidesOf(place, order);
    return [...(sides ? gapOffers(place, sides) : []), ...offersOnNodes(place, lanes)];
  }
  const own = messageOffer(place);
  const ends = message && message.name.from !== message.name.to ? endsOf(message.name) : null;
  return [
    ...(own ? [own] : []),
    ...offersOnNodes(place, lanes, own !== null),
    ...(ends ? linkOffers(place, ends) : []),
  ];
}

/** Beside other targets, each node gets only its first group. The rest is available on its lane. */
function offersOnNodes(place: EditPlace, lanes: readonly number[], beside = lanes.length > 1) {
  return lanes.flatMap((lane) => nodeOffers(place, lane).slice(0, beside ? 1 : 3));
}

function farOffers(place: EditPlace): Offer[] {
  return [networkOffer(place), intentOffer(place), weatherOffer(place), swarmOffer(place)];
}

function endsOf({ from, to }: { readonly from: string; readonly to: string }) {
  return [from, to] as const;
}

function everyLane({ trace }: OpenRun): readonly number[] {
  return trace.nodes.map((_node, lane) => lane);
}
