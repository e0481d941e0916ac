package sharedfolder

// A browser has no drives.

func mountOf(string) string    { return "" }
func inodeOf(string) uint64    { return 0 }
func removableRoots() []string { return nil }
