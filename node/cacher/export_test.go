package cacher

// Step is how many records the heap may have in these tests.
const Step = 100

func init() { minHeapLimit = Step }
