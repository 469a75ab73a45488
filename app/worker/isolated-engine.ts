/** The sandbox's script for an embed, whose code nobody has confirmed. QuickJS runs that code. */
import { loadAssets } from '../../quickjs/assets.ts';
import { loadIsolatedScenario } from '../../quickjs/load.ts';
import { serveProtocol } from './serve-protocol.ts';

serveProtocol(async (source, code) => loadIsolatedScenario(await loadAssets(), source, code));
