// Package attribute has what Badger would say of a span: see package otel.
package attribute

func String(string, string) any { return nil }
func Int(string, int) any       { return nil }
