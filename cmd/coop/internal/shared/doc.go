// Package shared reads and prints the few things that appear in several areas, such as comments and photos.
// It has no commands. What only one area needs belongs to that area.
package shared
