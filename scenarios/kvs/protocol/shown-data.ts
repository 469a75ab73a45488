/** The types of this protocol's data that the page reads. Only types may be exported here. */
export type { Respond as FluxResponse } from './flux/nodes/handle.ts';
export type { Broker as FluxBroker } from './flux/nodes/rules.ts';
export type { Watches as ClientWatches } from './programs/console-watches.ts';
export type { Kvs } from './nodes/rules.ts';
export type { TreeObj } from './nodes/treeobj.ts';
export type { Watcher } from './nodes/watcher.ts';
