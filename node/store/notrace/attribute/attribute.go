// Package attribute stubs the span attributes that Badger uses; see package
// otel.
package attribute

func String(string, string) any { return nil }
func Int(string, int) any       { return nil }
