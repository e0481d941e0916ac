// Package apiv1 provides version 1 of a node's local API as an adapter over
// the current version, package [api].
//
// The adapter has no access to the node. It turns each request into calls on an
// [api.Client] and converts the responses, so validation, key locking and
// idempotency keys work exactly as they do for current clients, and no rule of
// the co-op is implemented here.
//
// [Handler] serves the /v1 routes. The command line uses [Convert], the [Query]
// functions and [Marshal] to print the same shapes.
//
// The request and response types are frozen: fields are never added, removed or
// renamed. docs/reference/api-v1.md lists the differences in behavior.
package apiv1
