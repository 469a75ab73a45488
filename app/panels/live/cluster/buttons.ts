/** The cluster's buttons, as plain data: the clients' commands, and Heal or Add. */
import type { LiveSetup, LiveStatus } from '../../../../sim-core/run/live/view.ts';
import type { Command } from '../../../../sim-core/spec/spec.ts';
import { listOwnCommands, toCommandItem, type Item } from '../menus.ts';

export interface ClientButtons {
  readonly name: string;
  readonly lane: number;
  /** All of its commands, the featured one first. */
  readonly items: readonly Item[];
  /** The number of controls that the client may have. */
  readonly share: number;
}

/** The limit includes Heal or Add. A node's own menu has all of its commands. */
const MAX_BUTTONS = 5;

export function listClientButtons(
  status: LiveStatus,
  { featured = [] }: Pick<LiveSetup, 'featured'>,
  earlier: readonly Command[],
): ClientButtons[] {
  const clients = status.nodes.flatMap(({ name }, lane) => {
    const all = listOwnCommands(name, status).map((command) => toCommandItem(command, earlier));
    const { command, label } = featured.find(({ node }) => node === name) ?? {};
    const first = all.find((item) => item.command === command) ?? all[0];
    if (!first) return [];
    const items = [
      { ...first, label: label ?? first.label },
      ...all.filter((item) => item !== first),
    ];
    return { name, lane, items };
  });
  const most = MAX_BUTTONS - (chooseClusterItem(status) ? 1 : 0);
  const share = 2 * clients.length <= most ? 2 : 1;
  return clients.slice(0, most).map((client) => ({ ...client, share }));
}

/** Heal comes before adding a spare. A removed leader is not offered while it still leads. */
export function chooseClusterItem(status: LiveStatus): Item | null {
  const { isPartitioned, spares, offers, aliases } = status;
  if (isPartitioned)
    return { label: 'Heal', title: 'Ends every partition', action: { type: 'heal' } };
  const offer = offers.find(({ on }) => spares.includes(on) && on !== aliases['leader']);
  if (!offer) return null;
  return {
    label: `+ Add ${offer.on}`,
    title: offer.label,
    action: { type: 'command', ...offer.command },
  };
}
