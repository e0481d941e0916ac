package heaplimit

const maxActs = maxRecords // a browser cannot map the caches
