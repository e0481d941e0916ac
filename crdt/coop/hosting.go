package coop

// hostingRules is the [module] for the always-on node.
type hostingRules struct{ noRules }
