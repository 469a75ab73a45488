/**
 * A place in a trace: a node and one of its parts, stored as `node/part`. The nodes of a recording
 * may have a slash in their names, as Kubernetes pods do, so the node is percent-encoded.
 */
import { address, parseAddress, type NodeId } from '../base/names.ts';

export function formatPlace(node: NodeId, part: string): string {
  const encoded = /[%/]/.test(node) ? node.replaceAll('%', '%25').replaceAll('/', '%2F') : node;
  return address(encoded, part);
}

export function parsePlace(place: string): { readonly node: NodeId; readonly part: string } {
  const { node, part } = parseAddress(place);
  return { node: node.replaceAll('%2F', '/').replaceAll('%25', '%'), part };
}
