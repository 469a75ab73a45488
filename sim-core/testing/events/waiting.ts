/** Event builders for facts about waiting. The default lock mode is exclusive. */
import { reports } from './request-events.ts';
import type { EventBuilder } from './event-builder.ts';

type Mode = 'shared' | 'exclusive';

export function wants(by: string, resource: string, mode: Mode = 'exclusive'): EventBuilder {
  return reports(by, { fact: 'wants', resource, mode });
}

export function has(by: string, resource: string, mode: Mode = 'exclusive'): EventBuilder {
  return reports(by, { fact: 'holds', resource, mode });
}

export function releases(by: string, resource: string, mode: Mode = 'exclusive'): EventBuilder {
  return reports(by, { fact: 'releases', resource, mode });
}

/** Requests, acquires and releases the resource. */
export function uses(by: string, resource: string, mode: Mode = 'exclusive'): EventBuilder[] {
  return [wants(by, resource, mode), has(by, resource, mode), releases(by, resource, mode)];
}

export function awaits(node: string, request: string, of: string): EventBuilder {
  return reports(node, { fact: 'awaits', request, of });
}

export function resumes(node: string, request: string): EventBuilder {
  return reports(node, { fact: 'resumes', request });
}
