package coop

// orderRules is the [module] for suppliers and collective orders.
type orderRules struct{ noRules }
