/**
 * Follows a link that carries code. An embed and a lesson run it in QuickJS. The playground shows
 * it first, unless the user has confirmed it.
 */
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { unpackCode } from '../../../sim-core/spec/protocol-code.ts';
import { fixTheme, theme } from '../../ui/controls/theme.ts';
import type { EngineKind } from '../../worker/sandbox/sandbox.ts';
import { closeIdleSandboxes } from '../client.ts';
import { current, dismissProblem, enterPage, showProblem } from '../current.ts';
import { live } from '../live/live.ts';
import { pause, player } from '../player.ts';
import { isPreviewOf } from './preview.ts';
import { present } from '../presenting.ts';
import { isConfirmed } from './consent.ts';
import { getProtocolRun, loadProtocol, markFailed, markRunning } from './load-protocol.ts';
import {
  NO_PROTOCOL,
  protocolStore,
  type ProtocolLink,
  type ProtocolState,
} from '../protocol-store.ts';
import { onReset } from '../../ui/page/state.ts';

let waiting: { readonly link: ProtocolLink; readonly hash: string } | null = null;
onReset(() => (waiting = null));

/** Returns the link in the address bar, if its code is shown without a run. */
export function getWaitingLink(): ProtocolLink | null {
  const isWaiting = current.getState().place === 'playground' && waiting?.hash === location.hash;
  return isWaiting ? (waiting?.link ?? null) : null;
}

export async function followProtocol(link: ProtocolLink, visit: AbortSignal): Promise<void> {
  const { code } = link.spec;
  if (code === undefined) return showSource(NO_PROTOCOL);
  const source = unpackCode(code);
  if (!source.ok) {
    const links = [{ title: 'Open the playground', href: '#/playground' }];
    return current.setState(showProblem({ sentence: source.error, links }));
  }
  if (link.isEmbed) return openEmbed(link, code, source.value, visit);
  if (link.isLesson) return openLesson(link, code, visit);
  waiting = { link, hash: location.hash };
  if (!isConfirmed(code)) {
    return showSource({ source: source.value, status: 'unconfirmed', error: null });
  }
  await openProtocolLink(link, code, source.value, visit);
}

export async function openProtocolLink(
  link: ProtocolLink,
  code: string,
  source: string,
  visit: AbortSignal,
): Promise<void> {
  protocolStore.setState({ source, status: 'loading', error: null });
  const outcome = await loadAndOpen(link, code, 'confirmed', visit);
  if (!outcome) return;
  if (outcome.ok) return markRunning(code);
  showSource({ source, status: 'failed', error: null });
  markFailed(outcome);
}

/** An embed has no click, so its run does not confirm the code. */
async function openEmbed(
  link: ProtocolLink,
  code: string,
  source: string,
  visit: AbortSignal,
): Promise<void> {
  const outcome = await loadAndOpen(link, code, 'isolated', visit);
  if (!outcome) return;
  if (outcome.ok) return protocolStore.setState({ source, status: 'running', error: null });
  closeIdleSandboxes();
  const links = [{ title: 'Open in Lightcone', href: writeLink({ spec: link.spec, view: {} }) }];
  current.setState(showProblem({ sentence: outcome.error, links }));
}

/** The editor never gets a lesson's source, so it can neither show the code nor run it natively. */
async function openLesson(link: ProtocolLink, code: string, visit: AbortSignal): Promise<void> {
  const outcome = await loadAndOpen(link, code, 'isolated', visit);
  if (!outcome) return;
  closeIdleSandboxes(outcome.ok ? code : getProtocolRun()?.spec.code);
  if (outcome.ok) return protocolStore.setState(NO_PROTOCOL);
  const subject = isPreviewOf(code) ? 'The students’ copy' : 'This lesson';
  const sentence = `${subject} could not be opened. ${outcome.error}`;
  const href = writeLink({ spec: link.spec, view: {} });
  const links = [{ title: 'Open its code in the playground', href }];
  current.setState(showProblem({ sentence, links }));
}

/** Resolves to null if the visit is abandoned. */
async function loadAndOpen(
  link: ProtocolLink,
  code: string,
  engine: EngineKind,
  visit: AbortSignal,
): Promise<Result<null> | null> {
  const lesson = await loadProtocol(code, engine, visit);
  if (!lesson?.ok) return lesson;
  const abandoned = new Promise((resolve) => visit.addEventListener('abort', resolve));
  current.setState(dismissProblem);
  // A request that is cancelled never settles.
  await Promise.race([link.open([lesson.value], visit), abandoned]);
  if (visit.aborted) return null;
  const { problem, place } = current.getState();
  const shown = place === 'live' ? live.getState().spec : getProtocolRun()?.spec;
  if (!problem && shown?.code === code) return ok(null);
  return err(problem?.sentence ?? 'The protocol’s run could not be shown.', {
    line: problem?.line,
    file: problem?.file,
  });
}

function showSource(state: ProtocolState): void {
  present(false);
  player.setState(pause);
  protocolStore.setState(state);
  current.setState(enterPage({ place: 'playground', query: '' }));
  theme.setState(fixTheme(undefined));
}
