// Package otel replaces OpenTelemetry, to which Badger reports its compactions.
// Coop exports no telemetry, so the real library would add a megabyte and do
// nothing.
package otel

import "context"

// Silent is a tracer, and also a span, that records nothing.
type Silent struct{}

// Tracer returns a [Silent] tracer.
func Tracer(string) Silent { return Silent{} }

func (s Silent) Start(ctx context.Context, _ string) (context.Context, Silent) { return ctx, s }
func (Silent) SetAttributes(...any)                                            {}
func (Silent) End()                                                            {}
