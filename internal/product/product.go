// Package product names this release of Coop, for its commands and its pages.
package product

// Release is the release that this source belongs to. The changelog's first section has the same name.
const Release = "0.11"
