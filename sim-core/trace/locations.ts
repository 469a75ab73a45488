/**
 * Event locations: a node and one of its parts, stored as `node/part`. The node is percent-encoded
 * because node names in a recording may contain a slash, as Kubernetes pod names do.
 */
import { address, parseAddress, type NodeId } from '../base/names.ts';

export function formatLocation(node: NodeId, part: string): string {
  const encoded = /[%/]/.test(node) ? node.replaceAll('%', '%25').replaceAll('/', '%2F') : node;
  return address(encoded, part);
}

export function parseLocation(location: string): { readonly node: NodeId; readonly part: string } {
  const { node, part } = parseAddress(location);
  return { node: node.replaceAll('%2F', '/').replaceAll('%25', '%'), part };
}
