export * from '../../../fetch/codemirror/types.js'
