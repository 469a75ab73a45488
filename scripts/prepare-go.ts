/**
 * Preparation of Go for the slow tier: installs it, and compiles the parts of its library that the
 * tests use. CI runs this at a low priority beside the quick tier, which often leaves a core idle.
 */
import { runCommand } from './tools/command.ts';
import { requireGo } from './tools/go.ts';

await requireGo();
const packages = ['encoding/json', 'crypto/rand', 'math/rand', 'log', 'net', 'os/exec'];
const env = { GOOS: 'js', GOARCH: 'wasm' };
await runCommand({ program: 'go', args: ['build', '-trimpath', ...packages], env });
await runCommand({ program: 'go', args: ['build', 'runtime'] });
