package machine

// ShortLived returns the environment for a run of the program that ends at once. With one thread and few garbage
// collections, it needs a third less processor time. Do not give it to a running node, where it could hide a race.
func ShortLived() []string { return []string{"GOMAXPROCS=1", "GOGC=800"} }
