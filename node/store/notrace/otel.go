// Package otel takes the place of OpenTelemetry, to which Badger reports its compactions. Coop reports to nobody, so
// the real one would do nothing as well, in a megabyte.
package otel

import "context"

// Silent is both the tracer and its spans.
type Silent struct{}

// Tracer returns one that keeps nothing.
func Tracer(string) Silent { return Silent{} }

func (s Silent) Start(ctx context.Context, _ string) (context.Context, Silent) { return ctx, s }
func (Silent) SetAttributes(...any)                                            {}
func (Silent) End()                                                            {}
