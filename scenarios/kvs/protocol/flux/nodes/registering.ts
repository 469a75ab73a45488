/**
 * Client services (`flux_service_register(3)`). A client registers a service name with its broker,
 * and then receives requests as a module would. When the client disconnects, its services are
 * removed and requests for them are rejected.
 */
import type { NodeId } from '../../../../../sim-core/base/names.ts';
import { getTopic, parseRequest, findNextHop, type Broker, type IncomingRequest } from './rules.ts';

/**
 * True for a request to register an unused service name at this broker. A name that is taken is
 * rejected.
 */
export function isServiceAdd(broker: Broker, input: IncomingRequest): boolean {
  if (getTopic(input) !== 'service.add') return false;
  const hop = findNextHop(broker, input);
  const { services, registered } = broker;
  const name = getServiceName(broker, input);
  const isTaken = Object.hasOwn(services, name) || Object.hasOwn(registered, name);
  return 'to' in hop && hop.to === 'here' && !isTaken;
}

export function addService(broker: Broker, input: IncomingRequest): Partial<Broker> {
  const client = parseRequest(broker, input).header.route.at(-1) ?? '';
  return { registered: { ...broker.registered, [getServiceName(broker, input)]: client } };
}

function getServiceName(broker: Broker, input: IncomingRequest): string {
  return String(parseRequest(broker, input).payload['service']);
}

export function withoutClient({ registered }: Broker, client: NodeId): Broker['registered'] {
  const others = Object.entries(registered).filter(([, by]) => by !== client);
  return Object.fromEntries(others);
}
