// @ts-check
// The rules for JavaScript. lint.sh chooses the files, and runs ESLint from the repository's root.
import js from '@eslint/js'
import globals from 'globals'

const inNode = ['**/testdata/**', '**/*.test.*', 'cmd/bench/**', 'tools/**']

export default [
  js.configs.recommended,
  {rules: {eqeqeq: ['error', 'smart'], 'no-var': 'error', 'prefer-const': 'error'}},
  {ignores: inNode, languageOptions: {globals: {...globals.browser, ...globals.serviceworker}}},
  {files: inNode, languageOptions: {globals: {...globals.browser, ...globals.node}}},
]
