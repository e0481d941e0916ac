package view

// Cache holds the results that successive views share. Its zero value is empty.
type Cache struct {
	notifications NotificationCache
	roster        lazyRoster         // see [View.Labels]
	derived       map[string]derived // see [Derive]
}

// derived is a result of [Derive], with the version of its inputs.
type derived struct{ version, value any }

// Derive returns the result of build, which successive desks share under a name until version changes. The version is
// a comparable value that covers all that build reads, usually the Identity of a table. The caller must not modify the
// result. Names must come from a fixed set, because results are only ever replaced.
func Derive[T any](v *View, name string, version any, build func() T) T {
	if v.Cache == nil {
		return build()
	}
	if kept, ok := v.Cache.derived[name]; ok && kept.version == version {
		return kept.value.(T)
	}
	value := build()
	if v.Cache.derived == nil {
		v.Cache.derived = map[string]derived{}
	}
	v.Cache.derived[name] = derived{version, value}
	return value
}
