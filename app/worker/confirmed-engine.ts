/** The sandbox's script for code that the user has confirmed. The browser runs that code itself. */
import { loadTrustedScenario } from '../../sim-core/authoring/source/load-trusted.ts';
import { serveProtocol } from './serve-protocol.ts';

serveProtocol(loadTrustedScenario);
