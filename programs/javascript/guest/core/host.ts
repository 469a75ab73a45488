/** The host's services. `platform-script.ts` wraps the platform in a function that takes them. */
import type { Host } from '../../boundary.ts';

declare const HOST: Host;

export const host: Host = HOST;
