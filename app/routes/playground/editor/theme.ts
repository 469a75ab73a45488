/** The editor's styles. All colours are the page's tokens, which a shadow root inherits. */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const SYNTAX = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--term-3)' },
  { tag: [tags.string, tags.regexp], color: 'var(--reply)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--past)' },
  { tag: [tags.typeName, tags.className], color: 'var(--past)' },
  {
    tag: [tags.function(tags.variableName), tags.function(tags.propertyName)],
    color: 'var(--accent)',
  },
  { tag: tags.comment, color: 'var(--faint)' },
]);

const RULE = '1px solid var(--rule)';

const STYLES = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)', backgroundColor: 'var(--raised)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.6' },
  '.cm-content': { padding: '8px 0 88px', caretColor: 'var(--ink)' },
  '.cm-line': {
    padding: '0 8px 0 calc(6px + var(--indent))',
    textIndent: 'calc(-1 * var(--indent))',
  },
  '.cm-gutters': { color: 'var(--faint)', backgroundColor: 'var(--raised)', border: 'none' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '36px', paddingRight: '6px' },
  '.cm-activeLineGutter': { backgroundColor: 'transparent' },
  '&.cm-focused .cm-activeLineGutter': { color: 'var(--ink)', fontWeight: '700' },
  '&.cm-focused .cm-matchingBracket, .cm-searchMatch': { backgroundColor: 'var(--changed)' },
  '.cm-searchMatch-selected': { outline: '1px solid var(--ink)' },
  '.cm-line[data-gap]': { backgroundColor: 'var(--changed)' },
  '.cm-line[data-gap] span': { color: 'var(--ink)' },
  '.cm-line .cm-button': { marginLeft: '1ch', padding: '2px 8px', cursor: 'pointer' },
  '.cm-line[data-selected]': {
    backgroundColor: 'var(--accent-soft)',
    boxShadow: 'inset 3px 0 var(--accent)',
    // Forced colours remove the background, and make this outline visible.
    outline: '1px solid transparent',
  },
  '.cm-line[data-error]::after': {
    content: 'attr(data-error)',
    display: 'block',
    margin: '2px 0 4px -4ch',
    padding: '3px 8px',
    color: 'var(--bad)',
    font: '12.5px/1.4 var(--text)',
    textIndent: '0',
    backgroundColor: 'var(--bad-soft)',
    borderLeft: '3px solid var(--bad)',
  },
  '.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--bad)',
    textDecorationSkipInk: 'none',
    textUnderlineOffset: '3px',
  },
  '.cm-tooltip': {
    color: 'var(--ink)',
    backgroundColor: 'var(--raised)',
    border: RULE,
    borderRadius: '6px',
    boxShadow: 'var(--shadow)',
  },
  '.cm-tooltip-hover': { maxWidth: 'min(520px, 90vw)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 8px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    color: 'var(--on-accent)',
    backgroundColor: 'var(--accent)',
  },
  '.cm-completionDetail': { float: 'right', marginLeft: '16px', font: '11px/1.5 var(--text)' },
  '.cm-tooltip.cm-completionInfo': { padding: '0' },
  '.cm-help': { display: 'grid', gap: '6px', padding: '8px 10px', whiteSpace: 'pre-wrap' },
  '.cm-help p': { margin: '0', fontSize: '13px' },
  '.cm-help code': {
    maxHeight: '9em',
    overflow: 'hidden',
    color: 'var(--soft)',
    font: '11.5px/1.5 var(--mono)',
  },
  '.cm-panels': { color: 'var(--ink)', backgroundColor: 'var(--panel)', zIndex: '1' },
  '.cm-panels-bottom': { borderTop: RULE },
  '.cm-textfield, .cm-button, .cm-button:active, .cm-panel.cm-search [name=close]': {
    color: 'inherit',
    font: 'inherit',
    background: 'var(--raised)',
    border: '1px solid var(--edge)',
    borderRadius: '4px',
  },
});

export const theme: Extension = [STYLES, syntaxHighlighting(SYNTAX)];
