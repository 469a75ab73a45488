/** Descriptions of the claims about a blocked process. The monitors are in `health-claims.ts`. */
import type { ClaimInfo } from '../../../../sim-core/checkers/claims/claim.ts';

const REPORT = 'Summary of My Explorative Work on the RPC Library, Publisher and Subscriber';

export const HEARTBEAT_NOT_SENT: ClaimInfo = {
  name: 'heartbeat-not-sent',
  kind: 'never',
  sentence: 'A live process sends no heartbeat, and is declared dead.',
  source: `${REPORT}: it will block until it receives data`,
};

export const SHUTDOWN_HANGS: ClaimInfo = {
  name: 'shutdown-hangs',
  kind: 'never',
  sentence: 'A process is asked to stop, but does not stop.',
  source: `${REPORT}: the Subscriber is blocking, so it can be run in a thread`,
};
