/**
 * The lives of the nodes in a run with kills, and which life heard from which. A process in virtual
 * time has no disk. So if no chain of messages leads from an update to a living process or to a
 * service, that update is lost for good, however long the nodes go on gossiping.
 *
 *     n0  --add 1--+--add 2--X      restart-----     2 is forgotten
 *                   \
 *     n1  -----------+--------------------------     1 may survive here
 *
 * A chain may have its messages in any order, which only overestimates what survives.
 */
import { getItem } from '../../sim-core/base/checked.ts';
import type { Micros } from '../../sim-core/base/time.ts';
import type { Payload } from '../../sim-core/kernel/parts/effects.ts';
import type { Operation } from '../workloads/workload.ts';

type Stamped = Readonly<Record<string, unknown>>;

interface Life {
  readonly node: string;
  readonly bornAt: Micros;
  /** By the sender's life: when it sent the latest message that arrived here. */
  readonly heard: Map<number, Micros>;
}

export class Lives {
  private readonly all: Life[] = [];
  private readonly current = new Map<string, number>();

  begin(node: string, bornAt: Micros): void {
    this.current.set(node, this.all.push({ node, bornAt, heard: new Map() }) - 1);
  }

  /** Returns the fields that tell a message's receiver where it is from. A client has no life. */
  stamp(sender: string, sentAt: Micros): Payload {
    return { life: this.current.get(sender) ?? -1, sentAt };
  }

  hear(receiver: string, message: Stamped): void {
    extend(getItem(this.all, this.current.get(receiver) ?? -1).heard, message);
  }

  findForgotten(
    updates: readonly Operation[],
    inFlight: readonly Stamped[],
  ): Operation | undefined {
    const horizons = this.measureHorizons(inFlight);
    const isRemembered = ({ server, begunAt, endedAt }: Operation): boolean =>
      [...horizons].some(([life, horizon]) => {
        const { node, bornAt } = getItem(this.all, life);
        return node === server && bornAt <= (endedAt ?? Infinity) && horizon >= (begunAt ?? 0);
      });
    return updates.find((update) => !isRemembered(update));
  }

  /** Returns, by life, the latest time from which a survivor may know something. */
  private measureHorizons(inFlight: readonly Stamped[]): Map<number, Micros> {
    const horizons = new Map([...this.current.values()].map((life) => [life, Infinity]));
    for (const message of inFlight) extend(horizons, message);
    // The loop also visits the lives that it adds.
    for (const receiver of horizons.keys())
      for (const [life, sentAt] of getItem(this.all, receiver).heard)
        extend(horizons, { life, sentAt });
    return horizons;
  }
}

function extend(latest: Map<number, Micros>, message: Stamped): void {
  const life = Number(message['life']);
  if (life >= 0) latest.set(life, Math.max(Number(message['sentAt']), latest.get(life) ?? 0));
}
