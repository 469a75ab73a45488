/**
 * Client services (`flux_service_register(3)`). A client registers a service name with its broker,
 * and then receives requests as a module would. When the client disconnects, its services are
 * removed and requests for them are rejected.
 */
import type { NodeId } from '../../base/names.ts';
import { topicOf, requestOf, wayOf, type Broker, type Taken } from './rules.ts';

/** True for a request to register an unused name here. A name that is taken is rejected. */
export function isAdd(broker: Broker, input: Taken): boolean {
  if (topicOf(input) !== 'service.add') return false;
  const way = wayOf(broker, input);
  const { services, registered } = broker;
  const name = nameIn(broker, input);
  const isTaken = Object.hasOwn(services, name) || Object.hasOwn(registered, name);
  return 'to' in way && way.to === 'here' && !isTaken;
}

export function add(broker: Broker, input: Taken): Partial<Broker> {
  const client = requestOf(broker, input).header.route.at(-1) ?? '';
  return { registered: { ...broker.registered, [nameIn(broker, input)]: client } };
}

function nameIn(broker: Broker, input: Taken): string {
  return String(requestOf(broker, input).payload['service']);
}

export function withoutClient({ registered }: Broker, client: NodeId): Broker['registered'] {
  const others = Object.entries(registered).filter(([, by]) => by !== client);
  return Object.fromEntries(others);
}
