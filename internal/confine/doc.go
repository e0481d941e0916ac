// Package confine limits the resources of the process in which Automerge runs.
package confine
