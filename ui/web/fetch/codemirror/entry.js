// The parts of CodeMirror that the editor uses. "make assets" bundles them as codemirror.min.js.
export {ChangeSet, EditorState, StateEffect, StateField, Text, Transaction} from '@codemirror/state'
export {
  Decoration, EditorView, ViewPlugin, WidgetType, highlightSpecialChars, keymap, placeholder,
} from '@codemirror/view'
export {history, historyKeymap, invertedEffects, standardKeymap} from '@codemirror/commands'
