/** The stage of a live cluster. A client shows its last call, and a server its declared role. */
import type { Operation } from '../../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getWindow } from '../../../model/axis/window.ts';
import { getOperationLabels } from '../../../model/text/labels.ts';
import { getCommunication } from '../../topology/scene/communication.ts';
import { listLooks, type NodeLook, type Note } from '../../topology/scene/looks.ts';
import { isResting } from '../../topology/scene/node-text.ts';
import type { Stage } from '../../topology/scene/scene.ts';
import type { Layout } from '../../topology/scene/seats.ts';
import type { Present } from './plan.ts';
import { adaptToRing, listHours } from '../../topology/scene/ring-looks.ts';
import { getOwn } from '../../../../sim-core/base/text/fields.ts';

export function createLiveStage({ run, moment, ring }: Present, layout: Layout): Stage {
  const { trace, spans } = run;
  const talk = getCommunication(trace, spans);
  const reach = `reaches ${layout.sides.length > 2 ? 'all' : 'both'} sides`;
  const rows = getWindow(trace)?.view.status.rows;
  const looks = listLooks(trace, moment, talk.callers).map((look, lane) => {
    const calls = spans.operations.filter((one) => one.lane === lane);
    const call = calls.find(({ ended }) => ended < 0) ?? calls.sort((a, b) => b.ended - a.ended)[0];
    const own = look.isClient
      ? {
          hasTimers: layout.shape === 'rows',
          note: call
            ? describeCall(call, trace, layout)
            : describeRest(look, layout.shape === 'ring' ? ['client'] : []),
        }
      : ring
        ? adaptToRing(look, lane, ring, trace)
        : adaptServer(look, lane, trace);
    const isHalted = ['down', 'paused'].includes(look.caption.condition);
    // The state column shows what a node holds.
    const detail = layout.at[lane]?.isShared ? reach : '';
    const label = rows?.[look.name]?.label;
    const note: Note = label ? { texts: [label], ink: 'ink' } : own.note;
    return { ...look, ...own, note: { ...(isHalted ? look.note : note), detail } };
  });
  const hours = ring && layout.dial ? listHours(ring, trace) : [];
  return { trace, spans, talk, layout, moment, event: moment.event, looks, hours };
}

function describeRest({ caption, note }: NodeLook, texts: readonly string[]): Note {
  return isResting(caption.state) ? { texts, ink: 'soft' } : note;
}

function adaptServer(look: NodeLook, lane: number, trace: Trace): NodeLook {
  const { nodes, data } = trace;
  const roles = new Map(Object.entries(data.guide?.lanes ?? {}));
  const role = roles.get(look.name) ?? roles.get(nodes[lane]?.group ?? '');
  // Only a system with fixed links has fixed roles. A lesson's “leader” may lose that role.
  const { isLesson, wiring = [] } = getWindow(trace) ?? {};
  if (!role || isLesson || wiring.length === 0) return { ...look, note: describeRest(look, []) };
  const isFilled = role === 'leader';
  return { ...look, isFilled, note: { texts: [role], ink: isFilled ? 'ink' : 'soft' } };
}

const INKS = { ok: 'ok', fail: 'fail', info: 'unknown' } as const;
const OUTCOMES = { ok: 'ok', fail: 'failed', info: 'no result' } as const;
/** A longer result would reach far into the cluster. */
const MAX_LENGTH = 16;
const MAX_IN_ROW = 23;

function describeCall(call: Operation, trace: Trace, { shape }: Layout): Note {
  const { ended, outcome } = call;
  const most = shape === 'rows' ? MAX_IN_ROW : MAX_LENGTH;
  const texts = listCallTexts(call, trace).filter(({ length }) => length <= most);
  if (ended < 0) return { texts: [...texts, 'waits'], ink: 'unknown' };
  return { texts: [...texts, nameOutcome(call, trace)], ink: INKS[outcome] };
}

/** @param pending follows the name of a call that has not ended */
export function listCallTexts(call: Operation, trace: Trace, pending = ' waits'): string[] {
  const { guide } = trace.data;
  const { name, args, ended, outcome } = call;
  const asked = getOperationLabels({ ...call, ended: -1, value: null, error: '' }, guide).filter(
    (text) => text !== '',
  );
  const verb = getOwn(guide?.steps?.calls ?? {}, name) ?? name;
  // A label of one word may be a bare value.
  const toSubject = (text: string): string => (text.includes(' ') ? text : verb);
  if (ended < 0) return asked.map((text) => `${toSubject(text)}${pending}`);
  if (name === 'write' && outcome === 'ok' && typeof args['value'] === 'string')
    return [`wrote ${args['value']}`];
  // A bar in the timeline may show its outcome by colour alone.
  return getOperationLabels(call, guide).map((text) =>
    asked.includes(text) ? `${toSubject(text)}: ${nameOutcome(call, trace)}` : text,
  );
}

/** A call that fails because of a reply was rejected. */
export function nameOutcome({ outcome, ended, lane }: Operation, trace: Trace): string {
  if (outcome !== 'fail') return OUTCOMES[outcome];
  for (let event = ended; event >= 0 && trace.lane(event) === lane; event = trace.cause(event)) {
    if (trace.kind(event) === 'deliver') return 'rejected';
    if (trace.kind(event) === 'timerFired') break;
  }
  return OUTCOMES.fail;
}
