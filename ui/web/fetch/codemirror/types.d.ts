// The types of the bundle, for checking the editor's scripts.
export * from './entry.js'
export type {Range, StateEffectType} from '@codemirror/state'
export type {DecorationSet} from '@codemirror/view'
