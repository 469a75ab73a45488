/** Parsing of a recording's annotations. A reference to an unknown id is left out. */
import type { Annotation, Content } from '../../../trace/annotations.ts';
import type { TraceData } from '../../../trace/columns.ts';
import { annotateTrace, type BuiltTrace } from './build-trace.ts';
import { pickValid } from './check.ts';
import type { Log } from './log.ts';
import { ANNOTATION } from './shapes.ts';

export interface AnnotationHeader {
  readonly content?: Content;
  readonly time?: 'physical' | 'logical';
}

/** Returns the trace with its annotations, or unchanged if the file has none. */
export function readAnnotations(
  built: BuiltTrace,
  { content = 'messages', time }: AnnotationHeader,
  { events, ids }: Log,
): TraceData {
  const isLogical = time === 'logical';
  const names = Object.keys(ANNOTATION.fields);
  const isPlain = content === 'messages' && !isLogical;
  if (isPlain && !events.some((event) => names.some((name) => name in event))) return built.trace;
  const find = (id: number): number => ids.get(String(id)) ?? -1;
  const annotations = events.map((event): Annotation => {
    // The fields are valid, but `parent` and `links` still hold ids.
    const valid = pickValid(ANNOTATION, event) as Annotation;
    const { parent, links } = valid;
    return {
      ...valid,
      ...(parent === undefined ? {} : { parent: find(parent) }),
      ...(links === undefined ? {} : { links: links.map(find) }),
    };
  });
  return annotateTrace(built, { content, isLogical }, annotations);
}
