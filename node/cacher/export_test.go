package cacher

// Covers returns the number of records that the caches cover.
func (c *Cacher) Covers() int { return c.covers }
