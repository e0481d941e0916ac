package kit

import "coop/internal/product"

// Release returns the release of this program.
func (Frame) Release() string { return product.Release }
