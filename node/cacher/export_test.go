package cacher

// Step is the number of records that the heap may hold in these tests.
const Step = 100

func init() { minHeapLimit = Step }
